// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

/** What a verb says after it has erased a secret. */
public final class Remnants {
    private Remnants() {}

    /** Warns if the secret is still in the store's files. */
    public static void mention(Invocation invocation, Hsm hsm) {
        hsm.admin().store().remnants().ifPresent(why -> invocation.remark("Warning: " + why + "."));
    }
}
