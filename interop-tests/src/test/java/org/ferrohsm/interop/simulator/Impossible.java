// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

/** Ends a step for which the world lacks something, such as a key or a place. */
final class Impossible extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Impossible(String why) {
        super(why, null, false, false);
    }

    static void unless(boolean condition, String why) {
        if (!condition) {
            throw new Impossible(why);
        }
    }
}
