// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Compares a file or its checksum with the data of a request. Nothing leaves the browser.

import { fromHex } from './api.js';
import { action, fill, h, note, plain, quoted } from './dom.js';
import { matchChecksum, matchFile, takesDigest } from './match.js';

/**
 * @import { Comparison } from './comparison.js'
 * @import { Match } from './match.js'
 * @import { Approval } from './request.js'
 */

/**
 * Another IV gives another plaintext, so the input of a cipher is not said to match.
 * @param {Approval} request
 * @param {unknown} what
 * @param {string} [why]
 */
const agreement = (request, what, why) => ['encrypt', 'decrypt'].includes(request.operation)
  ? note('pending', 'The input is ', what, '. Any IV or other parameter is not compared, and changes the result.')
  : note('done', '✓ The data matches ', what, '.', why ? ` ${why}` : '');

/**
 * The controls for the comparison, and a way to look for the data among files that were chosen elsewhere.
 * @param {Approval} request
 * @param {Comparison} last
 */
export function fileCheck(request, last) {
  const outcome = h('div');
  const file = h('input', { type: 'file' });
  const checksum = h('input', { required: true, autocomplete: 'off' });
  let latest = 0;

  /**
   * @param {unknown} what
   * @param {boolean} isExcusable
   * @param {string} [why]
   */
  const showMismatch = (what, isExcusable, why) => fill(outcome,
    note('failed', '✗ The data does not match ', what, '. ', why ? `${why} ` : '', 'Approve stays off until it does: choose the right file, ask the requester, or deny.'),
    isExcusable && h('details.fine', h('summary', 'A program such as gpg may be the reason'),
      h('p', 'gpg, and the signers of CMS, Authenticode and jars, sign more than the file, so their data never matches it here. ',
        'For jsign and cosign, the command ferrohsm approval can compare it. For the others, you can only take the requester’s word.'),
      h('button.small', { onclick: excuse }, 'Decide without comparing')));

  /**
   * @param {Promise<Match>} comparison
   * @param {unknown} what
   * @param {'file' | 'checksums'} by
   */
  async function report(comparison, what, by) {
    const turn = ++latest;
    last.report('comparing');
    const { matches, why } = await comparison;
    if (turn !== latest) return;
    const isExcusable = !why && request.operation === 'sign' && !request.job;
    last.report(matches ? by : isExcusable ? 'excusable' : 'differs');
    if (matches) fill(outcome, agreement(request, what, why));
    else showMismatch(what, isExcusable, why);
  }

  /**
   * The request names no file, so any of them may be the one. A file that the browser cannot read does not match.
   * @param {Promise<File[]>} given
   * @returns {Promise<Match>}
   */
  async function matchAny(given) {
    /** @type {Match} */
    let best = { matches: false };
    for (const each of await given.catch(() => [])) {
      const match = await matchFile(request, each).catch(() => best);
      if (match.matches) return { matches: true, why: `It is “${plain(each.name)}”. ${match.why ?? ''}` };
      if (match.why) best = match;
    }
    return best;
  }

  function excuse() {
    latest++;
    last.report('excused');
    file.value = '';
    fill(outcome, note('pending', 'The data has not been checked.'));
    file.focus();
  }

  // A second file must be compared even while the first is still being read, so this is not an `action`.
  file.onchange = () => file.files[0] && report(matchFile(request, file.files[0]), quoted(file.files[0].name, 60), 'file')
    .catch(error => fill(outcome, note('failed', error.message)));
  const onsubmit = action(outcome, () => {
    const hex = checksum.value.match(/\b([0-9a-f]{32}){2,4}\b/i)?.[0];
    if (!hex) throw new Error('A checksum has 64, 96 or 128 hexadecimal digits.');
    return report(matchChecksum(request, fromHex(hex)), 'this checksum', 'checksums');
  });
  if (last.mismatch()) showMismatch('what you compared earlier', last.mismatch() === 'excusable');
  const controls = [
    h('label', 'Drop or choose the file you expect. It is not uploaded.', file),
    // On a phone, the checksum from a build log is easier to get than the file.
    takesDigest(request) && h('details.fine', h('summary', 'I only have its checksum'),
      h('form', { onsubmit }, h('label', 'Checksum, such as SHA-256', checksum), h('button', 'Compare'))),
    outcome,
  ];
  return { controls, findAmong: (/** @type {Promise<File[]>} */ given) => report(matchAny(given), 'one of your files', 'file') };
}
