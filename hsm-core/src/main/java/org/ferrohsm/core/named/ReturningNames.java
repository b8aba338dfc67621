// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;

/**
 * Removes the KMIP Name from a key that is restored or recovered, if another key has that Name by now. The client can
 * still find the key by its id.
 */
final class ReturningNames {
    private ReturningNames() {}

    /** Removes the Names that are in use from the keys that the change restores from the trash. */
    static void yieldTaken(Draft draft) {
        Set<List<String>> returning = new HashSet<>();
        for (Step step : draft.steps(Action.RESTORE)) {
            Stream.concat(Stream.of(step.object()), step.parts.stream())
                    .forEach(key -> taken(draft, key, returning).ifPresent(name -> {
                        draft.change.update(key, draft.named.kmipNames().withoutName(draft.change.after(key)));
                        draft.add(Action.ANNOTATE, draft.key, key, name);
                    }));
        }
    }

    /**
     * Returns the key's KMIP Name if another key has it, and otherwise empty. The two halves of a key pair can share a
     * Name.
     *
     * @param returning the pairs of client and Name of the other keys that come back in the same change. This key's
     *     pair is added to it
     */
    static Optional<String> taken(Draft draft, HsmObject key, Set<List<String>> returning) {
        KmipNames names = draft.named.kmipNames();
        String client = KmipKey.client(key.attributes());
        return names.of(key.attributes())
                .filter(name -> names.holders(draft.session.access(), client, name).stream()
                                .anyMatch(other -> key.holdsSecret() ? other.holdsSecret() : !isHalfOf(key, other))
                        || (key.holdsSecret() && !returning.add(List.of(client, name))));
    }

    private static boolean isHalfOf(HsmObject publicKey, HsmObject other) {
        return PublicKeyBits.of(publicKey).matches(PublicKeyBits.of(other));
    }
}
