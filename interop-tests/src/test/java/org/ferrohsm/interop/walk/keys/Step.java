// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A move on a name, written {@code MOVE:NAME[:PICK][/fail | /STEP]}. The pick chooses among versions, tags and issuers.
 *
 * @param failing whether each of the call's writes fails in turn, before it is allowed to succeed
 * @param second what a second writer does between the call's plan and its commit
 */
record Step(
        Move move,
        String name,
        int pick,
        boolean failing,
        @Nullable Step second) {
    static final List<String> NAMES = List.of("blue", "pink");

    static Step parse(String text) {
        String[] halves = text.split("/", 2);
        String[] words = halves[0].split(":", -1);
        boolean failing = text.endsWith("/fail");
        return new Step(
                Moves.named(words[0]),
                words[1],
                words.length > 2 ? Integer.parseInt(words[2]) : 0,
                failing,
                halves.length > 1 && !failing ? parse(halves[1]) : null);
    }

    /** Whether the second writer comes while the call waits for an answer or an approval, if it does, and not just before its commit. */
    boolean racesWhileWaiting() {
        return pick % 2 == 0;
    }

    Step undisturbed() {
        return new Step(move, name, pick, false, null);
    }

    @Override
    public String toString() {
        return move.name() + ":" + name + (pick == 0 ? "" : ":" + pick)
                + (failing ? "/fail" : second == null ? "" : "/" + second);
    }
}
