// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLDSAPublicKeyParameters;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.MlDsaEngine;
import org.ferrohsm.crypto.engine.MlDsaEngine.Parameters;
import org.ferrohsm.crypto.mechanism.Digester;
import org.ferrohsm.crypto.object.HsmObject;

/** Keys of CKK_ML_DSA: the parameter sets of FIPS 204 section 4 and the checks of imported keys. */
final class MlDsaKeys {
    /** The offset of the public key's hash in an expanded private key (FIPS 204 section 7.2), and its length. */
    private static final int HASH_AT = 64;

    private static final int HASH_LENGTH = 64;

    private static final byte[] SIGNATURE_ALGORITHMS = {0x60, (byte) 0x86, 0x48, 1, 0x65, 3, 4, 3};

    private static final List<Parameters> SETS = List.of(Parameters.values());

    /** A private key, whose value stays the object's, and the hash of its public key. */
    record Private(Parameters set, SecretBytes value, byte[] publicKeyHash) {}

    /** A public key and its hash. */
    record Public(Parameters set, byte[] value, byte[] publicKeyHash) {}

    private final Engines engines;
    private final PqcKeyCodec codec;

    MlDsaKeys(Engines engines) {
        this.engines = engines;
        this.codec = new PqcKeyCodec(
                Ckk.CKK_ML_DSA,
                List.of(
                        set(Ckp.CKP_ML_DSA_44, 17, () -> MLDSAParameters.ml_dsa_44),
                        set(Ckp.CKP_ML_DSA_65, 18, () -> MLDSAParameters.ml_dsa_65),
                        set(Ckp.CKP_ML_DSA_87, 19, () -> MLDSAParameters.ml_dsa_87)));
    }

    PqcKeyCodec codec() {
        return codec;
    }

    /** Bouncy Castle checks imported keys, so that every node accepts the same ones whatever its engine. */
    private PqcParameterSet set(long number, int oid, Supplier<MLDSAParameters> checker) {
        Parameters set = parameters(number);
        return new PqcParameterSet(
                number,
                SIGNATURE_ALGORITHMS,
                oid,
                set.publicLength,
                set.privateLength,
                MlDsaEngine.SEED_LENGTH,
                seed -> engines.mlDsa().generate(set, seed),
                expanded -> publicOf(set, checker.get(), expanded),
                value -> new MLDSAPublicKeyParameters(checker.get(), value));
    }

    private static byte[] publicOf(Parameters set, MLDSAParameters parameters, byte[] expanded) {
        MLDSAPrivateKeyParameters key = new MLDSAPrivateKeyParameters(parameters, expanded);
        byte[] value = key.getPublicKey();
        key.destroy();
        if (!Arrays.equals(hashOf(value), hashIn(expanded))) {
            throw new IllegalArgumentException("the public key hash in the private key does not match");
        }
        MlDsaEquation.check(set, expanded, value);
        return value;
    }

    private static byte[] hashIn(byte[] expanded) {
        return Arrays.copyOfRange(expanded, HASH_AT, HASH_AT + HASH_LENGTH);
    }

    private static byte[] hashOf(byte[] publicValue) {
        Digester digester = new ShakeDigester(256, HASH_LENGTH);
        digester.update(publicValue, 0, publicValue.length);
        return digester.digest();
    }

    private static Parameters parameters(long number) {
        return SETS.get((int) (number - Ckp.CKP_ML_DSA_44));
    }

    /** KEY_TYPE_INCONSISTENT unless {@code key} is such a private key. */
    Private privateKey(HsmObject key) {
        Checks.key(key, Cko.CKO_PRIVATE_KEY, Ckk.CKK_ML_DSA);
        SecretBytes value = key.secret(Cka.CKA_VALUE);
        return new Private(parameters(codec.of(key).number()), value, value.use(MlDsaKeys::hashIn));
    }

    /** KEY_TYPE_INCONSISTENT unless {@code key} is such a public key. */
    Public publicKey(HsmObject key) {
        Checks.key(key, Cko.CKO_PUBLIC_KEY, Ckk.CKK_ML_DSA);
        return key.prepared(Public.class, k -> {
            Parameters set = parameters(codec.of(k).number());
            byte[] value = k.attributes().bytes(Cka.CKA_VALUE);
            if (value.length != set.publicLength) {
                throw Fault.PUBLIC_KEY_INVALID.because("the public key is not valid for this parameter set");
            }
            return new Public(set, value, hashOf(value));
        });
    }
}
