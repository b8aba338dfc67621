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
 * Finishes committed changes whose new keys must first be saved to a backup place, that is, a folder or bucket in
 * {@code backup.to} (ADR 89).
 *
 * <p>A version that replaces another is first stored as {@code NAME@N}. It gets the plain label, and the old version is
 * retired, only after it has been saved.
 */
public final class AddedKeys {
    private AddedKeys() {}

    /**
     * Waits for a working backup place if one of the changes adds a key, and fails if none works in time. Call it
     * before the changes are committed.
     */
    public static void requirePlace(Session session, List<KeyChange> changes) {
        if (changes.stream().anyMatch(KeyChange::addsKey)) {
            session.access().saving().requirePlace();
        }
    }

    /**
     * Waits until a backup place has the new keys of all the changes, and then completes the changes. If no backup
     * place has the keys in time, they are removed again.
     */
    public static void complete(NamedKeys named, Session session, List<KeyChange> changes) {
        complete(named, session, changes, false);
    }

    /**
     * Waits until the new keys are saved and then completes the changes, but keeps unsaved keys on a timeout if an
     * approval was spent on them. A version that replaces another is removed even then, because nothing would complete
     * the replacement later.
     */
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
            // The new version is saved already. This brief wait is for its final label, so that a restore finds it
            // under its name.
            saving.warning();
        }
    }

    /**
     * Completes changes that belong to a larger change, which cannot be undone. Unlike {@link #complete}, it never
     * removes their keys: they stay in the token, unsaved, until a backup place has them.
     */
    public static void completeOrHold(Session session, List<KeyChange> changes) {
        if (changes.stream().anyMatch(KeyChange::isStaged)) {
            session.access().saving().requireAllSaved(session.access().token());
        }
        changes.forEach(KeyChange::complete);
    }

    /**
     * Returns a new version, or an object that is stored with it, in the temporary form that it has until the version
     * is saved: with the label {@code NAME@N} instead of the plain label.
     */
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
