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
const LONGEST_COMMENT = 200;

/**
 * @param {{ id: string, state: string }} request
 * @param {(before: string) => void} changed is called after each finding, with the statement of the one before
 */
export function comparisonOf({ id, state }, changed) {
  const key = `mismatch ${id}`;
  const mismatch = () => /** @type {Finding | null} */ (localStorage.getItem(key));
  if (!['pending', 'approved'].includes(state)) localStorage.removeItem(key);
  let finding = mismatch();
  const statement = () => finding ? STATEMENTS[finding] : '';

  function result() {
    if (finding === 'differs' || finding === 'excusable') return 'differs';
    if (finding === 'comparing') return finding;
    return !finding || finding === 'excused' ? 'none' : 'matches';
  }

  /** @param {Finding} next */
  function report(next) {
    const before = statement();
    finding = next;
    if (result() === 'differs') localStorage.setItem(key, next);
    else if (next !== 'comparing') localStorage.removeItem(key);
    changed(before);
  }

  /**
   * The comment that is signed. It begins with the statement, also if the approver has deleted that. The command has the same in
   * VoteComment.java.
   * @param {string} verdict
   * @param {string} typed
   * @param {boolean} isComparable
   */
  function comment(verdict, typed, isComparable) {
    const start = statement() || (verdict === 'approve' && isComparable ? 'I did not compare the data. ' : '');
    const text = (start + typed.replace(start.trim(), '')).replace(/[\s\p{C}]+/gu, ' ').trim();
    if (text.length > LONGEST_COMMENT) throw new Error(`Your comment follows the result of your comparison. Shorten it to ${LONGEST_COMMENT - start.length} characters.`);
    return text;
  }

  return { report, mismatch, statement, result, comment, blocks: () => ['differs', 'comparing'].includes(result()) };
}
