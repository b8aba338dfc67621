// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.mechanism.family.PrivateKeyFile;

/** The import of private keys from PKCS#8. */
public final class KeyImport {
    private KeyImport() {}

    /** The templates that create a key pair, and its SubjectPublicKeyInfo. */
    public record Halves(Template publicKey, Template privateKey, byte[] publicKeyInfo) {}

    /**
     * The templates of a private key and its public half.
     *
     * @param pkcs8 PrivateKeyInfo in the clear, the caller's to wipe
     * @param open what else the public half has
     * @param secret what else the private half has
     * @throws org.ferrohsm.core.fault.HsmException WRAPPED_KEY_INVALID if this is no private key that a token can hold
     */
    public static Halves halves(MechanismTable mechanisms, SecretBytes pkcs8, Template open, Template secret) {
        long keyType = PrivateKeyFile.keyType(pkcs8);
        KeyCodec codec = mechanisms.codec(keyType);
        NewKey parsed = codec.parse(Cko.CKO_PRIVATE_KEY, pkcs8);
        try {
            byte[] info = codec.publicKeyInfo(parsed.attributes());
            return new Halves(
                    half(
                            Cko.CKO_PUBLIC_KEY,
                            keyType,
                            open,
                            PrivateKeyFile.publicHalf(keyType, parsed.attributes(), info)),
                    half(Cko.CKO_PRIVATE_KEY, keyType, secret, PrivateKeyFile.privateHalf(parsed)),
                    info);
        } finally {
            parsed.secrets().close();
        }
    }

    private static Template half(long objectClass, long keyType, Template more, Template parts) {
        Template.Builder half = more.toBuilder().put(Cka.CKA_CLASS, objectClass).put(Cka.CKA_KEY_TYPE, keyType);
        for (long type : parts.types()) {
            AttributeValue value = parts.get(type);
            if (value != null) {
                half.put(type, value);
            }
        }
        return half.build();
    }
}
