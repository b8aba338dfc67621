// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.util.List;
import java.util.Set;
import org.ferrohsm.interop.walk.Answer;

/**
 * What became of a call.
 *
 * @param before the token just before the call took effect, and so after a second writer
 * @param spent the groups whose approval it used
 * @param interrupted whether one of its writes failed
 */
record Outcome(Aim aim, Answer answer, Snapshot before, Snapshot after, Set<String> spent, boolean interrupted) {
    Effect effect() {
        return aim.move.effect();
    }

    boolean changed() {
        return !before.hasSameItems(after);
    }

    /** The versions that the call named, as they were before. */
    List<Item> named() {
        return before.keys().stream().filter(aim::names).toList();
    }

    List<Item> added() {
        return after.keysSince(before);
    }

    /** {@code cert import} stores a file's issuers first, and can fail before the key's own certificate. */
    boolean keptOwnCertificate() {
        return !answer.done() && after.certificates(aim.key()).equals(before.certificates(aim.key()));
    }

    /** Whether a version gave up the plain label, and stayed with its name. */
    boolean steppedBack(Item key) {
        return key.hasPlainLabel()
                && after.find(key)
                        .filter(now -> !now.hasPlainLabel() && now.name().equals(key.name()))
                        .isPresent();
    }

    /** Whether a version was destroyed or moved to the trash. */
    boolean removed(Item key) {
        return after.find(key)
                .map(now -> now.is(Item.TRASHED) && !key.is(Item.TRASHED))
                .orElse(true);
    }
}
