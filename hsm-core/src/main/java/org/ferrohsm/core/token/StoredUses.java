// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.Optional;
import java.util.stream.LongStream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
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
            return openerIn(
                    decides
                            ? decided(half, Cka.CKA_ALLOWED_MECHANISMS, AttributeValue.ofMechanisms(first))
                            : binding(half));
        });
    }

    @Override
    public boolean hasPrivateHalf(HsmObject publicKey) {
        Template.Builder half =
                Template.builder().put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY).put(Cka.CKA_TOKEN, true);
        LongStream.of(Cka.CKA_LABEL, Cka.CKA_ID, Cka.CKA_MODULUS)
                .forEach(type -> half.put(type, publicKey.attributes().bytes(type)));
        return access.find(half.build()).length > 0;
    }

    @Override
    public FirstUses preview() {
        return new FirstUses() {
            @Override
            public KeyPurpose purpose(HsmObject key, KeyPurpose wanted) {
                if (!key.firstUse().isStored()) {
                    return StoredUses.this.purpose(key, wanted);
                }
                return key.firstUse()
                        .known()
                        .or(() -> Optional.of(binding(key))
                                .filter(known -> known.contains(KeyPurpose.ATTRIBUTE))
                                .map(KeyPurpose::of))
                        .orElse(wanted);
            }

            @Override
            public long opener(HsmObject half, long wanted) {
                return half.firstUse().opener(wanted, first -> openerIn(binding(half)));
            }
        };
    }

    private static long openerIn(AttributeSet known) {
        return Optional.ofNullable(known.get(Cka.CKA_ALLOWED_MECHANISMS))
                .map(mechanisms -> mechanisms.asMechanisms()[0])
                .orElse(0L);
    }

    private AttributeSet binding(HsmObject key) {
        return access.writer().binding(access.keys(), key);
    }

    private AttributeSet decided(HsmObject key, long attribute, AttributeValue first) {
        AttributeSet known = binding(key);
        return known.contains(attribute)
                ? known
                : access.writer().bind(access.keys(), access.actor(), key, attribute, first);
    }
}
