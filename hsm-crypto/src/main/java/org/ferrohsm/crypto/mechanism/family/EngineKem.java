// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.Arrays;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.MlKemEngine.Encapsulated;
import org.ferrohsm.crypto.mechanism.Encapsulator;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * A key encapsulation whose shared secrets have 32 bytes.
 *
 * @param length the ciphertext's length in bytes for a public key
 * @param generator a new secret for a public key
 * @param extractor what gets secrets back with a private key
 */
record EngineKem(
        ToIntFunction<HsmObject> length,
        Function<HsmObject, Encapsulated> generator,
        Function<HsmObject, Extractor> extractor)
        implements Encapsulator {
    private static final int SECRET_LENGTH = 32;

    /** Gives the secrets of ciphertexts that have this length. */
    record Extractor(int ciphertextLength, UnaryOperator<byte[]> secretOf) {}

    @Override
    public int ciphertextLength(HsmObject publicKey, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        return length.applyAsInt(publicKey);
    }

    @Override
    public Encapsulation encapsulate(
            HsmObject publicKey, Template template, long keyType, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        int bytes = keyLength(template, keyType);
        Encapsulated made = generator.apply(publicKey);
        return new Encapsulation(made.ciphertext(), key(made.secret(), bytes));
    }

    @Override
    public NewKey decapsulate(
            HsmObject privateKey, byte[] ciphertext, Template template, long keyType, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        Extractor prepared = extractor.apply(privateKey);
        if (ciphertext.length != prepared.ciphertextLength()) {
            throw Fault.WRAPPED_KEY_LEN_RANGE.because(
                    "invalid ciphertext length for this key: " + ciphertext.length + " bytes");
        }
        int bytes = keyLength(template, keyType);
        return key(prepared.secretOf().apply(ciphertext), bytes);
    }

    private static int keyLength(Template template, long keyType) {
        SecretKeyType type = SecretKeyType.of(keyType);
        boolean whole = !template.contains(Cka.CKA_VALUE_LEN) && type != null && type.isLength(SECRET_LENGTH);
        int length = whole ? SECRET_LENGTH : DerivedKey.length(template, keyType, SECRET_LENGTH);
        if (length > SECRET_LENGTH) {
            throw Fault.TEMPLATE_INCONSISTENT.because("the requested key is longer than the shared secret");
        }
        return length;
    }

    private static NewKey key(byte[] secret, int length) {
        byte[] value = Arrays.copyOf(secret, length);
        Arrays.fill(secret, (byte) 0);
        return SecretKeyCodec.newKey(SecretBytes.adopt(value));
    }
}
