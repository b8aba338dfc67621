// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import picocli.CommandLine.Parameters;

/** Which keys, where the label may stand for itself: {@code ferrohsm key show release}. */
public final class KeyName extends KeyChoice {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "the key's label, as with --label")
    public void setName(String name) {
        label = name;
    }
}
