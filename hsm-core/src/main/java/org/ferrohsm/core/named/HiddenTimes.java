// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.TimeCorrection;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.VersionId;

/**
 * Corrects the times at which objects entered the trash or the key archive, when a token's time is set back. A time
 * that now lies in the future becomes the present, so that no retention period is cut short.
 *
 * <p>Objects cannot be read inside the transaction, so the constructor prepares the change beforehand.
 */
public final class HiddenTimes implements AutoCloseable {
    private final KeyChange change;

    public HiddenTimes(NamedKeys named, Session user) {
        change = new KeyChange(named, user, "");
        long now = named.clock().millis();
        SortedMap<Long, List<HsmObject>> byTime = new TreeMap<>();
        for (KeyState state : List.of(KeyState.ARCHIVED, KeyState.TRASHED)) {
            Template hidden = Template.builder()
                    .put(KeyStatus.HIDDEN, AttributeValue.of(state.toString()))
                    .build();
            for (HsmObject object : user.access().loadAll(hidden)) {
                long since = Objects.requireNonNull(KeyStatus.ofHidden(object.attributes()))
                        .since();
                if (since > now + TimeCorrection.SKEW.toMillis()) {
                    byTime.computeIfAbsent(since, time -> new ArrayList<>()).add(object);
                }
            }
        }
        // Keep equal times equal and different times different: versions with the same time were hidden together, and
        // are restored together.
        long since = now;
        for (List<HsmObject> together : byTime.values()) {
            for (HsmObject object : together) {
                KeyState state = Objects.requireNonNull(KeyStatus.ofHidden(object.attributes()))
                        .state();
                change.update(object, new KeyStatus(state, since).appliedTo(object.attributes()));
            }
            since++;
        }
        change.finish("count its time in the trash or the archive from now");
    }

    public void correct(TimeCorrection plan) {
        plan.write(change.work());
        change.updated().stream()
                .map(object -> VersionId.family(object.attributes()))
                .distinct()
                .forEach(name -> plan.tell(
                        "the time of " + KeyWording.quoted(name) + " in the trash or the archive counts from now"));
    }

    @Override
    public void close() {
        change.close();
    }
}
