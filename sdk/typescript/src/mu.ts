// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import { Buffer } from "node:buffer";
import { createHash, type Hash } from "node:crypto";

/** The bytes of an ML-DSA key's SubjectPublicKeyInfo before the key itself. */
const HEADER = 22;

/** The ML-DSA public key in a SubjectPublicKeyInfo, which can be PEM. */
export function rawKey(info: Buffer | string): Buffer {
  return (typeof info === "string" ? Buffer.from(info.replace(/-----[^-]+-----/g, ""), "base64") : info).subarray(HEADER);
}

/** Begins the hash that pure ML-DSA signs for a message without a context (FIPS 204, section 6.2). */
export function startMu(publicKey: Buffer): Hash {
  const shake = (): Hash => createHash("shake256", { outputLength: 64 });
  return shake().update(shake().update(publicKey).digest()).update(Buffer.alloc(2));
}
