// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.List;
import org.bouncycastle.crypto.macs.KMAC;
import org.bouncycastle.crypto.params.KeyParameter;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.KmacParameters;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;
import org.ferrohsm.crypto.object.HsmObject;

/** KMAC (NIST SP 800-185 section 4); without parameters as CMS has it (RFC 8702 section 3.4). */
final class KmacFamily implements MechanismFamily {
    private static final int MIN_LENGTH = 8;
    private static final int MAX_LENGTH = 4096;

    @Override
    public List<Mechanism> mechanisms() {
        return List.of(row(Ckm.CKM_FERROHSM_KMAC128, 128), row(Ckm.CKM_FERROHSM_KMAC256, 256));
    }

    @Override
    public List<KeyCodec> codecs() {
        return List.of();
    }

    private static Mechanism row(long type, int strength) {
        SecretKeyType keys = SecretKeyType.GENERIC;
        return Mechanism.row(type, Ckk.CKK_GENERIC_SECRET)
                .keySizes(keys.min(), keys.max())
                .optionalParameters(KmacParameters.class)
                .signs((key, parameters) -> open(strength, key, parameters))
                .verifies((key, parameters) -> open(strength, key, parameters))
                .gives(Gives.ITSELF)
                .build();
    }

    private static MacOperation open(int strength, HsmObject key, MechanismParameters given) {
        KmacParameters parameters =
                given instanceof KmacParameters kmac ? kmac : new KmacParameters(0, strength / 4, new byte[0]);
        if (parameters.length() < MIN_LENGTH || parameters.length() > MAX_LENGTH) {
            throw Fault.MECHANISM_PARAM_INVALID.because("invalid MAC length: " + parameters.length() + " bytes");
        }
        int length = (int) parameters.length();
        Checks.key(key, Cko.CKO_SECRET_KEY, Ckk.CKK_GENERIC_SECRET);
        SecretBytes secret = key.secret(Cka.CKA_VALUE);
        return new MacOperation(
                new EnginePool<>(() -> new Function(new KMAC(strength, parameters.customization()), secret, length)),
                length);
    }

    /** The output length is an input to KMAC, so a shorter MAC is not a truncated one. */
    private record Function(KMAC mac, int length) implements MacFunction {
        Function(KMAC mac, SecretBytes key, int length) {
            this(mac, length);
            key.use(bytes -> {
                mac.init(new KeyParameter(bytes));
                return bytes.length;
            });
        }

        @Override
        public void update(byte[] data, int offset, int count) {
            mac.update(data, offset, count);
        }

        @Override
        public byte[] finish() {
            byte[] whole = new byte[length];
            mac.doFinal(whole, 0, length);
            return whole;
        }
    }
}
