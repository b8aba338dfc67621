// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.util.function.Function;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HmacSha256;

/** A value by which a {@link TermIndex} finds an object. */
public final class Term {
    private final String purpose;
    private final long objectClass;
    private final Function<SecretBytes, byte[]> code;

    private Term(String purpose, long objectClass, Function<SecretBytes, byte[]> code) {
        this.purpose = purpose;
        this.objectClass = objectClass;
        this.code = code;
    }

    public static Term of(String purpose, long objectClass, byte[] value) {
        return new Term(purpose, objectClass, key -> HmacSha256.of(key, value));
    }

    /** The term for a key's secret value, which is borrowed for as long as the term is used. */
    public static Term ofSecret(String purpose, HsmObject object) {
        SecretBytes value = object.firstSecret();
        return new Term(purpose, object.objectClass(), key -> HmacSha256.ofSecret(key, value));
    }

    byte[] digest(SecretBytes key) {
        return Binding.of(purpose).with(objectClass).with(code.apply(key)).bytes();
    }
}
