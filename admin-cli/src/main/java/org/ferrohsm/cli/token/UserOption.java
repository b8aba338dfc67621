// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.Role;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Somebody with a name in a role. */
final class UserOption {
    @Parameters(paramLabel = "NAME", description = "e.g. alice")
    String name = "";

    @Option(names = "--so", description = "a security officer, not a user")
    boolean officer;

    Holder holder() {
        return Holder.named(officer ? Role.SO : Role.USER, name);
    }
}
