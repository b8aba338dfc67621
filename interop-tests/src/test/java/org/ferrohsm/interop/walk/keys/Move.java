// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ferrohsm.interop.walk.Answer;

/**
 * One way to change a key.
 *
 * @param name the door, a dash and the verb
 * @param covers the verbs and routes that it tries, separated by commas
 * @param applies whether it makes sense for the round's kind of key and the token as it is
 */
record Move(
        String name, Effect effect, Scope scope, String covers, Predicate<Aim> applies, Function<Aim, Answer> call) {
    /** The versions that a call names. */
    enum Scope {
        NONE,
        /** One of those that the effect fits. */
        ONE,
        CURRENT,
        /** The visible ones below the newest. */
        OLDER,
        VISIBLE,
        ALL
    }

    Move(String name, Effect effect, Scope scope, String covers, Function<Aim, Answer> call) {
        this(name, effect, scope, covers, aim -> true, call);
    }

    Move onlyIf(Predicate<Aim> condition) {
        return new Move(name, effect, scope, covers, applies.and(condition), call);
    }

    Move onlyFor(Kind... kinds) {
        return onlyIf(aim -> List.of(kinds).contains(aim.doors.kind));
    }

    boolean isThrough(String door) {
        return name.startsWith(door + "-");
    }

    boolean isOverHttp() {
        return isThrough("rest") || isThrough("transit");
    }
}
