// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.output;

import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/** The command cannot go on; the message is one sentence that says what to do. */
public final class CliException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exit;
    private final @Nullable Fault fault;

    /** Ends the command with {@code exit}. */
    public CliException(ExitCode exit, String message) {
        super(message);
        this.exit = exit;
        this.fault = null;
    }

    /** Ends the command as {@code fault} would, but with no advice after the message. */
    public CliException(Fault fault, String message) {
        super(message);
        this.exit = ExitCode.of(fault);
        this.fault = fault;
    }

    /** The core's name for what went wrong, if it has one. */
    public @Nullable String faultName() {
        return fault == null ? null : fault.name();
    }

    /** How the command ends. */
    public ExitCode exit() {
        return exit;
    }
}
