// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.token;

import org.ferrohsm.cli.command.TokenOption;
import picocli.CommandLine.Parameters;

/** Which token, where the name may stand for itself: {@code ferrohsm token show demo}. */
final class TokenName extends TokenOption {
    @Parameters(arity = "0..1", paramLabel = "TOKEN", description = "the token, as with --token")
    void setName(String name) {
        token = name;
    }
}
