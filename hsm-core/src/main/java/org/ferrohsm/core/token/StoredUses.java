// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Optional;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.profile.FirstUses;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;

/** The first uses of keys, stored before the key is used, so that all processes agree on them. */
final class StoredUses implements FirstUses {
    private final TokenAccess access;

    StoredUses(TokenAccess access) {
        this.access = access;
    }

    @Override
    public KeyPurpose purpose(HsmObject key, KeyPurpose wanted) {
        return key.firstUse().decide(wanted, first -> KeyPurpose.of(decided(key, KeyPurpose.ATTRIBUTE, first.value())));
    }

    /** A private key in a program's memory leaves nothing in the store; for one that is there its first use decides. */
    @Override
    public long opener(HsmObject half, long wanted) {
        boolean decides = half.onToken() || half.objectClass() == Cko.CKO_PUBLIC_KEY;
        return half.firstUse().opener(wanted, first -> {
            AttributeSet known = decides
                    ? decided(half, Cka.CKA_ALLOWED_MECHANISMS, AttributeValue.ofMechanisms(first))
                    : access.writer().binding(access.keys(), half);
            return Optional.ofNullable(known.get(Cka.CKA_ALLOWED_MECHANISMS))
                    .map(mechanisms -> mechanisms.asMechanisms()[0])
                    .orElse(0L);
        });
    }

    private AttributeSet decided(HsmObject key, long attribute, AttributeValue first) {
        AttributeSet known = access.writer().binding(access.keys(), key);
        return known.contains(attribute)
                ? known
                : access.writer().bind(access.keys(), access.actor(), key, attribute, first);
    }
}
