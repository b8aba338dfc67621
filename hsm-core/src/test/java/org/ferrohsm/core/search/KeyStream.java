// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.Arrays;
import java.util.Map;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.mechanism.parameter.CtrParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.mechanism.parameter.StreamCipherParameters;
import org.ferrohsm.core.search.Fact.Form;

/** The ciphers without a tag that open what an authenticated cipher has encrypted. */
final class KeyStream {
    /** The authenticated ciphers that wrap, and the keys that they take. */
    static final Map<Long, Long> CIPHERS = Map.of(
            Ckm.CKM_AES_GCM, Ckk.CKK_AES,
            Ckm.CKM_AES_CCM, Ckk.CKK_AES,
            Ckm.CKM_CHACHA20_POLY1305, Ckk.CKK_CHACHA20);

    private KeyStream() {}

    static boolean opens(Form form) {
        return CIPHERS.containsKey(form.opens.type());
    }

    /** A call that encrypts and decrypts with the same stream. */
    static MechanismCall of(Form form) {
        byte[] iv = nonce(form);
        if (form.isBy(Ckm.CKM_CHACHA20_POLY1305)) {
            // RFC 8439 section 2.8: block 0 makes the key of the tag.
            return new MechanismCall(Ckm.CKM_CHACHA20, new StreamCipherParameters(new byte[] {1, 0, 0, 0}, iv));
        }
        return new MechanismCall(
                Ckm.CKM_AES_CTR, new CtrParameters(24, form.isBy(Ckm.CKM_AES_GCM) ? counterBlock(iv) : blockOfCcm(iv)));
    }

    static byte[] nonce(Form form) {
        return ((MessageParameters) form.opens.parameters()).nonce();
    }

    /** The counter block with which GCM encrypts first (NIST SP 800-38D section 7.1). */
    static byte[] counterBlock(byte[] iv) {
        byte[] block = Arrays.copyOf(iv, 16);
        block[15] = 2;
        return block;
    }

    /** NIST SP 800-38C appendix A.3, for a nonce of 12 bytes. */
    private static byte[] blockOfCcm(byte[] iv) {
        byte[] block = new byte[16];
        block[0] = 2;
        System.arraycopy(iv, 0, block, 1, iv.length);
        block[15] = 1;
        return block;
    }
}
