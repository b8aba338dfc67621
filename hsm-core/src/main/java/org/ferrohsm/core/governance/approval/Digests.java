// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.ferrohsm.crypto.primitive.HostJce;

/** SHA-256 with a domain separator, so that digests of different things cannot be confused. */
public final class Digests {
    /** The domain separator for the digest of a policy. */
    public static final String POLICY = "ferrohsm-policy-v1";

    private Digests() {}

    /** Returns the digest that identifies a policy document. */
    public static byte[] ofPolicy(byte[] text) {
        return of(POLICY, text);
    }

    /** Returns {@code SHA-256(purpose || 0x00 || bytes)}. */
    public static byte[] of(String purpose, byte[] bytes) {
        MessageDigest digest = begin(purpose);
        digest.update(bytes);
        return digest.digest();
    }

    /** Starts a digest with {@code purpose || 0x00}. The caller adds the data. */
    public static MessageDigest begin(String purpose) {
        MessageDigest digest = HostJce.sha256();
        digest.update(purpose.getBytes(StandardCharsets.US_ASCII));
        digest.update((byte) 0);
        return digest;
    }
}
