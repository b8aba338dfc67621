// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The service's health and the state of its issuers.

import { api } from './api.js';
import { facts, h, live, note, table, time } from './dom.js';

const NEXT_CHANGE = { active: 'Retires ', next: 'Starts signing ', retired: 'Leaves the key set ' };

async function load() {
  const health = await (await fetch('/health/ready')).json();
  return health.detail ? { problem: health.detail } : api('status');
}

const issuer = ({ name, url, algorithm, keys }) => [
  h('h2', `Issuer ${name}`),
  h('p.quiet', `${url} · ${algorithm} · `, h('a', { href: `/issuers/${name}/jwks.json` }, 'key set')),
  table(['Key', 'State', 'Next'], keys.map(key => [
    h('code', key.kid), key.state, [NEXT_CHANGE[key.state], Date.parse(key.until) > Date.now() ? time(key.until) : 'with the next token']])),
  h('p.quiet', 'To rotate early: ', h('code', `ferrohsm issuer rotate ${name}`)),
];

export const statusPage = () => live(load, status => status.problem
  ? [h('h1', 'The service is not ready'), note('failed', status.problem), h('p', 'Run ', h('code', 'ferrohsm doctor'), ' on its machine.')]
  : [
    h('h1', 'The service is ready'),
    note('done', 'The store answers, and a test signature verifies.'),
    facts({ 'Waiting requests': `${status.pendingRequests}`, 'Audit records': status.auditRecords.toLocaleString('en') }),
    status.issuers.length === 0 ? h('p', 'There are no JWT issuers yet: ', h('code', 'ferrohsm issuer create')) : status.issuers.map(issuer),
  ]);
