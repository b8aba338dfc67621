// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Searches the audit log.

import { search } from './api.js';
import { h, nextLink, plain, quoted, searchForm, table, time } from './dom.js';

function detail([name, value]) {
  const link = ['request', 'object'].includes(name) && h('a', { href: `#/audit?search=${encodeURIComponent(value)}` }, h('code', value));
  return h('div', h('span.quiet', name, ' '), link || (/^[\w.-]+$/.test(value) ? h('code', value) : quoted(value)));
}

export async function auditPage(me, _, query) {
  const { items, next } = await search('audit/records', query);
  return [
    h('h1', 'What has happened in ', quoted(me.token)),
    h('p.quiet', 'Newest first. To prove that the log is complete and unchanged, run ', h('code', 'ferrohsm audit verify')),
    searchForm('audit', 'Event, person, request or key id', query),
    items.length === 0 ? h('p', next ? 'None of these records match.' : 'No records match.')
      : table(['Record', 'When', 'Event', 'Who', 'Details'], items.map(record => [
        record.seq,
        time(record.time),
        [record.operation, record.result !== 'ok' && h('div.failed', record.result)],
        plain(record.actor),
        Object.entries(record.details).map(detail)])),
    nextLink('audit', 'Older records', query, next),
  ];
}
