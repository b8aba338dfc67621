// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.Optional;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.SigningOptions;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.remote.AuthenticatedClient;
import picocli.CommandLine.Mixin;

/** The options that say where the keys are that sign: in a token, or behind the HTTP service. */
final class KeySource {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    ServerOptions server = new ServerOptions();

    /** The keys, for sets of files. Each call for a set names its own hash. */
    Signers open(Invocation invocation) {
        return open(invocation, new SigningOptions(), false);
    }

    /** The same, with the options for one bare signature. */
    Signers open(Invocation invocation, SigningOptions signing, boolean sendsData) {
        Optional<AuthenticatedClient> client = server.connect(invocation);
        if (client.isPresent()) {
            ServerOptions.refuse(pin, choice);
            return new ServiceSigners(invocation, client.get(), signing, sendsData);
        }
        Hsm hsm = invocation.open();
        try {
            return new TokenSigners(invocation, hsm, pin.login(invocation, hsm, choice.in(hsm)), signing);
        } catch (RuntimeException e) {
            hsm.close();
            throw e;
        }
    }
}
