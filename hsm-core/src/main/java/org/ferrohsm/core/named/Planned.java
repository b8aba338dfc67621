// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.token.Matching;
import org.ferrohsm.crypto.object.HsmObject;
import org.jspecify.annotations.Nullable;

/**
 * A view of the stored objects as a change would leave them, so that the change can be checked before it is made.
 *
 * @param earlier the objects that the change alters or removes, as they are now
 * @param later the objects that the change alters or adds, as they will be
 */
record Planned(Map<UUID, HsmObject> earlier, Map<UUID, HsmObject> later) {
    static final Planned NOTHING = new Planned(Map.of(), Map.of());

    /** Returns the view for a change of one object. {@code before} is null if the object is new. */
    static Planned of(@Nullable HsmObject before, HsmObject after) {
        return new Planned(before == null ? Map.of() : Map.of(before.id(), before), Map.of(after.id(), after));
    }

    static Planned of(List<KeyChange> changes) {
        Planned all = new Planned(new LinkedHashMap<>(), new LinkedHashMap<>());
        for (KeyChange change : changes) {
            change.deleted().forEach(object -> all.earlier.put(object.id(), object));
            for (HsmObject object : change.updated()) {
                all.earlier.put(object.id(), object);
                all.later.put(object.id(), object.seenAs(change.after(object)));
            }
            change.inserted().forEach(object -> all.later.put(object.id(), object));
        }
        return all;
    }

    /** Returns a stored object as it will be after the change, or empty if the change removes it. */
    Optional<HsmObject> after(HsmObject stored) {
        return touches(stored) ? Optional.ofNullable(later.get(stored.id())) : Optional.of(stored);
    }

    /** Returns an object as it is now, or empty if the change adds it. */
    Optional<HsmObject> before(HsmObject object) {
        return touches(object) ? Optional.ofNullable(earlier.get(object.id())) : Optional.of(object);
    }

    private boolean touches(HsmObject object) {
        return earlier.containsKey(object.id()) || later.containsKey(object.id());
    }

    /**
     * Returns what a lookup of these templates will find after the change, given that it now finds {@code stored}.
     * Objects that match only after the change come last.
     */
    List<HsmObject> answer(List<HsmObject> stored, Template... templates) {
        if (earlier.isEmpty() && later.isEmpty()) {
            return stored;
        }
        Map<UUID, HsmObject> found = new LinkedHashMap<>();
        for (HsmObject object : stored) {
            after(object)
                    .filter(next -> !touches(next) || matches(next, templates))
                    .ifPresent(next -> found.put(next.id(), next));
        }
        later.values().stream()
                .filter(object -> matches(object, templates))
                .forEach(object -> found.putIfAbsent(object.id(), object));
        return List.copyOf(found.values());
    }

    private static boolean matches(HsmObject object, Template... templates) {
        return Stream.of(templates).anyMatch(template -> Matching.matches(object, template));
    }
}
