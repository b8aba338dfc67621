// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// What the approver's last comparison means for their vote. The browser keeps a mismatch, so that no reload or other tab forgets it.

/**
 * @typedef {keyof typeof STATEMENTS} Finding
 * @typedef {ReturnType<typeof comparisonOf>} Comparison
 */

/** They begin the vote's comment, where the approver sees them before signing. `excusable` is a mismatch that gpg would cause. */
const STATEMENTS = {
  comparing: '',
  file: 'I compared the file: it matches. ',
  files: 'I compared all files: they match. ',
  checksums: 'I compared by checksum: it matches. ',
  differs: 'My comparison did not match. ',
  excusable: 'My comparison did not match. ',
  excused: 'My comparison did not match, and I decided without it. ',
};

/**
 * @param {string} id the request's
 * @param {HTMLButtonElement} approve
 * @param {HTMLInputElement} comment
 */
export function comparisonOf(id, approve, comment) {
  const key = `mismatch ${id}`;
  const mismatch = () => /** @type {Finding | null} */ (localStorage.getItem(key));
  const forget = () => localStorage.removeItem(key);
  let statement = '';

  /** @param {Finding} finding */
  function report(finding) {
    const differs = finding === 'differs' || finding === 'excusable';
    approve.disabled = differs || finding === 'comparing';
    if (differs) localStorage.setItem(key, finding);
    else if (finding !== 'comparing') forget();
    comment.value = STATEMENTS[finding] + comment.value.replace(statement.trim(), '').trimStart();
    statement = STATEMENTS[finding];
  }

  const earlier = mismatch();
  if (earlier) report(earlier);
  return { report, mismatch, forget };
}
