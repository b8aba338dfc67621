// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The service's health and the state of its issuers.

import { api } from './api.js';
import { action, facts, fill, h, live, note, quoted, table, time } from './dom.js';

const NEXT_CHANGE = { active: 'Retires ', next: 'Starts signing ', retired: 'Leaves the key set ', legacy: 'Stops verifying ' };

async function load() {
  const health = await (await fetch('/health/ready')).json();
  return health.detail ? { problem: health.detail } : api('status');
}

const issuer = ({ name, url, algorithm, keys }) => [
  h('h2', 'The JWT issuer ', quoted(name)),
  h('p.quiet', `${url} · ${algorithm} · `, h('a', { href: `/issuers/${name}/jwks.json` }, 'key set')),
  table(['Key', 'State', 'Next'], keys.map(key => [
    h('code', key.kid), key.state, [NEXT_CHANGE[key.state], Date.parse(key.until) > Date.now() ? time(key.until) : 'with the next token']])),
  h('p.quiet', 'To rotate early: ', h('code', `ferrohsm issuer rotate ${name}`)),
];

const anchor = ({ name, up }) => up ? h('div.done', `✓ ${name}`) : h('div.failed', `✗ ${name} cannot be reached. Run `, h('code', 'ferrohsm audit anchor'));

/** A check of a large token takes seconds, so the rest of the page does not wait for it. */
function selfCheck() {
  const [results, outcome] = [h('div', 'Checking…'), h('div')];
  const run = async method => {
    const report = await api('self-check', method);
    fill(results,
      report.checks.map(({ name, ok, problem }) => ok ? h('div.done', `✓ ${name}`) : note('failed', `✗ ${name}: ${problem}`)),
      h('div.quiet', 'Checked ', time(report.time)));
  };
  run('GET').catch(error => fill(results, note('failed', error.message)));
  return [results, h('button.small', { onclick: action(outcome, () => run('POST')) }, 'Check again'), outcome];
}

const draw = checks => status => status.problem
  ? [h('h1', 'The service is not ready'), note('failed', status.problem), h('p', 'Run ', h('code', 'ferrohsm doctor'), ' on its machine.')]
  : [
    h('h1', 'The service is running'),
    facts({
      'Self-check': checks,
      'Waiting requests': status.pendingRequests.toLocaleString('en'),
      'Audit records': `${status.auditRecords.toLocaleString('en')}, of which a checkpoint covers ${status.checkpointRecords.toLocaleString('en')}`,
      Anchors: status.anchors.length === 0 ? ['None. To keep checkpoints outside the store, set ', h('code', 'audit.anchors')] : status.anchors.map(anchor),
    }),
    status.issuers.length === 0 ? h('p', 'There are no JWT issuers yet: ', h('code', 'ferrohsm issuer create')) : status.issuers.map(issuer),
  ];

export const statusPage = () => live(load, draw(selfCheck()));
