// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.VersionId;

/**
 * A key as a request names it. A program can give its session keys any label, so a copy of a protected key is shown as the stored key.
 *
 * @param key the same object, with the stored key's name
 * @param remark what else approvers must know of its name
 */
record ShownKey(HsmObject key, Optional<String> remark) {
    private static final List<Long> NAMING = List.of(Cka.CKA_LABEL, Cka.CKA_ID, VersionId.FAMILY, VersionId.NUMBER);

    /** {@code copies} are the other stored keys with its value. */
    static ShownKey of(PolicyDocument policy, HsmObject key, List<HsmObject> copies) {
        if (!key.holdsSecret()) {
            return new ShownKey(key, Optional.empty());
        }
        List<HsmObject> guarded = copies.stream()
                .filter(copy -> policy.protects(GovernedAction.facts(copy)))
                .toList();
        if (!key.onToken() && guarded.isEmpty()) {
            return new ShownKey(
                    key,
                    Optional.of("the requester has chosen the label " + KeyWording.quoted(key) + " of this session key")
                            .filter(remark -> !name(key).isEmpty()));
        }
        HsmObject shown = key.onToken() || guarded.stream().anyMatch(copy -> hasNameOf(key, copy))
                ? key
                : named(key, guarded.get(0));
        List<String> others = guarded.stream()
                .map(ShownKey::name)
                .filter(name -> !name.equals(name(shown)))
                .distinct()
                .map(KeyWording::quoted)
                .toList();
        return new ShownKey(
                shown,
                others.isEmpty()
                        ? Optional.empty()
                        : Optional.of(KeyWording.quoted(shown) + " is the same key as " + KeyWording.some(others)));
    }

    /** A session key that has outlasted its stored original. */
    static ShownKey ofDestroyed(HsmObject key, HsmObject original) {
        return new ShownKey(
                named(key, original),
                Optional.of(KeyWording.quoted(original) + " has been DESTROYED, and this is the requester's copy"));
    }

    private static String name(HsmObject key) {
        return VersionId.family(key.attributes());
    }

    private static boolean hasNameOf(HsmObject key, HsmObject stored) {
        return NAMING.stream()
                .allMatch(type -> Objects.equals(
                        key.attributes().get(type), stored.attributes().get(type)));
    }

    private static HsmObject named(HsmObject key, HsmObject stored) {
        AttributeSet attributes = key.attributes();
        for (long type : NAMING) {
            AttributeValue value = stored.attributes().get(type);
            attributes = value == null
                    ? attributes.without(type)
                    : attributes.toBuilder().put(type, value).build();
        }
        return key.seenAs(attributes);
    }
}
