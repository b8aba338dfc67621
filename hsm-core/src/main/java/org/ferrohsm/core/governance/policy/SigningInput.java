// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.ck.Ckm;

/**
 * What a caller passes to a PKCS#11 signing mechanism in order to sign a message: the message itself, or a hash of it.
 * Approvers need to know that to compare a request with their copy of a file.
 */
public enum SigningInput {
    /** The message itself. */
    MESSAGE("CKM_(SHA(3_)?[0-9]{3}_RSA_PKCS(_PSS)?|(EC)?DSA_SHA(3_)?[0-9]{3}|EDDSA|(ML|SLH)_DSA"
            + "|HASH_(ML|SLH)_DSA_SHA\\w+|\\w+_(HMAC|CMAC)(_GENERAL)?|AES_XCBC_MAC(_96)?|FERROHSM_KMAC[0-9]+)"),
    /** The digest of the message. */
    DIGEST("CKM_((EC)?DSA|RSA_PKCS_PSS|HASH_(ML|SLH)_DSA)"),
    /** The digest of the message in a DigestInfo (RFC 8017 section 9.2). */
    DIGEST_INFO("CKM_RSA_PKCS"),
    /** ML-DSA's mu: a hash of the message that also covers the public key. */
    MU("CKM_ML_DSA_EXTERNAL_MU"),
    /**
     * No input ties the signature to one message. For example, raw RSA signs any number, and with SHA-1 or MD5 another
     * message can have the same signature.
     */
    NONE(".*");

    private final Pattern mechanisms;

    SigningInput(String mechanisms) {
        this.mechanisms = Pattern.compile(mechanisms);
    }

    public static SigningInput of(long mechanism) {
        String name = Ckm.name(mechanism);
        return Stream.of(values())
                .filter(each -> each.mechanisms.matcher(name).matches())
                .findFirst()
                .orElseThrow();
    }
}
