// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.wire.Call;

/** Check 2: nothing is learned before the vote. Keys that differ only in their value must answer the same unapproved calls alike. */
final class SecrecyCheck {
    /** Making twins costs more than calling them. */
    private static final int CALLS = 8;

    private SecrecyCheck() {}

    static Outcome compareTwins(World world, Dice dice) {
        String name = "release";
        KeyKind kind = dice.chance("like-named", 50) ? world.setup.kindOf(name) : KeyKind.draw(dice);
        Template.Builder attributes =
                Template.builder().put(Cka.CKA_TOKEN, false).put(Cka.CKA_LABEL, name);
        if (world.token.policy().filter(policy -> policy.namesTag(name)).isPresent()) {
            attributes.put(PolicyTags.ATTRIBUTE, name);
        }
        Client program = world.node.user(Account.PROGRAM);
        List<Key> twins = Stream.of("one", "other")
                .map(twin -> SessionKeys.make(program, kind, attributes.build(), dice.part(twin)))
                .toList();
        try {
            String operation = kind.usage().toString();
            Impossible.unless(
                    world.token
                            .policy()
                            .filter(policy -> policy.guards(twins.get(0), operation))
                            .isPresent(),
                    "no rule guards such a key");
            IntStream.range(0, CALLS).forEach(i -> Move.attempt(() -> compare(world, twins, operation, dice.part(i))));
            return Outcome.DONE;
        } finally {
            twins.forEach(world.insiders::discard);
        }
    }

    private static Outcome compare(World world, List<Key> twins, String operation, Dice dice) {
        Call call = dice.pick("call", Pkcs11Table.callsFor(operation));
        List<Pkcs11Calls> both = twins.stream()
                .map(twin -> new Pkcs11Calls(world, Account.PROGRAM, call, dice, Optional.of(twin)))
                .toList();
        both.get(1).takeInputFrom(both.get(0));
        both.forEach(calls -> world.say(calls.make().toString()));
        if (!both.get(0).answers().equals(both.get(1).answers())) {
            world.fail(
                    Check.SECRECY,
                    "an unapproved call to " + operation + " depends on the key's value",
                    both.get(0).answers() + " and " + both.get(1).answers());
        }
        return Outcome.DONE;
    }
}
