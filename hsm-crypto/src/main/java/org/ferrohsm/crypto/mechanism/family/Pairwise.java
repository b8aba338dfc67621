// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.mechanism.parameter.NoParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.mechanism.NewKeyPair;
import org.ferrohsm.crypto.object.HsmObject;

/** The pairwise consistency test of a new key pair. */
final class Pairwise {
    /** The mechanism that tests each type of key. */
    private static final Map<Long, Long> MECHANISMS = Map.of(
            Ckk.CKK_RSA, Ckm.CKM_RSA_PKCS,
            Ckk.CKK_EC, Ckm.CKM_ECDSA,
            Ckk.CKK_EC_EDWARDS, Ckm.CKM_EDDSA,
            Ckk.CKK_DSA, Ckm.CKM_DSA,
            Ckk.CKK_ML_DSA, Ckm.CKM_ML_DSA,
            Ckk.CKK_ML_KEM, Ckm.CKM_ML_KEM,
            Ckk.CKK_FERROHSM_COMP_KEM, Ckm.CKM_FERROHSM_COMP_KEM);

    private Pairwise() {}

    static boolean holds(MechanismTable table, long keyType, NewKeyPair pair) {
        try (HsmObject publicKey = copy(Cko.CKO_PUBLIC_KEY, keyType, pair.publicKey());
                HsmObject privateKey = copy(Cko.CKO_PRIVATE_KEY, keyType, pair.privateKey())) {
            Long type = MECHANISMS.get(keyType);
            if (type == null || MontgomeryCurve.of(publicKey).isPresent()) {
                return followsFrom(publicKey, privateKey);
            }
            Trial trial = new Trial(table.require(type), NoParameters.INSTANCE);
            if (trial.mechanism().encapsulator() != null) {
                return trial.sharesSecret(publicKey, privateKey);
            }
            byte[] data = "a pairwise consistency test.....".getBytes(StandardCharsets.US_ASCII);
            return trial.verifies(publicKey, data, trial.sign(privateKey, data));
        }
    }

    private static HsmObject copy(long objectClass, long keyType, NewKey key) {
        return Trial.key(objectClass, keyType, key.attributes(), key.secrets().copy());
    }

    /** For keys that cannot sign, and for SLH-DSA, whose signatures take seconds: its private key ends with the public one. */
    private static boolean followsFrom(HsmObject publicKey, HsmObject privateKey) {
        AttributeSet open = publicKey.attributes();
        SecretBytes secret = privateKey.secret(Cka.CKA_VALUE);
        Optional<MontgomeryCurve> montgomery = MontgomeryCurve.of(publicKey);
        if (montgomery.isPresent()) {
            MontgomeryCurve curve = montgomery.get();
            return Arrays.equals(curve.ecPoint(curve.publicKey(secret)), open.bytes(Cka.CKA_EC_POINT));
        }
        byte[] value = open.bytes(Cka.CKA_VALUE);
        if (publicKey.keyType() == Ckk.CKK_SLH_DSA) {
            return secret.use(bytes -> Arrays.equals(bytes, bytes.length / 2, bytes.length, value, 0, value.length));
        }
        return BigIntegers.of(open.bytes(Cka.CKA_BASE))
                .modPow(BigIntegers.of(secret), BigIntegers.of(open.bytes(Cka.CKA_PRIME)))
                .equals(BigIntegers.of(value));
    }
}
