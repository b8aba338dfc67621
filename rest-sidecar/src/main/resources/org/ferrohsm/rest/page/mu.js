// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The hash that ML-DSA signs for a file (FIPS 204, section 6.2). It is SHAKE256 (FIPS 202), which browsers do not offer.
// The command has the same in ExternalMu.java. Nothing that is hashed here is secret.

const RATE = 136;
const PART = 1 << 20;

/** The state has each lane as two words, the low one first. These say where a lane moves in a round, and how far it turns. */
const [PLACES, TURNS] = [new Uint8Array(25), new Uint8Array(25)];
for (let t = 0, x = 1, y = 0; t < 24; t++) {
  const lane = x + 5 * y;
  [x, y] = [y, (2 * x + 3 * y) % 5];
  PLACES[lane] = x + 5 * y;
  TURNS[lane] = (t + 1) * (t + 2) / 2 % 64;
}

const ROUND_CONSTANTS = new Int32Array(48);
for (let t = 0, register = 1; t < 7 * 24; t++) {
  const bit = (1 << t % 7) - 1;
  ROUND_CONSTANTS[2 * Math.floor(t / 7) + (bit >> 5)] |= (register & 1) << bit;
  register = (register << 1 ^ (register >> 7) * 0x71) & 0xff;
}

const [columns, moved] = [new Int32Array(14), new Int32Array(50)];

/** @param {Int32Array} state */
function permute(state) {
  for (let round = 0; round < 48; round += 2) {
    // The last column is repeated before the first, and the first after the last.
    for (let i = 0; i < 10; i++) columns[i + 2] = state[i] ^ state[i + 10] ^ state[i + 20] ^ state[i + 30] ^ state[i + 40];
    for (let i = 0; i < 2; i++) {
      columns[i] = columns[i + 10];
      columns[i + 12] = columns[i + 2];
    }
    for (let x = 0; x < 10; x += 2) {
      const mixLow = columns[x] ^ (columns[x + 4] << 1 | columns[x + 5] >>> 31);
      const mixHigh = columns[x + 1] ^ (columns[x + 5] << 1 | columns[x + 4] >>> 31);
      for (let i = x; i < 50; i += 10) {
        const low = state[i] ^ mixLow;
        const high = state[i + 1] ^ mixHigh;
        const turn = TURNS[i >> 1];
        // A shift takes its count modulo 32, and a turn by 32 swaps the words.
        const to = 2 * PLACES[i >> 1] + (turn >> 5);
        moved[to] = low << turn | high >>> 1 >>> ~turn;
        moved[to ^ 1] = high << turn | low >>> 1 >>> ~turn;
      }
    }
    for (let row = 0; row < 50; row += 10) {
      for (let i = row; i < row + 2; i++) {
        state[i] = moved[i] ^ ~moved[i + 2] & moved[i + 4];
        state[i + 2] = moved[i + 2] ^ ~moved[i + 4] & moved[i + 6];
        state[i + 4] = moved[i + 4] ^ ~moved[i + 6] & moved[i + 8];
        state[i + 6] = moved[i + 6] ^ ~moved[i + 8] & moved[i];
        state[i + 8] = moved[i + 8] ^ ~moved[i] & moved[i + 2];
      }
    }
    state[0] ^= ROUND_CONSTANTS[round];
    state[1] ^= ROUND_CONSTANTS[round + 1];
  }
}

/**
 * Reads the file in parts, so it can have any size.
 * @param {Uint8Array} keyHash the public key's hash, which FIPS 204 calls tr
 * @param {Blob} file
 */
export async function muOf(keyHash, file) {
  // The two zeros stand for the pure form, and the length of the context.
  const message = new Blob([Uint8Array.of(...keyHash, 0, 0), file]);
  const padding = new Uint8Array(RATE - message.size % RATE);
  padding[0] = 0x1f;
  padding[padding.length - 1] |= 0x80;
  const padded = new Blob([message, padding]);
  const state = new Int32Array(50);
  for (let start = 0, step = PART - PART % RATE; start < padded.size; start += step) {
    const part = new DataView(await padded.slice(start, start + step).arrayBuffer());
    for (let at = 0; at < part.byteLength; at += RATE) {
      for (let i = 0; i < RATE / 4; i++) state[i] ^= part.getInt32(at + 4 * i, true);
      permute(state);
    }
  }
  return Uint8Array.from({ length: 64 }, (_, i) => state[i >> 2] >>> 8 * (i & 3));
}
