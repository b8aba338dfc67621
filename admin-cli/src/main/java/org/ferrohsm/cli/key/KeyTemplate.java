// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.SoPinOption;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code key template}. */
@Command(
        name = "template",
        description = "sets, once and as security officer, the attributes of keys that a key unwraps or"
                + " derives; applies to all its copies")
public final class KeyTemplate extends Verb {
    @Mixin
    TokenOption choice = new TokenOption();

    @Mixin
    SoPinOption officer = new SoPinOption();

    @Mixin
    OfficerChoice key = new OfficerChoice();

    @Mixin
    TemplateOptions options = new TemplateOptions();

    @Mixin
    Confirmation confirmation = new Confirmation();

    KeyTemplate(Invocation invocation) {
        super(invocation);
    }

    /** A template restricts what the key can unwrap or derive. */
    @Override
    protected boolean mayTakeRights() {
        return true;
    }

    @Override
    protected ExitCode run() {
        try (Hsm hsm = invocation.open()) {
            Token token = choice.in(hsm);
            Map<Long, Template> templates = options.in(hsm, token);
            if (templates.isEmpty()) {
                throw new CliException(ExitCode.USAGE, "give --unwrap-template or --derive-template");
            }
            Session session = officer.login(invocation, hsm, token);
            StoredKey one = key.one(hsm, session, Cko.CKO_PRIVATE_KEY, Cko.CKO_SECRET_KEY);
            String names = templates.keySet().stream().map(Cka::name).collect(Collectors.joining(" and "));
            confirmation.require(
                    invocation.terminal(), "permanently give " + one.described() + " and its copies a " + names);
            templates.forEach((attribute, template) ->
                    hsm.admin().keys().impose(session.handle(), one.uniqueId(), attribute, template));
            invocation
                    .output()
                    .statement(
                            "Gave " + one.described() + " and its copies a " + names + ".",
                            Map.of(
                                    "key",
                                    one.fields(),
                                    "templates",
                                    List.copyOf(templates.keySet().stream()
                                            .map(Cka::name)
                                            .toList())));
        }
        return ExitCode.OK;
    }
}
