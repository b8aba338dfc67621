// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.input.Terminal;

/** Runs the command again, in this process. */
@FunctionalInterface
public interface LineRunner {
    /** The exit code. */
    int run(Invocation shell, List<String> words, Map<String, String> environment, Terminal terminal);
}
