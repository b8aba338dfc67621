// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.token.KeyRecords;
import org.ferrohsm.core.token.KeyRecords.By;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.store.api.StoreWriter;
import org.jspecify.annotations.Nullable;

/**
 * Updates the token's {@link KeyRecords} when a key that has tags or is protected is destroyed, or loses its label, its
 * CKA_ID or its tags. The records let the protection and the restrictions outlast the key.
 */
record NameRelease(StoreWriter tx, UUID token, KeyRecords records, PolicyDocument policy) {
    /** Updates the records for the change of one object. {@code after} is null if the object is destroyed. */
    void note(HsmObject object, @Nullable AttributeSet after) {
        if (!object.holdsSecret()) {
            return;
        }
        AttributeSet before = object.attributes();
        if (after == null || NameGuard.isMoved(before, after)) {
            keepName(before);
            keepId(object);
        }
        if (after == null) {
            keepValue(object);
        } else if (!PolicyTags.of(before).equals(PolicyTags.of(after))) {
            retag(object, after);
        }
    }

    private boolean isProtected(AttributeSet key) {
        return policy.protects(GovernedAction.facts(key));
    }

    private void keepName(AttributeSet key) {
        byte[] name = nameOf(key);
        Optional<AttributeSet> known = records.get(tx, token, By.NAME, name);
        if (name.length == 0 || (known.isEmpty() && !isProtected(key))) {
            return;
        }
        long number = VersionId.of(key).number();
        long highest = Math.max(
                Math.max(number, key.number(VersionId.HIGHEST, 0)),
                known.map(record -> record.number(VersionId.HIGHEST, 0)).orElse(0L));
        AttributeSet newest = known.filter(record -> !isProtected(key)
                        || (isProtected(record) && VersionId.of(record).number() > number))
                .orElseGet(() -> recordOf(key));
        records.put(
                tx,
                token,
                By.NAME,
                name,
                newest.toBuilder().put(VersionId.HIGHEST, highest).build());
    }

    /**
     * Records the CKA_ID of a protected key, unless a protected key is already recorded for it. A copy has the CKA_ID
     * of its original, and must not replace the original's record.
     */
    private void keepId(HsmObject key) {
        byte[] id = key.attributes().bytes(Cka.CKA_ID);
        if (id.length > 0
                && isProtected(key.attributes())
                && records.get(tx, token, By.ID, id).filter(this::isProtected).isEmpty()) {
            records.put(
                    tx,
                    token,
                    By.ID,
                    id,
                    Restrictions.identity(key.attributes()).toBuilder()
                            .put(Cka.CKA_VALUE, records.valueOf(token, key))
                            .build());
        }
    }

    /**
     * Records the restrictions of a destroyed key under its value. If copies with different names are destroyed, the
     * record combines the restrictions of all.
     */
    private void keepValue(HsmObject key) {
        if (!NameGuard.isGoverned(policy, key.attributes()) && !SharedKey.is(key.attributes())) {
            return;
        }
        byte[] value = records.valueOf(token, key);
        AttributeSet own = Restrictions.of(key.attributes());
        records.put(
                tx,
                token,
                By.VALUE,
                value,
                records.get(tx, token, By.VALUE, value)
                        .filter(other -> !Arrays.equals(nameOf(other), nameOf(own)))
                        .map(other -> policy.rulesFor(GovernedAction.facts(own))
                                        .containsAll(policy.rulesFor(GovernedAction.facts(other)))
                                ? Restrictions.with(own, other)
                                : Restrictions.with(other, own))
                        .orElse(own));
    }

    /**
     * Updates the records of a key that gets other tags. The administration has approved the new tags, so the records
     * must not bring the old ones back.
     */
    private void retag(HsmObject key, AttributeSet after) {
        byte[] value = records.valueOf(token, key);
        if (NameGuard.isGoverned(policy, after)) {
            records.put(tx, token, By.VALUE, value, Restrictions.of(after));
        } else {
            records.remove(tx, token, By.VALUE, value);
        }
        byte[] name = nameOf(after);
        if (Arrays.equals(name, nameOf(key.attributes())) && !Version.isReplaced(after)) {
            records.get(tx, token, By.NAME, name)
                    .ifPresent(known -> records.put(
                            tx,
                            token,
                            By.NAME,
                            name,
                            recordOf(after).toBuilder()
                                    .put(VersionId.HIGHEST, known.number(VersionId.HIGHEST, 0))
                                    .build()));
        }
    }

    private static AttributeSet recordOf(AttributeSet key) {
        return Restrictions.identity(key).toBuilder()
                .putAll(KmipKey.ownership(key))
                .build();
    }

    private static byte[] nameOf(AttributeSet key) {
        return VersionId.family(key).getBytes(StandardCharsets.UTF_8);
    }
}
