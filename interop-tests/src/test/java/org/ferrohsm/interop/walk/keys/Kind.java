// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

/** The type of all keys in a round. */
enum Kind {
    /** Encrypts with AES-GCM. */
    AES("aes:256", "aes256-gcm96"),
    /** Signs with ECDSA, and can have a certificate. */
    EC("ec:P-256", "ecdsa-p256"),
    /** An AES key that wraps other keys. */
    KEK("aes:256", "");

    final String type;
    final String transitType;

    Kind(String type, String transitType) {
        this.type = type;
        this.transitType = transitType;
    }
}
