// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.AeadParameters;
import org.ferrohsm.core.mechanism.parameter.MacLengthParameters;
import org.ferrohsm.crypto.mechanism.NewKey;

/** What would be guessed if it were shorter. */
final class LengthRules {
    private static final long LEAST_TAG_BITS = 96;

    /** A MAC that a caller shortens is guessed byte by byte; RFC 2104 section 5 and NIST SP 800-224 set the floor. */
    private static final long LEAST_MAC_BYTES = 8;

    /**
     * Shorter pieces of one secret could be guessed one after the other. The nonces of TLS 1.3 have this length (RFC 8446
     * section 7.3).
     */
    private static final int LEAST_DERIVED_BYTES = 12;

    private LengthRules() {}

    /** Tags and MACs: MECHANISM_PARAM_INVALID. */
    static void use(ProfileRules rules, MechanismCall call) {
        boolean shortTag = call.parameters() instanceof AeadParameters aead
                && Long.compareUnsigned(aead.tagBits(), LEAST_TAG_BITS) < 0;
        if (rules.has(Rule.LONG_TAGS) && shortTag) {
            throw Fault.MECHANISM_PARAM_INVALID.because("the tag must have at least " + LEAST_TAG_BITS + " bits");
        }
        boolean shortMac = call.parameters() instanceof MacLengthParameters mac
                && Long.compareUnsigned(mac.bytes(), LEAST_MAC_BYTES) < 0;
        if (rules.has(Rule.LONG_MACS) && shortMac) {
            throw Fault.MECHANISM_PARAM_INVALID.because("the MAC must have at least " + LEAST_MAC_BYTES + " bytes");
        }
    }

    /** See {@link ProfileRules#derived}. */
    static void derived(ProfileRules rules, NewKey key) {
        int length = key.secrets().length(Cka.CKA_VALUE).orElse(LEAST_DERIVED_BYTES);
        if (rules.has(Rule.NO_TRUNCATION) && length < LEAST_DERIVED_BYTES) {
            throw Fault.TEMPLATE_INCONSISTENT.because(
                    "a derived key must have at least " + LEAST_DERIVED_BYTES + " bytes, not " + length);
        }
    }
}
