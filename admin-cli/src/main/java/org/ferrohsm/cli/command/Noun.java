// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.List;
import java.util.concurrent.Callable;

/** The first word of a command. */
public interface Noun {
    /** Its verbs, in the order of the help. */
    List<Callable<Integer>> verbs(Invocation run);
}
