// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.input;

import java.io.PrintWriter;
import java.util.Optional;
import org.ferrohsm.cli.output.PlainText;

/** Flushes all output before each prompt, so that nobody decides on something they have not seen. */
public final class AskingTerminal implements Terminal {
    private final Terminal terminal;
    private final PrintWriter out;

    /** {@code out} is where results go, which may not have left it yet. */
    public AskingTerminal(Terminal terminal, PrintWriter out) {
        this.terminal = terminal;
        this.out = out;
    }

    @Override
    public Optional<char[]> secret(String prompt) {
        out.flush();
        return terminal.secret(PlainText.line(prompt));
    }

    @Override
    public Optional<char[]> freshSecret(String prompt) {
        out.flush();
        return terminal.freshSecret(PlainText.line(prompt));
    }

    @Override
    public Optional<String> line(String prompt) {
        out.flush();
        return terminal.line(PlainText.paragraph(prompt));
    }

    @Override
    public boolean isWatched() {
        return terminal.isWatched();
    }

    @Override
    public boolean isShell() {
        return terminal.isShell();
    }
}
