// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Whether a file's signature would be one of something else too. The command has the same in FileEnds.java.

const [INTEGER, UTC_TIME, GENERALIZED_TIME, SEQUENCE, FIRST_OPTION] = [0x02, 0x17, 0x18, 0x30, 0xa0];
const START = 1 << 16;
const END = 10;
/** The types of the signatures on keys (RFC 9580, section 5.2.1). */
const ON_KEYS = [0x10, 0x11, 0x12, 0x13, 0x18, 0x19, 0x1f, 0x20, 0x28, 0x30];
const X509 = 'The file is an unsigned certificate or revocation list, which its signature would issue.';

/** @typedef {{ start: Uint8Array, end: Uint8Array, length: number }} Ends all that matters of a file here */

/**
 * @param {Blob} file
 * @returns {Promise<Ends>}
 */
export const endsOf = async file => ({
  start: new Uint8Array(await file.slice(0, START).arrayBuffer()), end: new Uint8Array(await file.slice(-END).arrayBuffer()), length: file.size,
});

/** @param {Uint8Array} bytes */
const number = bytes => bytes.reduce((sum, byte) => sum * 256 + byte, 0);

/**
 * The ASN.1 element at a position. It has no end in the forms that only BER has.
 * @param {Uint8Array} bytes
 * @param {number} start
 */
function element(bytes, start) {
  if (start > bytes.length - 2) return undefined;
  const [tag, first, content] = [bytes[start], bytes[start + 1], start + 2];
  if ((tag & 0x1f) === 0x1f) {
    let at = start + 1;
    while (at < bytes.length - 1 && bytes[at] === 0x80) at++;
    return { tag: bytes[at] < 0x1f ? tag - 0x1f + bytes[at] : tag, content: at + 1, end: Infinity };
  }
  if (first <= 0x80) return { tag, content, end: first === 0x80 ? Infinity : content + first };
  const after = content + first - 0x80;
  return after > bytes.length ? undefined : { tag, content: after, end: after + Math.min(2 ** 48, number(bytes.subarray(content, after))) };
}

/**
 * Whether a verifier could take it for a certificate or a revocation list, once it is signed.
 * @param {Ends} file
 */
export function isX509({ start, length }) {
  const whole = element(start, 0);
  if (whole?.tag !== SEQUENCE || whole.end < length) return false;
  if (start[0] !== SEQUENCE) return true;
  let [sequences, at] = [0, whole.content];
  for (let seen = 0; seen < 5; seen++) {
    const field = at < whole.end ? element(start, at) : undefined;
    if (!field) return false;
    if (sequences === 2) return [SEQUENCE, UTC_TIME, GENERALIZED_TIME].includes(field.tag);
    if (field.tag === SEQUENCE) sequences++;
    else if (sequences > 0 || ![FIRST_OPTION, INTEGER].includes(field.tag)) return false;
    if (field.end === Infinity || (length > START && field.end > START - 256)) return true;
    at = field.end;
  }
  return false;
}

/**
 * The end of what OpenPGP hashes (RFC 9580, section 5.2.4), or of a signature of version 3 on a key.
 * @param {Ends} file
 */
function hasTrailer({ start, end, length }) {
  const endsWith = (/** @type {number[]} */ versions, /** @type {number} */ width) =>
    versions.includes(end[end.length - width - 2]) && end[end.length - width - 1] === 0xff && number(end.subarray(-width)) <= length;
  return endsWith([4, 5, 6], 4) || endsWith([5], 8) || (length > END && start[0] === 0x99 && start[3] === 4 && ON_KEYS.includes(end[END - 5]));
}

/**
 * In OpenPGP, EdDSA's message is a digest. Nobody can find a long one that is text.
 * @param {Ends} file
 */
const isLikeDigest = ({ start, length }) => [20, 28, 32].includes(length)
  || ([48, 64].includes(length) && start.some(byte => byte < 9 || (byte > 13 && byte < 32) || byte > 126));

/**
 * @param {Ends} file
 * @param {string} mechanism
 */
function passesForOpenPgp(file, mechanism) {
  if (hasTrailer(file)) return 'The file ends with an OpenPGP trailer, so its signature would be an OpenPGP signature of something else.';
  return mechanism === 'CKM_EDDSA' && isLikeDigest(file)
    ? 'The file has the length of a digest, so its Ed25519 signature could be an OpenPGP signature of something else.' : '';
}

/**
 * Why one bare signature must not be taken for that of the file; empty if it can.
 * @param {Ends} file
 * @param {string} name
 * @param {string} mechanism
 */
export const objection = (file, name, mechanism) =>
  isX509(file) && !name.endsWith('.unsigned') ? `${X509} If you mean that, end its name with .unsigned.` : passesForOpenPgp(file, mechanism);

/**
 * The same for a file of a set.
 * @param {Ends} file
 * @param {{ format?: string, mechanism: string }} list
 */
export function objectionInSet(file, { format, mechanism }) {
  if (isX509(file)) return X509;
  return format?.startsWith('openpgp') ? '' : passesForOpenPgp(file, mechanism);
}
