// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import org.ferrohsm.cli.input.Token;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that gives the user PIN. */
public final class PinOption {
    @Option(
            names = "--pin",
            paramLabel = "SOURCE",
            description = "the user PIN: env:NAME or file:PATH (default: prompt)")
    public @Nullable String pin;

    public boolean isGiven() {
        return pin != null;
    }

    /** A session with the token in which the user has logged in. */
    public Session login(Invocation invocation, Hsm hsm, Token token) {
        try (SecretBytes secret =
                invocation.pins().current(pin, "user PIN of " + token.info().label(), "--pin")) {
            return hsm.login(token, Cku.CKU_USER, secret);
        }
    }

    /** A session without a login if the keys that are meant can be seen by anybody, else with one. */
    public Session loginFor(KeyChoice keys, Invocation invocation, Hsm hsm, Token token) {
        Session open = hsm.session(token);
        int seen = keys.all(open).size();
        // With a PIN, the token can tell which of several public keys is the current one.
        return seen == 0 || (seen > 1 && isGiven()) ? login(invocation, hsm, token) : open;
    }
}
