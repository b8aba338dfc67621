// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.List;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.KeySaving;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.VersionId;

/**
 * Ends committed changes whose new keys wait for a place of {@code backup.to} (ADR 89). A version that replaces another is first stored
 * as {@code NAME@N}. It takes the name, and the old one is retired, only once it is saved.
 */
public final class AddedKeys {
    private AddedKeys() {}

    /** Waits before changes are committed, if they add a key and no place works. */
    public static void requirePlace(Session session, List<KeyChange> changes) {
        if (changes.stream().anyMatch(KeyChange::addsKey)) {
            session.access().saving().requirePlace();
        }
    }

    /** Waits once for the keys of all the changes, and completes them. If no place has the keys in time, they are removed again. */
    public static void complete(NamedKeys named, Session session, List<KeyChange> changes) {
        complete(named, session, changes, false);
    }

    /** The same, but keys that have cost an approval stay. A version that replaces another does not, since nothing would complete it. */
    static void complete(NamedKeys named, Session session, List<KeyChange> changes, boolean isApproved) {
        KeySaving saving = session.access().saving();
        if (saving.waits()) {
            named.gate()
                    .backups()
                    .saveOrWithdraw(
                            session,
                            changes.stream()
                                    .flatMap(change -> change.inserted().stream())
                                    .toList(),
                            isApproved && changes.stream().noneMatch(KeyChange::isStaged));
        }
        changes.forEach(KeyChange::complete);
        if (changes.stream().anyMatch(KeyChange::isStaged)) {
            // The new version is safe. This only lets a restore find it under its name.
            saving.warning();
        }
    }

    /** Like {@link #complete}, for changes that are part of a larger one, which cannot be undone. So their keys stay, and are held until they are saved. */
    public static void completeOrHold(Session session, List<KeyChange> changes) {
        if (changes.stream().anyMatch(KeyChange::isStaged)) {
            session.access().saving().requireAllSaved(session.access().token());
        }
        changes.forEach(KeyChange::complete);
    }

    /** An object that goes with a new version, as it is stored until that is saved. */
    static HsmObject staged(HsmObject object, HsmObject version) {
        String name = NamedKey.nameOf(version);
        return Version.labelOf(object).equals(name)
                ? object.seenAs(object.attributes().toBuilder()
                        .put(Cka.CKA_LABEL, AttributeValue.of(label(version)))
                        .put(VersionId.FAMILY, AttributeValue.of(name))
                        .build())
                : object;
    }

    static String label(HsmObject version) {
        return NamedKey.nameOf(version) + "@" + Version.of(version).number();
    }
}
