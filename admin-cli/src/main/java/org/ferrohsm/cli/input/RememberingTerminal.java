// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.input;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A terminal at which a PIN that is in use is typed once; new PINs are asked for each time. */
public final class RememberingTerminal implements Terminal, AutoCloseable {
    private final Terminal terminal;
    private final Map<String, char[]> typed = new HashMap<>();

    public RememberingTerminal(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Optional<char[]> secret(String prompt) {
        char[] known = typed.get(prompt);
        if (known != null) {
            return Optional.of(known.clone());
        }
        Optional<char[]> answer = terminal.secret(prompt);
        answer.ifPresent(secret -> typed.put(prompt, secret.clone()));
        return answer;
    }

    @Override
    public Optional<char[]> freshSecret(String prompt) {
        return terminal.freshSecret(prompt);
    }

    /** Forgets what was typed: it was wrong, or has been changed. */
    public void forget() {
        typed.values().forEach(secret -> Arrays.fill(secret, '\0'));
        typed.clear();
    }

    @Override
    public Optional<String> line(String prompt) {
        return terminal.line(prompt);
    }

    @Override
    public boolean isWatched() {
        return terminal.isWatched();
    }

    @Override
    public boolean isShell() {
        return true;
    }

    @Override
    public void close() {
        forget();
    }
}
