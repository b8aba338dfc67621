// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.lifecycle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;

/** Replaces the key with a label by its next version. The old one becomes {@code label@N} and keeps its CKA_ID. */
final class Rotation {
    private static final Comparator<HsmObject> BY_NUMBER = Comparator.comparingLong(Rotation::number);

    private final Lifecycle lifecycle;
    private final Session session;
    private final String label;

    /** There are several if the HTTP service has rotated the key, because it leaves older versions in use. */
    private final List<HsmObject> versions;

    Rotation(Lifecycle lifecycle, Session session, String label) {
        if (label.isEmpty()) {
            throw Fault.ACTION_PROHIBITED.because("a key needs a label to be rotated");
        }
        this.lifecycle = lifecycle;
        this.session = session;
        this.label = label;
        this.versions = find(Cka.CKA_LABEL);
        if (versions.isEmpty()) {
            throw Fault.KEY_HANDLE_INVALID.because("the token has no private or secret key with that label");
        }
        if (versions.stream()
                                .filter(key ->
                                        VersionId.of(key.attributes()).created().isEmpty())
                                .count()
                        > 1
                || versions.stream()
                                .map(key -> List.of(key.keyType(), PolicyTags.of(key.attributes())))
                                .distinct()
                                .count()
                        > 1) {
            throw Fault.ACTION_PROHIBITED.because(
                    "several keys have that label, and they are unrelated or have different tags: rename all but one");
        }
        if (newest().attributes().contains(VersionId.FAMILY)) {
            throw Fault.ACTION_PROHIBITED.because("this version has already been replaced: rotate the newest one");
        }
        if (!versions.stream().allMatch(Rotation::isModifiable)) {
            throw Fault.ACTION_PROHIBITED.because("rotation renames the key, but its CKA_MODIFIABLE is false");
        }
    }

    private List<HsmObject> find(long name) {
        return session.access().loadAll(Template.builder().put(name, label).build()).stream()
                .filter(HsmObject::holdsSecret)
                .toList();
    }

    HsmObject newest() {
        return Collections.max(versions, BY_NUMBER);
    }

    /** The keys that lose the label. */
    List<HsmObject> versions() {
        return versions;
    }

    /** Adds the rotation to {@code change}, and returns the new private or secret key. */
    HsmObject plan(KeyChange change) {
        HsmObject newest = newest();
        long number =
                1 + find(VersionId.FAMILY).stream().mapToLong(Rotation::number).reduce(number(newest), Math::max);
        AttributeSet publicKey = Transitions.publicKeys(session.access(), newest).stream()
                .findFirst()
                .map(HsmObject::attributes)
                .orElse(AttributeSet.EMPTY);
        List<HsmObject> made = lifecycle
                .successors()
                .generate(session, newest, publicKey, VersionId.next(number, lifecycle.clock(), lifecycle.random()));
        made.forEach(key -> change.insert(key, newest));
        Set<UUID> done = new HashSet<>();
        for (HsmObject version : versions) {
            for (HsmObject object : parts(version)) {
                if (isModifiable(object) && done.add(object.id())) {
                    replace(change, object, number(version));
                }
            }
        }
        return made.get(made.size() - 1);
    }

    /** Java and NSS find a key through its certificate's label, so that must change too. */
    private List<HsmObject> parts(HsmObject key) {
        List<HsmObject> parts = new ArrayList<>(List.of(key));
        parts.addAll(Transitions.publicKeys(session.access(), key));
        parts.addAll(session.access()
                .loadAll(Template.builder()
                        .put(Cka.CKA_CLASS, Cko.CKO_CERTIFICATE)
                        .put(Cka.CKA_LABEL, label)
                        .put(Cka.CKA_ID, key.attributes().bytes(Cka.CKA_ID))
                        .put(Cka.CKA_TRUSTED, false)
                        .build()));
        return parts;
    }

    /** A suspended or compromised key keeps its state: retiring it would allow more. */
    private void replace(KeyChange change, HsmObject old, long number) {
        boolean retires = old.isKey() && change.status(old).state() == KeyState.ACTIVE;
        AttributeSet.Builder after = (retires ? change.moved(old, KeyState.RETIRED) : old.attributes()).toBuilder();
        String family = VersionId.family(old.attributes());
        if (old.isKey()) {
            after.put(VersionId.FAMILY, AttributeValue.of(family));
        }
        change.update(
                old,
                after.put(Cka.CKA_LABEL, AttributeValue.of(family + "@" + number))
                        .build());
    }

    private static boolean isModifiable(HsmObject object) {
        return object.attributes().flag(Cka.CKA_MODIFIABLE);
    }

    private static long number(HsmObject key) {
        return VersionId.of(key.attributes()).number();
    }
}
