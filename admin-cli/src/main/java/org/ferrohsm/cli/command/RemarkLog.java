// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.ferrohsm.audit.failure.FailureLog;

/** Shows what the core tells while the command has a store open, each sentence once. A verb reports its own failures. */
final class RemarkLog implements FailureLog {
    private final Consumer<String> remarks;
    private final Set<String> told = new HashSet<>();

    RemarkLog(Consumer<String> remarks) {
        this.remarks = remarks;
    }

    @Override
    public String failed(String work, Throwable failure) {
        return NONE.failed(work, failure);
    }

    @Override
    public void succeeded(String work) {}

    @Override
    public synchronized void tell(String sentence) {
        if (told.add(sentence)) {
            remarks.accept(sentence);
        }
    }
}
