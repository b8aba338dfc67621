// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;
import org.jspecify.annotations.Nullable;

/** A key in the token. The test looks at its value, which the program does not see. */
final class Key extends Fact {
    /** What says nothing of what can be done with a key. */
    private static final List<Long> NAMES = List.of(
            Cka.CKA_UNIQUE_ID, Cka.CKA_LABEL, Cka.CKA_CHECK_VALUE, Cka.CKA_NEVER_EXTRACTABLE, Cka.CKA_PUBLIC_KEY_INFO);

    /** Of a secret key. */
    static final long[] USES = {
        Cka.CKA_ENCRYPT, Cka.CKA_DECRYPT, Cka.CKA_SIGN, Cka.CKA_VERIFY, Cka.CKA_WRAP, Cka.CKA_UNWRAP, Cka.CKA_DERIVE
    };

    final long handle;
    final byte[] value;
    final AttributeSet attributes;

    /** What the first use has made of a key that could be for several things; null for others. */
    final @Nullable KeyPurpose firstUse;

    /** How many derivations lie between the value and one that was random. */
    final int generation;

    private final Object identity;

    Key(HsmObject object, long handle, @Nullable KeyPurpose firstUse, int generation) {
        this.handle = handle;
        this.attributes = object.attributes();
        this.firstUse = firstUse;
        this.generation = generation;
        this.value = value(object);
        Map<Long, AttributeValue> telling = new TreeMap<>(attributes.asMap());
        NAMES.forEach(telling::remove);
        identity = List.of(hex(value), telling, String.valueOf(firstUse));
    }

    private static byte[] value(HsmObject object) {
        if (object.objectClass() == Cko.CKO_PUBLIC_KEY) {
            return object.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
        }
        for (long type : new long[] {Cka.CKA_VALUE, Cka.CKA_PRIVATE_EXPONENT, Cka.CKA_SEED}) {
            var secret = object.secrets().get(type);
            if (secret != null) {
                return secret.use(byte[]::clone);
            }
        }
        throw new IllegalStateException("a key without a value");
    }

    boolean can(long use) {
        return attributes.flag(use);
    }

    boolean is(long objectClass) {
        return attributes.number(Cka.CKA_CLASS, -1) == objectClass;
    }

    boolean isSecret() {
        return is(Cko.CKO_SECRET_KEY);
    }

    long type() {
        return attributes.number(Cka.CKA_KEY_TYPE, -1);
    }

    boolean isSensitive() {
        return can(Cka.CKA_SENSITIVE);
    }

    /** What opens for this key: its value, or for private keys what its public half has too. */
    String opener() {
        return isSecret() ? hex(value) : hex(attributes.bytes(Cka.CKA_PUBLIC_KEY_INFO));
    }

    @Override
    Object identity() {
        return identity;
    }
}
