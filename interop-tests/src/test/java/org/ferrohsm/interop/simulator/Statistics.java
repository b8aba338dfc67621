// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How often each move was tried and has succeeded, and how long that took. A move that is always refused tests nothing. */
final class Statistics {
    private static final class Count {
        long tried;
        long done;
        long nanos;

        String lastRefusal = "";
    }

    private final Map<String, Count> counts = new HashMap<>();
    private long steps;

    void count(Move move, Outcome outcome, long nanos) {
        Count count = of(move.name());
        steps++;
        count.tried++;
        count.nanos += nanos;
        if (outcome.isDone()) {
            count.done++;
        } else if (outcome.kind() == Outcome.Kind.REFUSED || !count.lastRefusal.startsWith("refused")) {
            count.lastRefusal = outcome.toString();
        }
    }

    long steps() {
        return steps;
    }

    List<Move> neverDone() {
        return Moves.ALL.stream().filter(move -> of(move.name()).done == 0).toList();
    }

    String table() {
        StringBuilder table = new StringBuilder("%-40s %8s %8s %8s%n".formatted("move", "tried", "done", "seconds"));
        for (Move move : Moves.ALL) {
            Count count = of(move.name());
            table.append("%-40s %8d %8d %8.1f  %.200s%n"
                    .formatted(
                            move,
                            count.tried,
                            count.done,
                            count.nanos / 1e9,
                            count.done == 0 ? count.lastRefusal : ""));
        }
        return table.toString();
    }

    private Count of(String move) {
        return counts.computeIfAbsent(move, absent -> new Count());
    }
}
