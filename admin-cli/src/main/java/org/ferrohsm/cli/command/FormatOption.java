// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import picocli.CommandLine.Option;

/** The option {@code --format} of a verb that writes a file in only one format. */
public final class FormatOption {
    private static final int WRITTEN = 2;

    @Option(names = "--format", paramLabel = "N", description = "2, the only format that is written")
    int format = WRITTEN;

    /** Returns the format, and refuses any other. */
    public int checked() {
        if (format != WRITTEN) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--format must be 2: leave it out, and upgrade a command that cannot read the file");
        }
        return format;
    }
}
