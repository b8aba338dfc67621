// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.Optional;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.boot.StoreMaintenance;
import picocli.CommandLine.Command;

/** {@code store status}. */
@Command(
        name = "status",
        description = "shows the store's format and, for PostgreSQL, its primary and the connected nodes")
public final class StoreStatus extends Verb {
    StoreStatus(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        StoreMaintenance store = new StoreMaintenance(invocation.config(), Machine.clock());
        invocation.output().details(store.status());
        Optional<String> refusal = store.refusal();
        refusal.ifPresent(reason -> invocation.remark("No program can use it, because " + reason + "."));
        return refusal.isPresent() ? ExitCode.DAMAGED : ExitCode.OK;
    }
}
