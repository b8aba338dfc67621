// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import org.ferrohsm.core.secret.SecretBytes;

/**
 * The key outside the store that everything in the store hangs on.
 *
 * @param bytes 32 bytes
 * @param origin where it came from, for messages
 */
public record SealKey(SecretBytes bytes, String origin) implements AutoCloseable {
    /** Length in bytes. */
    public static final int LENGTH = 32;

    /** Wipes the key. */
    @Override
    public void close() {
        bytes.close();
    }
}
