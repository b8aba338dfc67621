// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The service's health and the state of its issuers.

import { api } from './api.js';
import { action, facts, h, live, note, table, time } from './dom.js';

const NEXT_CHANGE = { active: 'Retires ', next: 'Starts signing ', retired: 'Leaves the key set ', legacy: 'Stops verifying ' };

async function load() {
  const health = await (await fetch('/health/ready')).json();
  return health.detail ? { problem: health.detail } : { ...await api('status'), selfCheck: await api('self-check') };
}

const issuer = ({ name, url, algorithm, keys }) => [
  h('h2', `Issuer ${name}`),
  h('p.quiet', `${url} · ${algorithm} · `, h('a', { href: `/issuers/${name}/jwks.json` }, 'key set')),
  table(['Key', 'State', 'Next'], keys.map(key => [
    h('code', key.kid), key.state, [NEXT_CHANGE[key.state], Date.parse(key.until) > Date.now() ? time(key.until) : 'with the next token']])),
  h('p.quiet', 'To rotate early: ', h('code', `ferrohsm issuer rotate ${name}`)),
];

const anchor = ({ name, up }) => up ? h('div.done', `✓ ${name}`) : h('div.failed', `✗ ${name} cannot be reached. Run `, h('code', 'ferrohsm audit anchor'));

function selfCheck({ checks, time: ran }) {
  const outcome = h('div');
  const onclick = action(outcome, () => api('self-check', 'POST').then(() => document.querySelector('.live').refresh()));
  return [
    checks.map(({ name, ok, problem }) => ok ? h('div.done', `✓ ${name}`) : h('div.failed', `✗ ${name}: ${problem}`)),
    h('p.quiet', h('button.small', { onclick }, 'Check again'), ' Checked ', time(ran)),
    outcome,
  ];
}

export const statusPage = () => live(load, status => status.problem
  ? [h('h1', 'The service is not ready'), note('failed', status.problem), h('p', 'Run ', h('code', 'ferrohsm doctor'), ' on its machine.')]
  : [
    h('h1', status.selfCheck.ok && status.anchors.every(each => each.up) ? 'The service is ready' : 'The service is running, but needs attention'),
    facts({
      'Waiting requests': `${status.pendingRequests}`,
      'Audit records': `${status.auditRecords.toLocaleString('en')}, of which a checkpoint covers ${status.checkpointRecords.toLocaleString('en')}`,
      Anchors: status.anchors.length === 0 ? ['None. To keep checkpoints outside the store, set ', h('code', 'audit.anchors')] : status.anchors.map(anchor),
      'Self-check': selfCheck(status.selfCheck),
    }),
    status.issuers.length === 0 ? h('p', 'There are no JWT issuers yet: ', h('code', 'ferrohsm issuer create')) : status.issuers.map(issuer),
  ]);
