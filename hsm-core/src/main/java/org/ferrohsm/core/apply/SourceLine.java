// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.function.Supplier;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.policy.WrongLine;
import org.ferrohsm.core.named.NamedKeys;

/** A line of the file, for errors that only show once the file is compared with the token. */
record SourceLine(String file, int line) {
    /** For what a task asks for, since its user has seen no file. */
    static final SourceLine NONE = new SourceLine("", 0);

    HsmException wrong(String why) {
        return equals(NONE)
                ? Fault.ARGUMENTS_BAD.because(why)
                : WrongLine.refusal("the file " + file + " cannot be applied", line, why);
    }

    /** Runs a check that knows nothing of the file, and adds the line to its refusal. */
    <T> T get(Supplier<T> check) {
        try {
            return check.get();
        } catch (HsmException e) {
            if (e.fault() == Fault.DEVICE_ERROR || e.fault() == Fault.DEVICE_MEMORY || NamedKeys.isConflict(e)) {
                throw e;
            }
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    void check(Runnable check) {
        get(() -> {
            check.run();
            return true;
        });
    }
}
