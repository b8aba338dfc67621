// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Whether a file or a checksum is what a request is about. The command has the same in FileMatch.java.

import { fromHex, sha256, toHex } from './api.js';
import { contentOf } from './checksums.js';
import { endsOf, isX509, objection } from './meaning.js';
import { muOf } from './mu.js';

/**
 * @import { Approval } from './request.js'
 * @typedef {{ matches: boolean, why?: string }} Match `why` is what an approver should know besides
 */

/**
 * What RSA signatures put before a digest (RFC 8017, section 9.2).
 * @type {Record<string, string>}
 */
const DIGEST_INFO = {
  'SHA-256': '3031300d060960864801650304020105000420',
  'SHA-384': '3041300d060960864801650304020205000430',
  'SHA-512': '3051300d060960864801650304020305000440',
};
/** The mechanisms that sign all of a message, and those that take its digest, as in SigningInput.java. */
const TAKES_MESSAGE = /^CKM_(SHA(3_)?\d{3}_RSA_PKCS(_PSS)?|(EC)?DSA_SHA(3_)?\d{3}|EDDSA|(ML|SLH)_DSA|HASH_(ML|SLH)_DSA_SHA\w+|\w+_(HMAC|CMAC)(_GENERAL)?|AES_XCBC_MAC(_96)?|FERROHSM_KMAC\d+)$/;
const TAKES_DIGEST = /^CKM_((EC)?DSA|RSA_PKCS(_PSS)?|HASH_(ML|SLH)_DSA)$/;
const TAKES_MU = 'CKM_ML_DSA_EXTERNAL_MU';

/**
 * The hash of the public key, as in SignedInput.java. A description also quotes the requester's words, so only one counts.
 * @param {string} description
 */
function keyHashIn(description) {
  const found = Array.from(description.matchAll(/take the data for an external mu, with tr ([0-9a-f]{128})/g));
  return found.length === 1 ? found[0][1] : '';
}

/** @param {Approval} request */
export const takesDigest = ({ operation, mechanism }) => operation === 'sign' && TAKES_DIGEST.test(mechanism);

/**
 * @param {Approval} request
 * @param {(ArrayBuffer | Uint8Array)[]} parts
 */
async function hasData(request, ...parts) {
  const purpose = request.operation === 'policy' ? 'ferrohsm-policy-v1\0' : 'ferrohsm-approval-data-v1\0';
  return toHex(await sha256(purpose, ...parts)) === request.dataDigest;
}

/**
 * @param {Approval} request
 * @param {ArrayBuffer | Uint8Array} digest
 */
const hasDigest = (request, digest) => request.mechanism === 'CKM_RSA_PKCS'
  ? hasData(request, fromHex(DIGEST_INFO[`SHA-${8 * digest.byteLength}`]), digest)
  : hasData(request, digest);

/**
 * Why no file can match a request; empty if one can.
 * @param {Approval} request
 */
function obstacle({ operation, mechanism, description }) {
  if (mechanism === TAKES_MU) return keyHashIn(description) ? '' : 'The request does not name one public key for its mu.';
  if (operation === 'sign' && !TAKES_MESSAGE.test(mechanism) && !TAKES_DIGEST.test(mechanism)) return `With ${mechanism}, the result could be the signature of another file.`;
  return description.includes('(not an ordinary signature)')
    ? 'An ordinary signature has no context, and its digest is of SHA-256, SHA-384 or SHA-512, and no longer than the key.' : '';
}

/**
 * @param {Approval} request
 * @param {Uint8Array} checksum
 * @returns {Promise<Match>}
 */
export async function matchChecksum(request, checksum) {
  const why = obstacle(request);
  return { matches: !why && takesDigest(request) && await hasDigest(request, checksum), why };
}

/**
 * @param {Approval} request
 * @param {File} file
 * @returns {Promise<Match>}
 */
async function isAbout(request, file) {
  if (request.mechanism === TAKES_MU) return { matches: await hasData(request, await muOf(fromHex(keyHashIn(request.description)), file)) };
  const bytes = new Uint8Array(await contentOf(file));
  let matches = await hasData(request, bytes);
  if (takesDigest(request)) {
    if (matches) return { matches: false, why: `${request.mechanism} takes this file for a digest, so the signature would be one of another file.` };
    for (const hash of Object.keys(DIGEST_INFO)) matches ||= await hasDigest(request, await crypto.subtle.digest(hash, bytes));
  }
  return { matches };
}

/**
 * @param {Approval} request
 * @param {File} file
 * @returns {Promise<Match>}
 */
export async function matchFile(request, file) {
  if (obstacle(request)) return { matches: false, why: obstacle(request) };
  const match = await isAbout(request, file);
  if (!match.matches) return match;
  const ends = await endsOf(file);
  const why = request.operation === 'sign' ? objection(ends, file.name, request.mechanism) : '';
  if (why) return { matches: false, why };
  return { matches: true, why: isX509(ends) ? 'It is an unsigned certificate or revocation list.' : '' };
}
