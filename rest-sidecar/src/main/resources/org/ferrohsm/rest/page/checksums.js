// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Compares the files of a request with the approver's own files, folders or checksums. Nothing leaves the browser.
// The command has the same in ListCheck.java.

import { fromHex, toHex } from './api.js';
import { endsOf, objectionInSet } from './meaning.js';
import { muOf } from './mu.js';

/**
 * @typedef {{ name: string, checksum: string }} Item
 * @typedef {{ hash: string, format?: string, tr?: string, mechanism: string, items: Item[] }} FileList
 *   with `tr`, the hash of an ML-DSA key, each checksum is a file's mu
 * @typedef {{ file: File, isInFolder: boolean, path?: string }} Given
 *   `path` is that of a file in a folder, and begins with the folder's name
 * @typedef {{ kind: 'picked' | 'in folder' | 'listed', source?: File, path?: string, name: string, checksums: string[], objection?: string }} Known
 *   something that the approver has: a file, or the lines for one name in a file of checksums
 * @typedef {'matches' | 'differs' | 'missing' | 'unsafe'} Result
 */

/** A larger file is not read as a file of checksums. */
const LARGEST_LIST = 1 << 20;

/** @param {string} path */
const lastSegment = path => path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);

/**
 * Such as SHA-256.
 * @param {FileList} list
 */
export const hashName = ({ hash }) => hash.toUpperCase().replace('SHA', 'SHA-');

/** @param {File} file */
export const contentOf = file => file.arrayBuffer().catch(() => {
  throw new Error('The browser cannot read this file, which may be too large for it. Compare its checksum instead.');
});

/**
 * A line that sha256sum writes, with or without --tag.
 * @param {string} line
 */
const parsed = line => (/^\\?(?<hex>[0-9a-f]{32,128})(?:\s+\*?(?<name>.+))?$/i.exec(line) ?? /^[a-z0-9-]+ ?\((?<name>.+)\) ?= (?<hex>[0-9a-f]{32,128})$/i.exec(line))?.groups;

/** @param {string} text */
const linesOf = text => text.split(/[\r\n]/).map(line => line.trim()).filter(line => line && !line.startsWith('#'));

/**
 * The checksums in a text. One without a name stands for a file of any name, and one of another hash says nothing about any.
 * @param {FileList} list
 * @param {string} text
 * @returns {Known[]}
 */
export function checksumsIn(list, text) {
  /** @type {Map<string, string[]>} */
  const found = new Map();
  for (const { hex, name = '' } of linesOf(text).map(parsed).filter(line => line !== undefined)) {
    const key = hex.length === list.items[0].checksum.length ? lastSegment(name) : '';
    found.set(key, (found.get(key) ?? []).concat(hex.toLowerCase()));
  }
  return Array.from(found, ([name, checksums]) => ({ kind: 'listed', name, checksums }));
}

/**
 * A file with any other line is no file of checksums. Otherwise a line that somebody has slipped into a true artifact could vouch
 * for a false one.
 * @param {FileList} list
 * @param {Uint8Array} bytes
 */
function listedIn(list, bytes) {
  // PowerShell writes UTF-16.
  const encoding = bytes[0] === 0xfe || bytes[0] === 0 ? 'utf-16be' : bytes[0] === 0xff || bytes[1] === 0 ? 'utf-16le' : 'utf-8';
  const text = bytes.length <= LARGEST_LIST ? new TextDecoder(encoding).decode(bytes) : '';
  return !text.includes('\ufffd') && linesOf(text).every(parsed) ? checksumsIn(list, text) : [];
}

/**
 * A file that the approver has picked counts under any name. Of a folder, only files with a name of the request are read.
 * @param {FileList} list
 * @param {Given[]} given
 */
export async function checksumsOf(list, given) {
  const names = new Set(list.items.map(item => lastSegment(item.name)));
  /** @type {Known[][]} */
  const known = [];
  for (const { file, isInFolder, path } of given.filter(each => !each.isInFolder || names.has(each.file.name))) {
    const bytes = new Uint8Array(list.tr ? new ArrayBuffer(0) : await contentOf(file));
    const checksums = [toHex(list.tr ? await muOf(fromHex(list.tr), file) : await crypto.subtle.digest(hashName(list), bytes))];
    known.push([{ kind: isInFolder ? 'in folder' : 'picked', source: file, path, name: file.name, checksums, objection: objectionInSet(await endsOf(file), list) }]);
    if (!isInFolder && !list.tr) known.push(listedIn(list, bytes).map(each => ({ ...each, source: file })));
  }
  return known.flat();
}

/**
 * @param {Known} known
 * @param {Item} item
 */
export const fits = ({ kind, name, checksums }, item) => checksums.includes(item.checksum) && (kind === 'picked' || !name || name === lastSegment(item.name));

/**
 * All that the approver has, but of a folder that has a file at the item's path, only that file.
 * @param {Item} item
 * @param {Known[]} known
 */
function relevantTo(item, known) {
  const folderOf = (/** @type {Known} */ { path }) => path?.slice(0, path.indexOf('/'));
  const isAt = (/** @type {Known} */ { path }) => path !== undefined && `/${item.name.replaceAll('\\', '/')}`.endsWith(path.slice(path.indexOf('/')));
  const exact = new Set(known.filter(isAt).map(folderOf));
  return known.filter(each => !exact.has(folderOf(each)) || isAt(each));
}

/**
 * The result for each item, in the list's order. One witness for a file is not enough if another contradicts it.
 * @param {FileList} list
 * @param {Known[]} known
 * @returns {Result[]}
 */
export function compare({ items }, known) {
  const lists = new Set(known.filter(each => each.kind === 'listed').map(each => each.source));
  // The requester chooses the names, so a checksum could stand in for a picked file under a name that only looks like its own.
  const hasStray = known.some(each => each.kind === 'picked' && !lists.has(each.source) && !items.some(item => fits(each, item)));
  return items.map(item => {
    const name = lastSegment(item.name);
    const relevant = relevantTo(item, known);
    const namesakes = relevant.filter(each => each.name === name);
    const files = namesakes.filter(each => each.kind !== 'listed');
    const wanted = items.filter(each => lastSegment(each.name) === name);
    const isContradicted = namesakes.some(each => !wanted.some(other => fits(each, other)));
    if (isContradicted || (files.length > 0 && !files.some(each => fits(each, item)))) return 'differs';
    const witnesses = relevant.filter(each => fits(each, item) && !(hasStray && each.kind === 'listed'));
    if (witnesses.length === 0) return 'missing';
    return witnesses.some(each => each.objection) ? 'unsafe' : 'matches';
  });
}

/**
 * @param {FileSystemEntry} entry
 * @returns {Promise<Given[]>}
 */
async function filesBelow(entry) {
  if (entry.isFile) {
    /** @type {File} */
    const file = await new Promise((resolve, reject) => { /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject); });
    return [{ file, isInFolder: true, path: entry.fullPath.slice(1) }];
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  /** @type {Given[][]} */
  const found = [];
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const some = await new Promise((resolve, reject) => { reader.readEntries(resolve, reject); });
    if (some.length === 0) return found.flat();
    found.push(...await Promise.all(some.map(filesBelow)));
  }
}

/**
 * The files of a drop, also those in its folders. It must be called before the event ends.
 * @param {DataTransfer} transfer
 * @returns {Promise<Given[]>}
 */
export const dropped = transfer => Promise.all(Array.from(transfer.items).map(async item => {
  const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
  if (entry?.isDirectory) return filesBelow(entry);
  return file ? [{ file, isInFolder: false }] : [];
})).then(parts => parts.flat());
