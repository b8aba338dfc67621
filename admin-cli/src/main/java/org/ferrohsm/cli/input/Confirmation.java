// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.input;

import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import picocli.CommandLine.Option;

/** Asks before what cannot be undone. */
public final class Confirmation {
    /** What any terminal has room for, with a margin. */
    private static final int COLUMNS = 76;

    @Option(names = "--yes", description = "do not ask for confirmation")
    boolean yes;

    /** Whether somebody is there to answer a question that scripts are spared, because the change can be undone. */
    public boolean wouldAsk(Terminal terminal) {
        return !yes && terminal.isWatched() && !terminal.isShell();
    }

    /** Goes on only if the operator agrees to {@code deed}, e.g. {@code destroy the key ...}. */
    public void require(Terminal terminal, String deed) {
        if (yes) {
            return;
        }
        String said = String.join("\n", PlainText.folded(PlainText.line("This will " + deed + "."), COLUMNS));
        String answer = terminal.line(said + "\nType yes to continue: ")
                .orElseThrow(() -> new CliException(
                        ExitCode.CANCELLED,
                        "this would " + deed
                                + ", and there is no terminal to ask for confirmation: add --yes to go ahead"));
        if (!answer.strip().equals("yes")) {
            throw new CliException(ExitCode.CANCELLED, "nothing has been changed");
        }
    }
}
