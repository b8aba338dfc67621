// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.crypto.object.KeyState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code key destroy}. */
@Command(
        name = "destroy",
        description = "permanently destroys a key or a key pair, unless the policy keeps it in the trash")
public final class KeyDestroy extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Mixin
    Confirmation confirmation = new Confirmation();

    KeyDestroy(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = pin.login(invocation, hsm, token);
            List<StoredKey> halves = key.one(session);
            String what = halves.stream().map(StoredKey::described).collect(Collectors.joining(" and "));
            confirmation.require(invocation.terminal(), "destroy " + what + " in the token with " + token.described());
            StoredKey first = halves.get(0);
            session.destroy(first.handle());
            boolean trashed = key.among(KeyState.TRASHED).all(session).stream()
                    .anyMatch(each -> each.uniqueId().equals(first.uniqueId()));
            for (StoredKey half : halves.subList(1, halves.size())) {
                if (trashed && half.keyClass() == Cko.CKO_PUBLIC_KEY) {
                    hsm.admin().keys().changeState(session.handle(), half.handle(), Transition.TRASH, "");
                } else {
                    session.destroy(half.handle());
                }
            }
            invocation
                    .output()
                    .statement(
                            trashed
                                    ? "Moved " + what + " to the trash, as the policy requires."
                                    : "Destroyed " + what + ".",
                            Map.of(
                                    trashed ? "trashed" : "destroyed",
                                    halves.stream().map(StoredKey::fields).toList()));
        }
        return ExitCode.OK;
    }
}
