// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.ferrohsm.rest.http.Exchange;

/** Bodies of the type application/octet-stream. Those that cannot be hashed as they arrive can have {@code limit} bytes. */
public record Uploads(int limit) {
    static final String TYPE = "application/octet-stream";
    private static final int MAX_HASHED = 64 << 20;
    /** Lets the ciphertext of the largest plaintext in. */
    private static final int CIPHERTEXT_OVERHEAD = 64;

    static byte[] digest(Exchange call, String hash) {
        try {
            MessageDigest digest = MessageDigest.getInstance(hash);
            call.upload(MAX_HASHED, digest::update);
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has " + hash, e);
        }
    }

    byte[] data(Exchange call) {
        byte[] data = call.upload(limit);
        call.wipeAfterRoute(data);
        return data;
    }

    byte[] ciphertext(Exchange call) {
        return call.upload(limit + CIPHERTEXT_OVERHEAD);
    }
}
