// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.nio.charset.StandardCharsets;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.crypto.object.VersionId;

/**
 * A finding about a key that was made under fewer rules than apply now. It does less than its attributes permit, or is less
 * protected than they say.
 *
 * @param key its attributes
 * @param kind what its owner should know
 */
public record KeyConcern(AttributeSet key, Kind kind) {
    /** What is wrong, with its remedy. */
    public String sentence() {
        return "the key " + KeyWording.quoted(VersionId.family(key)) + " " + kind.detail() + ": "
                + kind.advice(" --unique-id " + new String(key.bytes(Cka.CKA_UNIQUE_ID), StandardCharsets.UTF_8));
    }

    /** What the owner of a key should know. */
    public enum Kind {
        /** It derives and works: one of the two goes on. */
        TWO_PURPOSES,
        /** It keeps what it derives inside, and does nothing else any more. */
        DERIVES_ALONE,
        /** It may be the copy of a wrapping key: it makes some MACs, and does not leave. */
        MACS_ALONE,
        /** It came in wrapped to unwrap others: whoever kept its wrapped form can read those. */
        KNOWN_FORM,
        /** It lets in keys that work, and no others as long as it has no CKA_UNWRAP_TEMPLATE. */
        LETS_IN_WORK,
        /** It can be used without a login, which a copy of it needs. */
        NEEDS_NO_LOGIN,
        /** The SO trusts it, and its private half could read what it wraps. */
        READ_BY_PRIVATE_HALF;

        /** What follows the key in a sentence. */
        public String detail() {
            return switch (this) {
                case TWO_PURPOSES ->
                    "derives keys and also encrypts or signs: it can only continue with the one it does"
                            + " first. It can always decrypt with ECB, CBC, GCM and CCM";
                case DERIVES_ALONE -> "derives keys that stay inside, so it can no longer encrypt or sign";
                case MACS_ALONE ->
                    "may be a copy of a wrapping key: it can only sign with CKM_AES_CMAC and"
                            + " CKM_AES_XCBC_MAC, and cannot be wrapped";
                case KNOWN_FORM ->
                    "unwraps other keys and was unwrapped itself: anyone who kept its wrapped form can read"
                            + " those keys";
                case LETS_IN_WORK -> "unwraps keys that encrypt or sign, but no longer those that derive or unwrap";
                case NEEDS_NO_LOGIN -> "can be used without a PIN, although other copies of it need one";
                case READ_BY_PRIVATE_HALF ->
                    "is trusted, but anyone who can use its private key can read the keys that it wraps";
            };
        }

        /** {@code choice} has the options that select the key in a command. */
        public String advice(String choice) {
            return switch (this) {
                case TWO_PURPOSES, DERIVES_ALONE -> "create another key for the other use";
                case MACS_ALONE ->
                    "create another key if you need one that can be wrapped or sign with other mechanisms";
                case KNOWN_FORM ->
                    "create a new pair with --usage unwrap --unwrap-template CKA_UNWRAP=true, and have this"
                            + " key and the keys it unwrapped sent again";
                case LETS_IN_WORK ->
                    "if deriving keys are wrapped with it: unwrap all other keys first, then run ferrohsm"
                            + " key template" + choice + " --unwrap-template CKA_DERIVE=true";
                case NEEDS_NO_LOGIN -> "if nobody needs this copy: ferrohsm key destroy" + choice;
                case READ_BY_PRIVATE_HALF ->
                    "wrap with a pair whose private key only unwraps, and withdraw the trust from this one:"
                            + " ferrohsm key trust --withdraw" + choice;
            };
        }
    }
}
