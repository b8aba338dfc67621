// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The policy in force: its rules as sentences, its text, and the changes that led to it.

import { api } from './api.js';
import { clock, command, copyButton, download, empty, facts, grouped, h, heading, note, section, tabs } from './dom.js';
import { capital, count, difference, ruleList, sentence } from './words.js';

/**
 * @import { DifferenceLine, Me, Rule } from './words.js'
 * @typedef {{ version?: number, text: string, digest: string, rules: Rule[], warnings: string[] }} Policy
 * @typedef {{ time: string, request?: string, askedBy: string, approvedBy: string[], difference: DifferenceLine[] }} Change
 */

const CHANGES = 50;

/** @param {Policy} policy */
const rules = policy => [
  note('pending', policy.warnings.map(warning => h('div.item', sentence(capital(warning)), '.'))),
  ruleList(policy.rules),
  h('p.quiet.fine', 'Every rule that covers a call must be satisfied, so the strictest wins.'),
];

/** @param {Policy} policy */
const text = policy => section(null,
  facts({ Digest: [grouped(policy.digest), ' ', copyButton('Copy the digest', policy.digest, 'Copy')] }),
  h('pre', policy.text),
  h('div.actions', h('button.small', { onclick: () => download('policy.json', policy.text) }, 'Download policy.json')));

/**
 * @param {Change} change
 * @param {number} index
 */
const change = ({ time, request, askedBy, approvedBy, difference: lines }, index) => h('li', h('details', { open: index === 0 },
  h('summary', h('strong', clock(time)), ' · ', count(lines.filter(line => line.sign !== 'kept').length, 'change'), ' by ', sentence(askedBy),
    approvedBy.length > 0 && `, approved by ${new Intl.ListFormat('en-GB').format(approvedBy)}`),
  difference(lines),
  request && h('a.fine', { href: `#/requests/${request}` }, 'The request and its votes')));

async function changes() {
  /** @type {{ items: Change[] }} */
  const { items } = await api(`policy/changes?limit=${CHANGES}`);
  if (items.length === 0) return empty('No changes are on record', 'Each ', h('code', 'ferrohsm apply'), ' and ', h('code', 'ferrohsm policy apply'), ' is listed here, with what it changed.');
  return [h('ul.rows', items.map(change)), items.length === CHANGES && h('p.quiet.fine', 'Older changes are in the audit log.')];
}

/**
 * @param {Me} _me
 * @param {string} _item
 * @param {URLSearchParams} query
 */
export async function policyPage(_me, _item, query) {
  /** @type {Policy} */
  const policy = await api('policy/rules');
  const tab = query.get('tab');
  const inForce = policy.version !== undefined;
  const guide = () => [empty('Nothing needs approval yet', 'A policy says who must agree before a key is used or destroyed. This command writes one from a few questions.'), command('ferrohsm setup')];
  return [
    inForce ? heading(`Revision ${policy.version} of the policy is in force`, 'It decides what programs can do with the keys, and who must agree.') : heading('No policy is in force'),
    tabs('policy', query, 'tab', [['', 'Rules'], ['text', 'Text'], ['changes', 'Past changes']]),
    tab === 'changes' ? await changes() : (inForce ? (tab === 'text' ? text : rules) : guide)(policy),
  ];
}
