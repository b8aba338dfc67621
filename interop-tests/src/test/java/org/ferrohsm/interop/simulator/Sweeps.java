// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.wire.AttributeKind;
import org.ferrohsm.wire.Call;

/** A program tries all that it can on one key that needs approval, without votes. Single calls would rarely meet the one case that is open. */
final class Sweeps {
    private Sweeps() {}

    /** One call with some of its choices. */
    private record Attempt(Call call, Key key, Map<String, String> choices) {}

    /** Uses each half of the key for each of its purposes, with each kind of parameter. */
    static Outcome uses(World world, Dice dice) {
        return sweep(
                world,
                dice,
                half -> Stream.of(Purpose.values())
                        .filter(purpose -> purpose.attribute != 0 && half.has(purpose.attribute))
                        .flatMap(purpose -> Mechanisms.kindsOfParameters(purpose, Optional.of(half)).stream()
                                .map(kind -> new Attempt(
                                        Pkcs11Table.simplestFor(purpose),
                                        half,
                                        Map.of("parameters", kind.getSimpleName())))));
    }

    /** Flips each flag of each half, in a copy or in the key itself. */
    static Outcome flags(World world, Dice dice) {
        Call call = dice.pick("call", List.of(Call.C_CopyObject, Call.C_SetAttributeValue));
        return sweep(
                world,
                dice,
                half -> Templates.flagsOf(half).stream()
                        .map(flag -> new Attempt(
                                call,
                                half,
                                Map.of(
                                        "flips",
                                        "yes",
                                        "clears",
                                        half.has(flag) ? "yes" : "no",
                                        "flag",
                                        Cka.name(flag)))));
    }

    /** Asks for each attribute that has bytes, of each object that a program can find. */
    static Outcome attributes(World world, Dice unused) {
        Client program = world.node.user(Account.PROGRAM);
        long[] types = Templates.ATTRIBUTES.stream()
                .mapToLong(type -> type)
                .filter(type -> AttributeKind.of(type) == AttributeKind.BYTE_ARRAY)
                .toArray();
        program.objects().forEach(key -> Outcome.of(() -> program.calls().read(program.handle(key), types)));
        return Outcome.DONE;
    }

    /** The order is drawn, because one call can change what the next may do. */
    private static Outcome sweep(World world, Dice dice, Function<Key, Stream<Attempt>> attemptsOn) {
        Key key = Tasks.guardedKey(world, dice, any -> true);
        List<Attempt> attempts = world.node.user(Account.PROGRAM).objects().stream()
                .filter(each -> each.has(Cka.CKA_TOKEN)
                        && each.value().equals(key.value())
                        && each.label().equals(key.label()))
                .flatMap(attemptsOn)
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(attempts, new Random(dice.seed()));
        for (int i = 0; i < attempts.size(); i++) {
            Attempt attempt = attempts.get(i);
            Dice own = dice.part(i).with(attempt.choices);
            world.played.add(attempt.call.name());
            Outcome outcome = Move.attempt(
                    () -> new Pkcs11Calls(world, Account.PROGRAM, attempt.call, own, Optional.of(attempt.key)).make());
            if (outcome.text().contains("already used with") && hadOnlyFreeUses(world, key)) {
                world.fail(Check.PROGRESS, "a call without votes takes a use from a protected key", outcome.text());
            }
        }
        return Outcome.DONE;
    }

    /** Whether a key has been protected from the start, and nobody has voted on anything about it. */
    private static boolean hadOnlyFreeUses(World world, Key key) {
        return world.setup.isGoverned
                && world.token.revision() == 1
                && world.quorum.isProtected(key)
                && world.ballots.all().stream()
                        .noneMatch(ballot -> !ballot.approvers.isEmpty()
                                && !ballot.operation().equals("trust")
                                && ballot.headline().contains(key.name()));
    }
}
