// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Verifies ML-DSA from mu (FIPS 204, algorithm 8). node:crypto needs the whole message in memory, and takes no mu.
// Everything here is public, so nothing has to take constant time. Products stay below 2^53.
import { Buffer } from "node:buffer";
import { createHash } from "node:crypto";

const Q = 8380417, N = 256;
// By the length of the public key. `seed` is that of the challenge's, and `zBits` the width of a coefficient of z.
const SETS: Record<number, Record<"k" | "l" | "tau" | "beta" | "omega" | "seed" | "zBits" | "gamma2", number> | undefined> = {
  1312: { k: 4, l: 4, tau: 39, beta: 78, omega: 80, seed: 32, zBits: 18, gamma2: (Q - 1) / 88 },
  1952: { k: 6, l: 5, tau: 49, beta: 196, omega: 55, seed: 48, zBits: 20, gamma2: (Q - 1) / 32 },
  2592: { k: 8, l: 7, tau: 60, beta: 120, omega: 75, seed: 64, zBits: 20, gamma2: (Q - 1) / 32 },
};

type Polynomial = number[];

const mod = (number: number, modulus = Q): number => ((number % modulus) + modulus) % modulus;
const times = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i));
const shake = (name: string, outputLength: number, ...parts: Buffer[]): Buffer => createHash(name, { outputLength }).update(Buffer.concat(parts)).digest();

// The powers of the root of unity 1753, in the order of their exponents' reversed bits.
const ZETAS = times(N, () => 1);
for (let i = 1, power = 1753; i < N; i++, power = mod(power * 1753)) {
  ZETAS[times(8, (bit) => ((i >> bit) & 1) << (7 - bit)).reduce((sum, bit) => sum + bit)] = power;
}

function transform(coefficients: Polynomial): Polynomial {
  const w = [...coefficients];
  for (let length = N / 2, m = 1; length; length >>= 1) {
    for (let start = 0; start < N; start += 2 * length, m++) {
      for (let j = start; j < start + length; j++) {
        const t = ZETAS[m]! * w[j + length]!;
        [w[j], w[j + length]] = [mod(w[j]! + t), mod(w[j]! - t)];
      }
    }
  }
  return w;
}

function transformBack(values: Polynomial): Polynomial {
  const w = [...values];
  for (let length = 1, m = N - 1; length < N; length <<= 1) {
    for (let start = 0; start < N; start += 2 * length, m--) {
      for (let j = start; j < start + length; j++) {
        [w[j], w[j + length]] = [mod(w[j]! + w[j + length]!), mod(ZETAS[m]! * (w[j + length]! - w[j]!))];
      }
    }
  }
  return w.map((each) => mod(each * 8347681)); // The inverse of 256.
}

/** The polynomial with this index among those that are packed in `bytes`. */
function unpack(bytes: Buffer, index: number, bits: number): Polynomial {
  return times(N, (i) => {
    const at = (index * N + i) * bits;
    return (bytes.readUIntLE(at >> 3, ((at & 7) + bits + 7) >> 3) >>> (at & 7)) & ((1 << bits) - 1);
  });
}

function pack(numbers: number[], bits: number): Buffer {
  const bytes = Buffer.alloc(numbers.length * bits / 8);
  for (let at = 0; at < numbers.length * bits; at++) bytes[at >> 3]! |= ((numbers[Math.floor(at / bits)]! >> (at % bits)) & 1) << (at & 7);
  return bytes;
}

/** One entry of the matrix A. The stream is longer than the 894 bytes that appendix C allows as a limit. */
function matrixEntry(rho: Buffer, row: number, column: number): Polynomial {
  const stream = shake("shake128", 3 * 336, rho, Buffer.of(column, row));
  return times(336, (i) => stream.readUIntLE(3 * i, 3) & 0x7fffff).filter((each) => each < Q).slice(0, N);
}

function challenge(seed: Buffer, tau: number): Polynomial {
  const stream = shake("shake256", 1024, seed), c = times(N, () => 0);
  for (let i = 0, at = 8; i < tau; at++) {
    const j = stream.readUInt8(at), last = N - tau + i;
    if (j > last) continue;
    c[last] = c[j]!;
    c[j] = 1 - 2 * ((stream[i >> 3]! >> (i & 7)) & 1);
    i++;
  }
  return c;
}

/** The positions that have a hint, for each row; undefined unless they are encoded in the one way that is allowed. */
function readHints(bytes: Buffer, omega: number): Buffer[] | undefined {
  const rows = [];
  let start = 0;
  for (const end of bytes.subarray(omega)) {
    const row = bytes.subarray(start, end);
    if (end < start || end > omega || row.some((position, i) => i > 0 && position <= row[i - 1]!)) return undefined;
    rows.push(row);
    start = end;
  }
  return bytes.subarray(start, omega).some(Boolean) ? undefined : rows;
}

function highBits(r: number, hasHint: boolean, gamma2: number): number {
  const low = gamma2 - mod(gamma2 - r, 2 * gamma2);
  return mod((r - low) / (2 * gamma2) + (!hasHint ? 0 : low > 0 ? 1 : -1), (Q - 1) / (2 * gamma2));
}

/** Whether this is a signature of the message whose mu is given. `publicKey` has no header. */
export function verifyMu(publicKey: Buffer, mu: Buffer, signature: Buffer): boolean {
  const set = SETS[publicKey.length];
  if (!set) return false;
  const { k, l, tau, beta, omega, seed, zBits, gamma2 } = set, gamma1 = 1 << (zBits - 1), hintsAt = seed + l * zBits * N / 8;
  if (signature.length !== hintsAt + omega + k) return false;
  const hints = readHints(signature.subarray(hintsAt), omega);
  const z = times(l, (i) => unpack(signature.subarray(seed), i, zBits).map((each) => gamma1 - each));
  if (!hints || z.flat().some((each) => Math.abs(each) >= gamma1 - beta)) return false;
  const claimed = signature.subarray(0, seed), c = transform(challenge(claimed, tau)), zs = z.map(transform);
  const w1 = hints.flatMap((positions, row) => {
    const a = times(l, (column) => matrixEntry(publicKey.subarray(0, 32), row, column));
    const t = transform(unpack(publicKey.subarray(32), row, 10).map((each) => each << 13));
    const w = times(N, (i) => mod(zs.reduce((sum, each, column) => sum + a[column]![i]! * each[i]!, -c[i]! * t[i]!)));
    return transformBack(w).map((each, i) => highBits(each, positions.includes(i), gamma2));
  });
  return shake("shake256", seed, mu, pack(w1, k === 4 ? 6 : 4)).equals(claimed);
}
