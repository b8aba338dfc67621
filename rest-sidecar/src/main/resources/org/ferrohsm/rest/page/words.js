// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The daemon's sentences, rules and differences, as several pages show them.

import { badge, h, plain, quoted } from './dom.js';

/**
 * @typedef {{ name: string, token: string, owners: string[], rights: string[], keys: string[] }} Me
 * @typedef {{ name: string, effect: 'allow' | 'approval' | 'deny' | 'lifecycle', sentence: string, terms: string[] }} Rule
 * @typedef {{ sign: 'added' | 'removed' | 'changed' | 'kept', item: string, text: string }} DifferenceLine
 */

const EFFECTS = { allow: ['done', 'Allowed'], approval: ['pending', 'Needs approval'], deny: ['failed', 'Denied'], lifecycle: ['quiet', 'Retention'] };
const SIGNS = { added: ['done', '+'], removed: ['failed', '−'], changed: ['pending', '~'], kept: ['quiet', '='] };
const TWO_LINES = 100;

/** @param {string} text */
export const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

/**
 * Such as "1 key" or "10,000 keys".
 * @param {number} number
 * @param {string} one
 * @param {string} many
 */
export const count = (number, one, many = `${one}s`) => `${number.toLocaleString('en')} ${number === 1 ? one : many}`;

/**
 * A sentence of the daemon's, which puts other people's words in quotes and commands in backticks.
 * @param {string} text
 */
export const sentence = text => text.split(/("[^"]*"|`[^`"]*`)/).map((part, index) => {
  if (index % 2 === 0) return plain(part);
  return part.startsWith('"') ? quoted(part.slice(1, -1), Infinity) : h('code', plain(part.slice(1, -1)));
});

/**
 * What a caller says. Long words cannot push the facts off the screen.
 * @param {string} text
 */
export function said(text) {
  const element = h('span.said', quoted(text, TWO_LINES));
  const onclick = () => element.replaceChildren(quoted(text, Infinity));
  if (text.length > TWO_LINES) element.append(' ', h('button.small', { onclick }, 'More'));
  return element;
}

/**
 * A checksum to read aloud or to compare by eye: in groups of four, of which each line has a multiple of four.
 * @param {string} hex
 */
export const checksumBlock = hex => h('code.checksum', (hex.match(/.{1,16}/g) ?? []).map(part => [h('span', part.replace(/.{4}(?=.)/g, '$& ')), ' ']));

/** @param {Rule[]} rules */
export const ruleList = rules => h('ul.rows.rules', rules.map(({ name, effect, sentence: text, terms }) => h('li',
  h('div', badge(EFFECTS[effect][0], EFFECTS[effect][1]), h('div.quiet.fine', plain(name))),
  h('div', sentence(text), terms.map(term => h('div.quiet.fine', sentence(term)))))));

/** @param {DifferenceLine[]} lines */
export const difference = lines => h('ul.difference', lines.map(({ sign, item, text }) => h(`li.${SIGNS[sign][0]}`,
  h('span', { role: 'img', ariaLabel: sign, title: sign }, SIGNS[sign][1]),
  h('strong', plain(item)),
  h('span', plain(text)))));

/**
 * @param {string} href
 * @param {string} text
 */
export const backLink = (href, text) => h('a.back', { href }, text);
