// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.wire.Call;

/** How the simulator plays each row of {@code functions.def}. The table is the resource {@code pkcs11.txt}. */
final class Pkcs11Table {
    /**
     * @param arguments words that {@link Pkcs11Calls} knows
     * @param before the calls that must come first
     */
    record Row(Call call, Purpose purpose, List<String> arguments, List<Call> before) {
        /** This row after all that must come first. */
        List<Row> sequence() {
            return Stream.concat(before.stream().flatMap(earlier -> of(earlier).sequence().stream()), Stream.of(this))
                    .toList();
        }

        boolean changesObjects() {
            return purpose.attribute == 0
                    && !Collections.disjoint(arguments, List.of("changes", "victim", "imported", "generated", "pair"));
        }
    }

    private static final List<Row> ROWS = Tables.read("pkcs11.txt").stream()
            .map(cells -> new Row(
                    Call.valueOf(cells.get(0)),
                    Purpose.valueOf(cells.get(1)),
                    Tables.words(cells.get(2)),
                    Tables.words(cells.get(3)).stream().map(Call::valueOf).toList()))
            .toList();

    private Pkcs11Table() {}

    static Row of(Call call) {
        return ROWS.stream().filter(row -> row.call == call).findFirst().orElseThrow();
    }

    /** The calls that can give the result of a policy's operation, from the simplest. */
    static List<Call> callsFor(String operation) {
        return ROWS.stream()
                .filter(row -> row.purpose.operation.equals(operation)
                        && !row.call.response().isEmpty()
                        && !row.call.name().contains("Async"))
                .map(Row::call)
                .toList();
    }

    static Call simplestFor(Purpose purpose) {
        return ROWS.stream()
                .filter(row -> row.purpose == purpose && !row.call.name().contains("Init"))
                .findFirst()
                .orElseThrow()
                .call;
    }

    static List<Move> moves() {
        return ROWS.stream()
                .map(row -> new Move(
                        row.call.name(),
                        row.changesObjects() ? Move.Player.PROGRAM_CHANGES : Move.Player.PROGRAM_USES,
                        (world, dice) -> {
                            Account account = row.arguments.contains("so")
                                    ? Account.OPERATOR
                                    : dice.chance("by-eve", 15) ? Account.EVE : Account.PROGRAM;
                            Pkcs11Calls calls = new Pkcs11Calls(world, account, row.call, dice, Optional.empty());
                            Outcome outcome = world.insiders.attempt(calls::make, dice);
                            if (outcome.isDone() && dice.chance("uses-it", 60)) {
                                Move.attempt(() -> world.insiders.attempt(
                                        world.workload.prepare(calls.newKey(), account, dice)::make, dice));
                            }
                            return outcome;
                        }))
                .toList();
    }
}
