// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import java.util.Arrays;
import java.util.Map;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * What a sensitive key is wrapped in can be opened in one way. What CKM_RSA_AES_KEY_WRAP makes begins with an AES key under
 * OAEP: whoever unwraps that part by itself decrypts the rest.
 */
final class OpeningRules {
    /** RFC 3394 section 2.2.3.1 and RFC 5649 section 3. With the one in place of the other a key would come back cut. */
    private static final byte[] WHOLE = {
        (byte) 0xa6, (byte) 0xa6, (byte) 0xa6, (byte) 0xa6, (byte) 0xa6, (byte) 0xa6, (byte) 0xa6, (byte) 0xa6
    };

    private static final byte[] PADDED = {(byte) 0xa6, 0x59, 0x59, (byte) 0xa6};

    private static final Map<Long, byte[]> IVS = Map.of(
            Ckm.CKM_AES_KEY_WRAP, WHOLE,
            Ckm.CKM_AES_KEY_WRAP_PKCS7, WHOLE,
            Ckm.CKM_AES_KEY_WRAP_KWP, PADDED,
            Ckm.CKM_AES_KEY_WRAP_PAD, PADDED);

    private OpeningRules() {}

    /** KEY_NOT_WRAPPABLE or MECHANISM_PARAM_INVALID if there would be a second way. */
    static void wrap(ProfileRules rules, MechanismCall call, HsmObject wrappingKey, HsmObject key) {
        if (!rules.has(Rule.ONE_WAY_IN) || !key.attributes().flag(Cka.CKA_SENSITIVE)) {
            return;
        }
        byte[] usual = IVS.get(call.type());
        if (usual != null && call.parameters() instanceof RawParameters iv && !Arrays.equals(usual, iv.bytes())) {
            throw Fault.MECHANISM_PARAM_INVALID.because(
                    "a sensitive key must be wrapped with the default IV: leave out the parameter");
        }
        if (call.type() == Ckm.CKM_RSA_PKCS_OAEP && rules.firstUses().hasPrivateHalf(wrappingKey)) {
            // It must stay able to unwrap this.
            rules.firstUses().opener(wrappingKey, call.type());
        }
        if (call.type() == Ckm.CKM_RSA_AES_KEY_WRAP
                && rules.firstUses().opener(wrappingKey, call.type()) != call.type()) {
            throw Fault.KEY_NOT_WRAPPABLE.because(
                    "this key pair is already used with CKM_RSA_PKCS_OAEP, which could recover the temporary"
                            + " AES key: use another key pair for CKM_RSA_AES_KEY_WRAP");
        }
    }

    static boolean opensPart(ProfileRules rules, HsmObject key, long mechanism, long usage) {
        return rules.has(Rule.ONE_WAY_IN)
                && usage == Cka.CKA_UNWRAP
                && mechanism == Ckm.CKM_RSA_PKCS_OAEP
                && key.objectClass() == Cko.CKO_PRIVATE_KEY
                && rules.firstUses().opener(key, mechanism) != mechanism;
    }

    /** MECHANISM_INVALID if a private key would open a part of what has been wrapped for it. */
    static void use(ProfileRules rules, HsmObject key, long mechanism, long usage) {
        if (opensPart(rules, key, mechanism, usage)) {
            throw Fault.MECHANISM_INVALID.because(
                    "this key pair is already used with CKM_RSA_AES_KEY_WRAP, whose temporary AES key OAEP"
                            + " could recover: use another key pair for CKM_RSA_PKCS_OAEP");
        }
    }
}
