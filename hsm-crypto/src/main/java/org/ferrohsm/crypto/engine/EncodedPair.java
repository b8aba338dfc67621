// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.engine;

/** A key pair in the encodings of its standard. The receiver wipes the private key. */
public record EncodedPair(byte[] privateKey, byte[] publicKey) {}
