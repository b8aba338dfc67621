// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.KeyWording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code key trust}. */
@Command(name = "trust", description = "marks a wrapping key or a certificate as trusted, as security officer")
public final class KeyTrust extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption officer = new SoPinOption();

    @Mixin
    OfficerChoice key = new OfficerChoice();

    @Option(names = "--certificate", description = "a certificate, not a key")
    boolean certificate;

    @Option(names = "--withdraw", description = "withdraw the trust")
    boolean withdraw;

    @Mixin
    Confirmation confirmation = new Confirmation();

    KeyTrust(Invocation invocation) {
        super(invocation);
    }

    /** With {@code --withdraw}, the key can no longer wrap keys that need a trusted one. */
    @Override
    protected boolean mayTakeRights() {
        return withdraw;
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = officer.login(invocation, hsm, token);
            StoredKey chosen = certificate
                    ? key.one(hsm, session, Cko.CKO_CERTIFICATE)
                    : key.one(hsm, session, Cko.CKO_PUBLIC_KEY, Cko.CKO_SECRET_KEY);
            String act = withdraw ? "stop trusting " : "trust ";
            confirmation.require(
                    invocation.terminal(),
                    act + chosen.described() + fingerprint(chosen) + " in the token with " + token.described());
            hsm.admin().keys().trust(session.handle(), chosen.uniqueId(), !withdraw);
            invocation
                    .output()
                    .statement(
                            (withdraw ? "Stopped trusting " : "Trusts ") + chosen.described() + ".",
                            Map.of(withdraw ? "withdrawn" : "trusted", List.of(chosen.fields())));
        }
        return ExitCode.OK;
    }

    /** The label of a public key says nothing about its owner. */
    private static String fingerprint(StoredKey key) {
        return key.keyClass() == Cko.CKO_PUBLIC_KEY && key.publicKeyInfo().length > 0
                ? ", SHA-256 " + KeyWording.fingerprint(key.publicKeyInfo()) + ","
                : "";
    }
}
