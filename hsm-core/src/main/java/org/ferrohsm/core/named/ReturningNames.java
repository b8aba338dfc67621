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

/** Takes its KMIP Name from a key that comes back, if another has that by now. The client still finds the key by its id. */
final class ReturningNames {
    private ReturningNames() {}

    /** For the keys that leave the trash. */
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
     * The key's Name, if it cannot keep that. The halves of a pair can share one.
     *
     * @param returning the clients and Names of the keys that come back with it, to which its own are added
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
