// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.log;

import java.security.SecureRandom;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Envelope;

/** The key that seals a log's entries in the store. Its holders can use it, but not read it. */
public final class LogKey {
    private final SecretBytes key;

    /** {@code key} is derived from the root key for this use alone. It stays the caller's, and must outlive the log. */
    public LogKey(SecretBytes key) {
        this.key = key;
    }

    byte[] seal(byte[] associated, byte[] plain, SecureRandom random) {
        return Envelope.seal(key, associated, plain, random);
    }

    /** Fails with DEVICE_ERROR, and names {@code what}, if it is not as it was sealed. */
    byte[] open(byte[] associated, byte[] sealed, String what) {
        return Envelope.open(key, associated, sealed, what);
    }
}
