// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;

/** An interface through which programs use keys. */
interface Door {
    /** What is signed or encrypted. It is as long as an AES key, so that it can also be the key of an encrypted file. */
    String MESSAGE = "an order for thirty-two teacups.";

    /** A signature, a ciphertext or a wrapped key that was acknowledged, and the key that made it. */
    record Receipt(Item key, byte[] message, byte[] result) {}

    static byte[] message() {
        return MESSAGE.getBytes(UTF_8);
    }

    String title();

    /** Signs, encrypts or wraps with whichever key the door has under the name; empty if it refuses. */
    Optional<byte[]> use(String name);

    /** Whether the door verifies, decrypts or unwraps a receipt of this version. */
    boolean opens(Item key, long number, Receipt receipt);
}
