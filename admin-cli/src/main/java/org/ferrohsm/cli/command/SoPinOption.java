// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import org.ferrohsm.cli.input.Token;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that gives the SO PIN. */
public final class SoPinOption {
    @Option(
            names = "--so-pin",
            paramLabel = "SOURCE",
            description = "the SO PIN: env:NAME or file:PATH (default: prompt)")
    public @Nullable String pin;

    public boolean isGiven() {
        return pin != null;
    }

    /** The SO PIN of the token with this label. */
    public SecretBytes current(Invocation invocation, String label) {
        return invocation.pins().current(pin, "SO PIN of " + label, "--so-pin");
    }

    /** A session with the token in which the SO has logged in. */
    public Session login(Invocation invocation, Hsm hsm, Token token) {
        try (SecretBytes secret = current(invocation, token.info().label())) {
            return hsm.login(token, Cku.CKU_SO, secret);
        }
    }
}
