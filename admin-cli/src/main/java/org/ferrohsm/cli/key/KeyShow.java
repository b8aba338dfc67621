// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.command.ChosenKey;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.TextOutput;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.CosignerOperations;
import org.ferrohsm.core.threshold.Card;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code key show}. */
@Command(
        name = "show",
        description = "shows a key; for a key pair, the private key's attributes and the public key in PEM")
public final class KeyShow extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    KeyShow(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = pin.login(invocation, hsm, token);
            ChosenKey chosen = key.one(hsm, session);
            Map<String, Object> fields = chosen.key().allFields();
            chosen.version().ifPresent(version -> fields.put("version", version.number()));
            fields.put("token", token.info().serial());
            Groups.of(chosen.key()).ifPresent(group -> {
                Optional<CosignerOperations.GroupStatus> status = hsm.admin()
                        .cosigners()
                        .status(session.handle(), chosen.key().uuid());
                fields.put("shared", status.isPresent() ? "front" : "share");
                fields.putAll(status.map(Groups::fields).orElseGet(() -> Groups.shareFields(group)));
                if (invocation.output() instanceof TextOutput) {
                    fields.put(
                            "members",
                            status.map(each -> String.join("\n", Groups.lines(each)))
                                    .orElseGet(() -> Card.names(group.members())));
                }
            });
            KeyList.nameType(invocation, fields);
            invocation.output().details(fields);
        }
        return ExitCode.OK;
    }
}
