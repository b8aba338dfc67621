// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.ck.Cko;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code key tag}. */
@Command(
        name = "tag",
        description = "changes the policy tags of a private or secret key; the policy's own quorum must approve")
public final class KeyTag extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    KeyName key = new KeyName();

    @Option(names = "--tags", required = true, paramLabel = "TAGS", description = "all its tags, separated by commas")
    String tags = "";

    KeyTag(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Session session = pin.login(invocation, hsm, token);
            List<StoredKey> halves = key.one(session);
            for (StoredKey half : halves) {
                if (half.keyClass() != Cko.CKO_PUBLIC_KEY) {
                    hsm.admin().keys().tag(session.handle(), half.handle(), tags);
                    invocation
                            .output()
                            .statement(
                                    half.described() + " has the policy tags " + tags + ".",
                                    Map.of("policyTags", tags));
                }
            }
        }
        return ExitCode.OK;
    }
}
