// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Prints what the pages' scripts say of each case of ComparisonTest, which copies them beside this file.

import { Buffer, File } from 'node:buffer';
import { webcrypto } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { stdout } from 'node:process';

globalThis.crypto ??= webcrypto;
// session.js listens to the window as soon as it is loaded.
globalThis.addEventListener = () => {};
const { checksumsOf, compare } = await import('./checksums.js');
const { matchFile } = await import('./match.js');

for (const { name, request, format, tr, items, given } of JSON.parse(readFileSync('cases.json', 'utf8'))) {
  const files = Object.entries(given).map(([path, content]) =>
    ({ file: new File([Buffer.from(content, 'latin1')], path.split('/').pop()), isInFolder: path.includes('/'), path: path.includes('/') ? path : undefined }));
  const list = { hash: tr ? 'mu' : 'sha256', tr, format, mechanism: request.mechanism, items };
  const matches = format
    ? compare(list, await checksumsOf(list, files)).every(result => result === 'matches')
    : (await matchFile(request, files[0].file)).matches;
  stdout.write(`${name}: ${matches}\n`);
}
