// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Searches the audit log.

import { api, search } from './api.js';
import { action, download, h, nextLink, plain, quoted, searchForm, table, time } from './dom.js';

function detail([name, value]) {
  const link = ['request', 'object'].includes(name) && h('a', { href: `#/audit?search=${encodeURIComponent(value)}` }, h('code', value));
  return h('div', h('span.quiet', name, ' '), link || (/^[\w.-]+$/.test(value) ? h('code', value) : quoted(value)));
}

/** The name that has logged in matters most, so it comes first. */
function actor(text) {
  const [, process, login, program] = plain(text).match(/^(\S+ pid \d+) as (\S+) (.*)$/) ?? [];
  return login ? [login, h('div.quiet.fine', process, ' ', program)] : plain(text);
}

const failure = ({ operation, result, details }) =>
  result === 'FUNCTION_REJECTED' && details.request && !operation.startsWith('APPROVAL_') ? h('div.pending', 'needed approval') : h('div.failed', result);

function proof(seq) {
  const outcome = h('div');
  const onclick = action(outcome, async () => download(`record-${seq}.proof`, await api(`audit/records/${seq}/proof`)));
  return [h('button.small', { onclick, ariaLabel: `Download the proof of record ${seq}` }, 'Download'), outcome];
}

export async function auditPage(me, _, query) {
  const { items, next } = await search('audit/records', query);
  const covered = Number((await api('audit/checkpoint')).checkpoint.split('\n')[1]);
  return [
    h('h1', 'Audit log of ', quoted(me.token)),
    h('p.quiet', `Newest first. The last signed checkpoint covers ${covered.toLocaleString('en')} records. To check the whole log, run `, h('code', 'ferrohsm audit verify')),
    searchForm('audit', 'Event, person, request or key id', query),
    items.length === 0 ? h('p', next ? 'None of these records match.' : 'No records match.')
      : table(['Record', 'When', 'Event', 'Who', 'Details', 'Proof'], items.map(record => [
        record.seq,
        time(record.time),
        [record.operation, record.result !== 'ok' && failure(record)],
        actor(record.actor),
        Object.entries(record.details).map(detail),
        proof(record.seq)])),
    nextLink('audit', 'Older records', query, next),
  ];
}
