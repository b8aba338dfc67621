// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.HkdfParameters;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.Flow;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.object.HsmObject;

/** HKDF (RFC 5869, PKCS#11 3.2 section 6.62). */
final class HkdfFamily implements MechanismFamily {
    private static final int MAX_BLOCKS = 255;

    private final Engines engines;

    HkdfFamily(Engines engines) {
        this.engines = engines;
    }

    @Override
    public List<Mechanism> mechanisms() {
        return List.of(
                new SecretKeyMaker(engines)
                        .row(Ckm.CKM_HKDF_KEY_GEN, SecretKeyType.HKDF)
                        .build(),
                row(Ckm.CKM_HKDF_DERIVE).derives(this::derive).build(),
                row(Ckm.CKM_HKDF_DATA).derivesData(this::derive).build());
    }

    private static Mechanism.Builder row(long type) {
        SecretKeyType keys = SecretKeyType.HKDF;
        return Mechanism.row(type, keys.number())
                .alsoTakes(Ckk.CKK_GENERIC_SECRET)
                .keySizes(keys.min(), keys.max())
                .parameters(HkdfParameters.class)
                .flow(Flow.ONE_WAY)
                .gives(Gives.PSEUDO_RANDOM);
    }

    @Override
    public List<KeyCodec> codecs() {
        return List.of();
    }

    private NewKey derive(HsmObject base, Template template, long keyType, MechanismParameters parameters) {
        HkdfParameters hkdf = Checks.parameters(HkdfParameters.class, parameters);
        SecretBytes value = Checks.secretValue(base);
        if (!hkdf.extract() && !hkdf.expand()) {
            throw Fault.MECHANISM_PARAM_INVALID.because("set bExtract, bExpand or both");
        }
        Prf prf = Prf.of(DigestAlgorithm.ofPrf(hkdf.hash()).hmac(), engines);
        if (!hkdf.extract()) {
            return DerivedKey.cut(template, keyType, expanded(prf, value, hkdf.info(), template, keyType));
        }
        byte[] extracted = extracted(prf, value, hkdf);
        if (!hkdf.expand()) {
            return DerivedKey.cut(template, keyType, extracted);
        }
        try (SecretBytes pseudorandom = SecretBytes.adopt(extracted)) {
            return DerivedKey.cut(template, keyType, expanded(prf, pseudorandom, hkdf.info(), template, keyType));
        }
    }

    private byte[] extracted(Prf prf, SecretBytes value, HkdfParameters hkdf) {
        try (SecretBytes salt = salt(prf, hkdf)) {
            MacFunction function = prf.under(salt);
            return value.use(bytes -> Prf.run(function, bytes));
        }
    }

    private static SecretBytes salt(Prf prf, HkdfParameters hkdf) {
        if (hkdf.saltType() == Ckf.CKF_HKDF_SALT_NULL) {
            return SecretBytes.adopt(new byte[prf.length()]);
        }
        if (hkdf.saltType() == Ckf.CKF_HKDF_SALT_DATA) {
            return SecretBytes.copyOf(hkdf.salt());
        }
        HsmObject key = (HsmObject) hkdf.saltKey();
        if (hkdf.saltType() != Ckf.CKF_HKDF_SALT_KEY || key == null) {
            throw Fault.MECHANISM_PARAM_INVALID.because(
                    "the salt of type " + hkdf.saltType() + " is missing or not supported");
        }
        return Checks.secretValue(key).copy();
    }

    private static byte[] expanded(Prf prf, SecretBytes key, byte[] info, Template template, long keyType) {
        int length = DerivedKey.length(template, keyType, prf.length());
        if (length > MAX_BLOCKS * prf.length()) {
            throw Fault.KEY_SIZE_RANGE.because("the requested key is longer than the expansion can produce");
        }
        MacFunction function = prf.under(key);
        byte[] output = new byte[length];
        byte[] block = new byte[0];
        for (int at = 0, counter = 1; at < length; at += prf.length(), counter++) {
            block = Prf.run(function, block, info, new byte[] {(byte) counter});
            System.arraycopy(block, 0, output, at, Math.min(block.length, length - at));
        }
        Arrays.fill(block, (byte) 0);
        return output;
    }
}
