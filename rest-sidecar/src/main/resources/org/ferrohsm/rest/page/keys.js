// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Finds, creates, rotates and destroys keys.

import { api, search, toBase64 } from './api.js';
import { action, facts, fill, go, h, nextLink, note, plain, quoted, searchForm, table, time } from './dom.js';

const TYPES = ['ec:P-256', 'ec:P-384', 'ed25519', 'rsa:3072', 'aes:256', 'hmac:256'];

const encoded = label => `~${toBase64(new TextEncoder().encode(label)).replaceAll('+', '-').replaceAll('/', '_')}`;
const pathOf = label => `keys/${/^\w[\w.-]*$/.test(label) ? label : encoded(label)}`;

function createForm() {
  const outcome = h('div');
  const label = h('input', { required: true });
  const type = h('select', TYPES.map(name => h('option', name)));
  const tags = h('input');
  const onsubmit = action(outcome, async () => {
    await api('keys', 'POST', { label: label.value, type: type.value, tags: tags.value.match(/[^\s,]+/g) ?? [] });
    go(`#/${pathOf(label.value)}`);
  });
  return h('details', h('summary', 'Create a key'),
    h('form', { onsubmit }, h('label', 'Label', label), h('label', 'Type', type), h('label', 'Policy tags (optional)', tags), h('button.primary', 'Create')),
    outcome);
}

async function list(me, query) {
  const { items, next } = await search('keys', query);
  return [
    h('h1', 'Your keys in ', quoted(me.token)),
    searchForm('keys', 'Label, type or tag', query),
    me.rights.includes('create') && createForm(),
    items.length === 0 ? h('p', 'No keys found. You can see keys whose label matches ', h('code', me.keys.join(', ')))
      : table(['Label', 'Type', 'Usage', 'Tags', 'Version'], items.map(key => [
        h('a', { href: `#/${pathOf(key.label)}` }, plain(key.label)), key.type, key.usage.join(', '), key.tags.join(', ') || '–', key.versions.at(-1).version])),
    nextLink('keys', 'More keys', query, next),
  ];
}

const waiting = (request, button) =>
  note('pending', 'This ', h('a', { href: `#/requests/${request}` }, 'needs approval'), `. Once it is approved, enter the same and press ${button} again.`);

function editForm(key) {
  const outcome = h('div');
  const label = h('input', { required: true, value: key.label });
  const tags = h('input', { value: key.tags.join(', ') });
  const onsubmit = action(outcome, async () => {
    const { request } = await api(pathOf(key.label), 'PATCH', { label: label.value, tags: tags.value.match(/[^\s,]+/g) ?? [] }, { 'If-Match': key.etag });
    if (request) fill(outcome, waiting(request, 'Save'));
    else go(`#/${pathOf(label.value)}`);
  });
  return h('details', h('summary', 'Change the label or tags'),
    h('form', { onsubmit }, h('label', 'New label', label), h('label', 'Policy tags', tags), h('button', 'Save')),
    outcome);
}

async function lastActivity(key) {
  const { items: [record] } = await api(`audit/records?limit=1&key=${key.versions.at(-1).id}`);
  return record ? [record.operation, ' ', time(record.time), h('div.quiet.fine', plain(record.actor))] : 'None in the newest audit records';
}

function destroyForm(key) {
  const outcome = h('div');
  const { version, id } = key.versions[0];
  const isLast = key.versions.length === 1;
  const typed = h('input', { required: true, autocomplete: 'off' });
  const onsubmit = action(outcome, async () => {
    if (typed.value !== key.label) throw new Error('That is not the label of this key. Nothing was changed.');
    const { request } = await api(`${pathOf(key.label)}?version=${version}&id=${id}`, 'DELETE', undefined, { 'If-Match': key.etag });
    if (request) fill(outcome, waiting(request, 'Destroy'));
    else go(isLast ? '#/keys' : location.hash);
  });
  return h('details', h('summary', isLast ? 'Destroy this key' : `Destroy the oldest version (${version})`),
    h('p', 'This cannot be undone. ', key.usage.includes('encrypt') ? 'Anything that it has encrypted becomes unreadable.' : 'It will no longer sign or verify.'),
    h('form', { onsubmit }, h('label', 'Type the label to confirm', typed), h('button.danger', 'Destroy')),
    outcome);
}

async function policy(me, key) {
  const uses = { sign: key.usage.includes('sign'), decrypt: key.usage.includes('encrypt'), destroy: true };
  const operations = Object.keys(uses).filter(each => uses[each] && me.rights.includes(each));
  return key.type !== 'other' && operations.length > 0 && Promise.all(operations.map(async operation => {
    const { decision, reason } = await api('policy/explain', 'POST', { key: key.label, operation })
      .catch(error => ({ decision: 'not possible', reason: error.message }));
    return h('div', `To ${operation}: ${decision.replace('-', ' ')}`, h('div.quiet.fine', plain(reason)));
  }));
}

async function detail(me, item) {
  const key = await api(`keys/${encodeURIComponent(item)}`);
  const { label } = key;
  const pem = /^(ec|ed|rsa)/.test(key.type) && await api(`${pathOf(label)}/public`);
  const outcome = h('div');
  const copy = action(outcome, () => navigator.clipboard.writeText(pem).then(() => fill(outcome, note('done', 'Copied.'))));
  const rotate = action(outcome, async () => {
    const { request } = await api(`${pathOf(label)}/rotate`, 'POST', undefined, { 'If-Match': key.etag });
    if (request) fill(outcome, waiting(request, 'Rotate'));
    else go(location.hash);
  });
  const id = text => [h('code', text), me.rights.includes('audit') && h('div', h('a', { href: `#/audit?search=${text}` }, 'Who has used it'))];
  return [
    h('h1', 'The key ', quoted(key.label)),
    facts({
      Type: key.type,
      Usage: key.usage.join(', '),
      'Policy tags': key.tags.join(', '),
      Policy: await policy(me, key),
      'Last activity': me.rights.includes('audit') && await lastActivity(key),
    }),
    pem && h('pre', pem),
    h('div.actions',
      pem && h('button', { onclick: copy }, 'Copy the public key'),
      me.rights.includes('rotate') && h('button', { onclick: rotate }, 'Rotate, and retire this version')),
    outcome,
    table(['Version', 'State', 'Created', 'Id'], key.versions.map(each => [each.version, each.state, each.created ? time(each.created) : '–', id(each.id)])),
    me.rights.includes('edit') && editForm(key),
    me.rights.includes('destroy') && destroyForm(key),
  ];
}

export const keysPage = (me, label, query) => label ? detail(me, label) : list(me, query);
