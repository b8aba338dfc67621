// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.client;

import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A verb about a client's credentials, for the SO or one of the client's owners. */
abstract class CredentialVerb extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption soPin = new SoPinOption();

    @Mixin
    PinOption pin = new PinOption();

    @Option(names = "--as-owner", description = "asks for an owner's NAME:PIN instead of the SO PIN; implied by --pin")
    boolean asOwner;

    @Parameters(index = "0", paramLabel = "CLIENT", description = "the client's name")
    String client = "";

    CredentialVerb(Invocation invocation) {
        super(invocation);
    }

    final long login(Hsm hsm) {
        return (asOwner || pin.pin != null
                        ? pin.login(invocation, hsm, choice.in(hsm))
                        : soPin.login(invocation, hsm, choice.in(hsm)))
                .handle();
    }
}
