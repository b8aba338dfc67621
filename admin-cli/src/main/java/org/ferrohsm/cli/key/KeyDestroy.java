// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.KeyChanges;
import org.ferrohsm.cli.command.KeyName;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.Remnants;
import org.ferrohsm.cli.command.StoredKey;
import org.ferrohsm.cli.command.TokenOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.input.Token;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code key destroy}. */
@Command(
        name = "destroy",
        description =
                "permanently destroys a version of a key with its public key and certificate, unless the policy keeps it in the trash")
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
            KeyChanges changes = new KeyChanges(invocation, hsm, session);
            NamedChange change = NamedChange.destroy(key.target(hsm, session));
            Plan plan = changes.plan(change);
            confirmation.require(
                    invocation.terminal(), plan.text() + ". The token is the one with " + token.described());
            List<StoredKey> keys = plan.effects().stream()
                    .filter(effect -> effect.action() == Action.DESTROY || effect.action() == Action.TRASH)
                    .flatMap(effect -> changes.keysOf(effect).stream())
                    .toList();
            Plan done = changes.apply(change, plan).plan();
            boolean trashed = done.has(Action.TRASH);
            List<String> lines = new ArrayList<>();
            if (trashed) {
                lines.add("The policy keeps it in the trash; `ferrohsm key restore` brings it back.");
            }
            keys.forEach(each -> lines.addAll(Groups.unaffected(each)));
            changes.report(
                    done,
                    lines,
                    Map.of(
                            trashed ? "trashed" : "destroyed",
                            keys.stream().map(StoredKey::fields).toList()));
            if (done.has(Action.DESTROY)) {
                Remnants.mention(invocation, hsm);
            }
        }
        return ExitCode.OK;
    }
}
