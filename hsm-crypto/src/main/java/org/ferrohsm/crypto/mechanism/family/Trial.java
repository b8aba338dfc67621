// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.mechanism.Digester;
import org.ferrohsm.crypto.mechanism.Encapsulator;
import org.ferrohsm.crypto.mechanism.KeySetDeriver;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.mechanism.Signer;
import org.ferrohsm.crypto.mechanism.Verifier;
import org.ferrohsm.crypto.object.HsmObject;

/** Whole operations by one mechanism, for the self-tests. */
record Trial(Mechanism mechanism, MechanismParameters parameters) {
    /** An object that belongs to no token. It takes the secrets over. */
    static HsmObject key(long objectClass, long keyType, AttributeSet attributes, SecretAttributes secrets) {
        AttributeSet whole = attributes.toBuilder()
                .put(Cka.CKA_CLASS, objectClass)
                .put(Cka.CKA_KEY_TYPE, keyType)
                .build();
        return new HsmObject(new UUID(0, 0), 1, whole, secrets);
    }

    byte[] digest(byte[] data) {
        Digester digester = Objects.requireNonNull(mechanism.digester()).open(parameters);
        digester.update(data, 0, data.length);
        return digester.digest();
    }

    byte[] sign(HsmObject key, byte[] data) {
        Signer signer = Objects.requireNonNull(mechanism.signer()).open(key, parameters);
        signer.update(data, 0, data.length);
        return signer.sign();
    }

    boolean verifies(HsmObject key, byte[] data, byte[] signature) {
        Verifier verifier = Objects.requireNonNull(mechanism.verifier()).open(key, parameters);
        verifier.update(data, 0, data.length);
        try {
            verifier.verify(signature);
            return true;
        } catch (HsmException e) {
            // With a cause, the engine has refused the key or the input, and has given no answer.
            if (e.fault() != Fault.SIGNATURE_INVALID || e.getCause() != null) {
                throw e;
            }
            return false;
        }
    }

    byte[] encrypt(HsmObject key, byte[] data) {
        return Objects.requireNonNull(mechanism.encryptor())
                .open(key, parameters)
                .finish(data, 0, data.length);
    }

    byte[] decrypt(HsmObject key, byte[] data) {
        return Objects.requireNonNull(mechanism.decryptor())
                .open(key, parameters)
                .finish(data, 0, data.length);
    }

    byte[] wrap(HsmObject key, byte[] data) {
        try (SecretBytes serialised = SecretBytes.copyOf(data)) {
            return Objects.requireNonNull(mechanism.wrapper()).wrap(key, serialised, parameters);
        }
    }

    byte[] unwrap(HsmObject key, byte[] data) {
        try (SecretBytes unwrapped = Objects.requireNonNull(mechanism.wrapper()).unwrap(key, data, parameters)) {
            return unwrapped.use(byte[]::clone);
        }
    }

    byte[] generate(Template template) {
        return value(Objects.requireNonNull(mechanism.keyMaker()).make(template, parameters));
    }

    byte[] derive(HsmObject base, Template template, long keyType) {
        KeySetDeriver set = mechanism.setDeriver();
        return value(
                set == null
                        ? Objects.requireNonNull(mechanism.deriver()).derive(base, template, keyType, parameters)
                        : set.derive(base, set.wishes(base, template, keyType, parameters), parameters)
                                .keys()
                                .get(0));
    }

    byte[] decapsulate(HsmObject key, byte[] ciphertext) {
        return value(Objects.requireNonNull(mechanism.encapsulator())
                .decapsulate(key, ciphertext, Template.EMPTY, Ckk.CKK_GENERIC_SECRET, parameters));
    }

    /** Whether the private key recovers a secret that is encapsulated for the public one. */
    boolean sharesSecret(HsmObject publicKey, HsmObject privateKey) {
        Encapsulator.Encapsulation made = Objects.requireNonNull(mechanism.encapsulator())
                .encapsulate(publicKey, Template.EMPTY, Ckk.CKK_GENERIC_SECRET, parameters);
        return Arrays.equals(value(made.key()), decapsulate(privateKey, made.ciphertext()));
    }

    private static byte[] value(NewKey key) {
        try (SecretBytes value = Objects.requireNonNull(key.secrets().get(Cka.CKA_VALUE))) {
            return value.use(byte[]::clone);
        }
    }
}
