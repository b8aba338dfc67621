// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Finds and creates keys.

import { api } from './api.js';
import { action, empty, fill, filters, go, h, heading, note, pager, plain, section, table, tags, time } from './dom.js';
import { keyPage, newest, pathOf, stateBadge, words } from './key.js';

/**
 * @import { Key } from './key.js'
 * @import { Me } from './words.js'
 */

const TYPES = ['ec:P-256', 'ec:P-384', 'ed25519', 'rsa:3072', 'aes:256', 'hmac:256'];
const FAMILIES = [['', 'Any'], ['ec:*', 'Elliptic curve'], ['ed*', 'EdDSA'], ['rsa*', 'RSA'], ['aes*', 'AES'], ['hmac*', 'HMAC']];

const PAGE = 50;
const MOST_ROUNDS = 10;

let lastList = '#/keys';

/**
 * One page of keys. The service returns short ones when few keys match.
 * @param {URLSearchParams} query
 */
async function search(query) {
  /** @type {Key[]} */
  const items = [];
  let next = query.get('cursor');
  for (let round = 0; round < MOST_ROUNDS && items.length < PAGE && (round === 0 || next); round++) {
    const page = await api(`keys?${new URLSearchParams({
      search: query.get('search') ?? '', type: query.get('type') ?? '', limit: String(PAGE - items.length), ...(next && { cursor: next }),
    })}`);
    items.push(...page.items);
    next = page.next;
  }
  return { items, next };
}

/** A button, and the form that it opens. */
function creation() {
  const outcome = h('div');
  const label = h('input', { required: true });
  const type = h('select', TYPES.map(name => h('option', name)));
  const policyTags = h('input');
  const onsubmit = action(outcome, async () => {
    await api('keys', 'POST', { label: label.value, type: type.value, tags: words(policyTags.value) });
    go(`#/${pathOf(label.value)}`);
  });
  const form = section('New key',
    h('form.filters', { onsubmit }, h('label', 'Label', label), h('label', 'Type of key', type), h('label', 'Policy tags (optional)', policyTags), h('button.primary', 'Create')),
    outcome);
  const button = h('button.primary', { ariaExpanded: 'false' }, 'Create a key');
  form.hidden = true;
  button.onclick = () => {
    form.hidden = !form.hidden;
    button.ariaExpanded = String(!form.hidden);
    label.focus();
  };
  return [button, form];
}

/** @param {Key} key */
function row(key) {
  const { state, version, created } = newest(key);
  return [
    h('a', { href: `#/${pathOf(key.label)}` }, plain(key.label)), stateBadge(state), key.type, key.usage.join(', '), tags(key.tags), `v${version}`,
    h('span.quiet', created ? time(created) : 'not recorded')];
}

/**
 * The verdict's remark on the keys that no rule guards. The list does not wait for it, and the Status page reports a failure to get it.
 * @param {Me} me
 */
function unguarded(me) {
  const element = h('div');
  const show = (/** @type {{ protection: { remarks: string[] } }} */ { protection }) =>
    fill(element, protection.remarks.filter(remark => remark.startsWith('No rule guards')).map(remark => note('pending', plain(remark))));
  if (me.rights.includes('monitor')) api('system').then(show, () => {});
  return element;
}

/**
 * @param {Me} me
 * @param {URLSearchParams} query
 */
async function list(me, query) {
  const { items, next } = await search(query);
  const [button, form] = me.rights.includes('create') ? creation() : [];
  const scope = me.keys.includes('*') ? 'All keys of this token, oldest first.' : ['The keys whose label matches ', h('code', plain(me.keys.join(', '))), ', oldest first.'];
  const keys = table(['Label', 'State', 'Type', 'Usage', 'Tags', 'Version', 'Created'], items.map(row));
  lastList = location.hash;
  return [
    heading('Keys', scope, button),
    form,
    unguarded(me),
    filters('keys', query, [{ name: 'search', label: 'Label or tag' }, { name: 'type', label: 'Type', options: FAMILIES }]),
    items.length > 0 ? h('div.compact', keys) : empty(next ? 'None of these keys match' : 'No keys found', query.size > 0
      ? 'Try a part of the label, or any type.' : ['Create one with ', h('code', 'ferrohsm key generate'), '.']),
    pager('keys', query, next, 'More keys'),
  ];
}

/**
 * @param {Me} me
 * @param {string} item
 * @param {URLSearchParams} query
 */
export const keysPage = (me, item, query) => item ? keyPage(me, item, lastList) : list(me, query);
