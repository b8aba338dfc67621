// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The files that a request signs, and the controls that compare them with the approver's own.

import { checksumsIn, checksumsOf, compare, dropped, fits, hashName } from './checksums.js';
import { badge, command, fill, grouped, h, note, quoted, section } from './dom.js';
import { checksumBlock, count } from './words.js';

/**
 * @import { FileList, Item, Known, Result } from './checksums.js'
 * @import { Comparison } from './comparison.js'
 * @typedef {FileList & { fingerprint?: string }} Files
 */

const FIRST_ROWS = 5;
/** @type {Record<Result, [string, string]>} In the order of the rows after a comparison. */
const RESULTS = { unsafe: ['failed', 'Do not sign'], differs: ['failed', 'Differs'], missing: ['failed', 'Not among yours'], matches: ['done', 'Matches'] };
/** @type {Record<string, string>} */
const FORMATS = { openpgp: 'A detached OpenPGP signature', 'openpgp-binary': 'A detached OpenPGP signature', 'openpgp-clear': 'A clear OpenPGP signature' };

/** @param {{ item: Item, result?: Result }} row */
const fileRow = ({ item, result }) => h('li',
  h('div', quoted(item.name, Infinity), result && badge(RESULTS[result][0], RESULTS[result][1])),
  item.checksum !== '' && checksumBlock(item.checksum));

/**
 * The first few rows, with what does not match at the top.
 * @param {Item[]} items
 * @param {Result[]} results
 * @returns {HTMLElement}
 */
function rows(items, results, most = FIRST_ROWS) {
  const order = Object.keys(RESULTS);
  const sorted = items.map((item, index) => ({ item, result: results[index] })).sort((one, other) => order.indexOf(one.result) - order.indexOf(other.result));
  const onclick = () => {
    const all = Object.assign(rows(items, results, items.length), { tabIndex: -1 });
    element.replaceWith(all);
    all.focus({ preventScroll: true });
  };
  const element = h('div', h('ul.files', sorted.slice(0, most).map(fileRow)),
    items.length > most && h('p', h('button.small', { onclick }, `Show all ${count(items.length, 'file')}`)));
  return element;
}

/**
 * Whether each file itself was compared, and not a checksum that somebody has written down.
 * @param {Files} list
 * @param {Known[]} known
 */
const isDirect = (list, known) => list.items.every(item => known.some(each => each.kind !== 'listed' && fits(each, item)));

/**
 * @param {Files} list
 * @param {Known[]} known
 * @param {Result[]} results
 * @param {unknown} source
 */
function verdict(list, known, results, source) {
  const [all, wrong] = [results.length, results.filter(result => result !== 'matches').length];
  if (wrong === 0) {
    return note('done', all === 1 ? '✓ The file matches ' : `✓ All ${count(all, 'file')} match `, !isDirect(list, known) && 'the checksums in ', source, '.');
  }
  const length = list.items[0].checksum.length;
  const why = known.find(each => each.objection && list.items.some(item => fits(each, item)))?.objection;
  return note('failed', all === 1 ? '✗ The file does not match ' : `✗ ${wrong.toLocaleString('en')} of ${count(all, 'file')} ${wrong === 1 ? 'does' : 'do'} not match `, source, '. ',
    why && `${why} `,
    known.some(each => each.checksums.some(checksum => checksum.length !== length)) && `Only ${hashName(list)} checksums count. `,
    `Approve stays off until ${all === 1 ? 'it does: choose the right file' : 'all do: choose all of them at once'}, ask the requester, or deny.`);
}

/**
 * @param {(comparison: Promise<Known[]>, source: unknown) => void} report
 * @param {Files} list
 */
function controls(report, list) {
  const isOne = list.items.length === 1;
  const files = h('input', { type: 'file', multiple: true });
  const folder = h('input', { type: 'file', webkitdirectory: true });
  const pasted = h('textarea', { required: true, rows: 3, spellcheck: false });

  /** @param {HTMLInputElement} input */
  function onChoice(input) {
    const chosen = Array.from(input.files ?? []);
    if (chosen.length === 0) return;
    const source = input === folder ? ['the folder ', quoted(chosen[0].webkitRelativePath.split('/')[0], 60)]
      : chosen.length === 1 ? quoted(chosen[0].name, 60) : 'the files that you chose';
    report(checksumsOf(list, chosen.map(file => ({ file, isInFolder: input === folder, path: file.webkitRelativePath || undefined }))), source);
    // Otherwise the same choice could not be made again, after a file has been mended.
    input.value = '';
  }

  files.onchange = () => onChoice(files);
  folder.onchange = () => onChoice(folder);
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    report(Promise.resolve(checksumsIn(list, pasted.value)), isOne ? 'this checksum' : 'these checksums');
  };
  return [
    h('p.fine', isOne ? 'Drop the file that you expect here' : 'Drop the files that you expect here',
      list.tr ? '. A checksum will not do.' : isOne ? ', or a file with its checksum.' : ', their folder, or a file of checksums.', ' Nothing is uploaded.'),
    h('div.actions', h('label.choose', isOne ? 'Choose a file' : 'Choose files', files), h('label.choose', 'Choose a folder', folder)),
    !list.tr && h('details.fine', h('summary', isOne ? 'Paste its checksum' : 'Paste their checksums'),
      h('form', { onsubmit }, h('label', `Checksums, as ${list.hash}sum prints them`, pasted), h('button', 'Compare'))),
  ];
}

/**
 * The section for programs or jars. Their signature covers a structure that only the command builds, so the page compares nothing.
 * @param {Files} list
 */
const embeddedList = list => section(`${count(list.items.length, 'file')} to sign`,
  note('pending', `This page cannot compare ${list.format === 'jar' ? 'jars' : 'Windows programs'}. `,
    'This command compares your own unsigned copies, shows what else each signature says, and then votes:'),
  command(`ferrohsm approval approve '${location.href}' --key YOUR.key --file FOLDER`),
  rows(list.items.map(({ name }) => ({ name, checksum: '' })), []),
  h('p.quiet.fine', 'The names and the format are the requester’s own words.'));

/**
 * The section for a list of files. Each comparison stands alone, so that the verdict is always about what it names.
 * @param {Files} list
 * @param {Comparison} last
 */
export function fileList(list, last) {
  if (list.format === 'authenticode' || list.format === 'jar') return embeddedList(list);
  const outcome = h('div', last.mismatch() && note('failed', '✗ What you compared earlier does not match. ',
    'Approve stays off until a comparison matches every file: compare again, ask the requester, or deny.'));
  const table = h('div', rows(list.items, []));
  const format = FORMATS[list.format ?? ''];
  let latest = 0;

  /**
   * @param {Promise<Known[]>} comparison
   * @param {unknown} source
   */
  async function report(comparison, source) {
    const turn = ++latest;
    last.report('comparing');
    fill(outcome, note('pending', 'Comparing…'));
    fill(table, rows(list.items, []));
    const known = await comparison.catch((/** @type {Error} */ error) => error);
    if (turn !== latest) return;
    if (known instanceof Error) return fill(outcome, note('failed', known.message));
    const results = compare(list, known);
    const match = !isDirect(list, known) ? 'checksums' : results.length === 1 ? 'file' : 'files';
    last.report(results.every(result => result === 'matches') ? match : 'differs');
    fill(outcome, verdict(list, known, results, source));
    fill(table, rows(list.items, results));
  }

  return Object.assign(section(`${count(list.items.length, 'file')} to sign`,
    h('div.drop', controls(report, list), outcome),
    table,
    h('p.quiet.fine', 'The names are the requester’s own words. ',
      list.tr ? 'Mu, the hash that ML-DSA makes of the key and a file, says what is signed.' : `The ${hashName(list)} checksums say what is signed. `,
      format && list.fingerprint && [`${format} is made of each, for the fingerprint `, grouped(list.fingerprint), '.'])), {
    ondragover: (/** @type {DragEvent} */ event) => event.preventDefault(),
    ondrop: (/** @type {DragEvent} */ event) => {
      event.preventDefault();
      if (event.dataTransfer) report(dropped(event.dataTransfer).then(given => checksumsOf(list, given)), 'what you dropped');
    },
  });
}
