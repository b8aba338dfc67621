// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// What is wrong and what to type, and then the state of the store, the log, the webhooks and the issuers.

import { api, notReady } from './api.js';
import { action, badge, clock, command, facts, h, heading, live, plain, quoted, section, table, time } from './dom.js';
import { isPerson } from './session.js';
import { capital, count, sentence } from './words.js';

/**
 * @typedef {{ urgent: boolean, text: string, advice?: string, command: string }} Finding
 * @typedef {{ keys: string, verdict: keyof typeof VERDICTS, gaps: { problem: string, remedy: string }[] }} Verdict
 * @typedef {{ verdicts: Verdict[], binding: boolean, remarks: string[] }} Protection
 * @typedef {{ name: string, type: string, threshold?: number, shares?: number }} Seal
 * @typedef {{ version: string, seals: Seal[], lastBackup?: string, certificateExpires?: string, findings: Finding[], protection: Protection }} System
 * @typedef {{ name: string, url: string, algorithm: string, keys: { kid: string, state: keyof typeof NEXT_CHANGE, until: string }[] }} Issuer
 * @typedef {{ auditRecords: number, checkpointRecords: number, pendingRequests: number, anchors: { name: string, up: boolean }[], issuers: Issuer[] }} Status
 * @typedef {{ name: string, format: string, host: string, lastSuccess?: string, failingSince?: string, waiting: number }} Webhook
 * @typedef {{ time?: string, checks: { name: string, ok: boolean, problem?: string }[] }} Report
 */

const NEXT_CHANGE = { active: 'Retires ', next: 'Starts signing ', retired: 'Leaves the key set ', legacy: 'Stops verifying ' };

const VERDICTS = { protected: 'Protected', kept: 'Only kept', 'not-protected': 'NOT protected', 'not-checked': 'Not checked' };

/**
 * @param {Verdict} verdict
 * @param {boolean} binding
 */
function keyVerdict({ keys, verdict, gaps }, binding) {
  const word = VERDICTS[verdict];
  const mark = gaps.length === 0 ? badge(verdict === 'kept' ? 'quiet' : 'done', word)
    : binding && verdict === 'not-protected' ? badge('failed', word) : badge('pending', word, 'warning');
  return h('li', h('div', mark), h('div', h('strong', sentence(keys)),
    verdict === 'kept' && h('div.quiet.fine', 'Nobody destroys it alone, but its use needs no approval.'),
    gaps.map(({ problem, remedy }) => h('div.item', sentence(capital(problem)), '.', h('div.quiet.fine', sentence(capital(remedy)), '.')))));
}

/** @param {Protection} protection */
const protection = ({ verdicts, binding, remarks }) => verdicts.length > 0 && section('Keys under a quorum',
  h('ul.rows.rules', verdicts.map(verdict => keyVerdict(verdict, binding))),
  remarks.map(remark => h('p.quiet.fine', plain(remark))));

/** @param {Finding} finding */
const finding = ({ urgent, text, advice, command: remedy }) => h('li',
  h('div', urgent ? badge('failed', 'Failing') : badge('pending', 'Warning', 'warning')),
  h('div', sentence(capital(text)), '.', advice && [' ', sentence(capital(advice)), '.'], command(remedy)));

/** @param {Seal} seal */
const seal = ({ name, type, threshold, shares }) => h('div', name, ' ', h('span.quiet', shares ? `(${threshold} of ${shares} shares)` : `(${type})`));

/** @param {Webhook} hook */
const webhook = ({ name, format, host, lastSuccess, failingSince, waiting }) => [
  h('strong', name),
  failingSince ? [badge('failed', 'Failing'), h('div.quiet.fine', 'Began ', time(failingSince))] : waiting > 0 ? badge('pending', `${waiting.toLocaleString('en')} to send`) : badge('done', 'Up to date'),
  format, plain(host), lastSuccess ? time(lastSuccess) : h('span.quiet', 'Never')];

/** @param {Issuer} issuer */
const issuer = ({ name, url, algorithm, keys }) => section(['The JWT issuer ', quoted(name)],
  table(['Key', 'State', 'Next'], keys.map(key => [
    h('code', key.kid), capital(key.state), [NEXT_CHANGE[key.state], Date.parse(key.until) > Date.now() ? time(key.until) : 'with the next token']])),
  h('p.quiet.fine', `${plain(url)} · ${algorithm} · `, h('a', { href: `/issuers/${name}/jwks.json` }, 'Key set')));

/**
 * @param {Report | undefined} report
 * @param {HTMLElement} again
 */
const selfCheck = (report, again) => !report ? 'Checking…' : [
  report.checks.map(({ name, ok }) => [badge(ok ? 'done' : 'failed', name), ' ']),
  h('div.quiet.fine', report.time && ['Checked ', time(report.time)]),
  h('div.item', again)];

/**
 * @param {[System, Status, { items: Webhook[] }, Report | undefined, string | undefined]} parts
 * @param {HTMLElement} again
 */
function draw([system, status, { items: webhooks }, report, outage], again) {
  const failed = (report?.checks ?? []).filter(check => !check.ok)
    .map(({ name, problem }) => ({ urgent: true, text: `The check of ${name} failed: ${problem}`, command: 'ferrohsm doctor' }));
  const findings = [...(outage ? [{ urgent: true, text: outage, command: 'ferrohsm doctor' }] : []), ...failed, ...system.findings];
  const open = findings.length + system.protection.verdicts.filter(({ gaps }) => gaps.length > 0).length;
  return [
    heading(open === 0 ? 'Nothing needs your attention' : `${count(open, 'thing needs', 'things need')} your attention`,
      [outage ? 'The service is not ready.' : 'The service is running.', open > 0 && ' Run these commands on its machine.']),
    findings.length > 0 && h('ul.rows.rules.findings', findings.map(finding)),
    protection(system.protection),
    h('div.pair',
      section('Service', facts({
        Version: system.version,
        'TLS certificate': system.certificateExpires && ['Expires ', time(system.certificateExpires)],
        'Waiting requests': status.pendingRequests.toLocaleString('en'),
        'Self-check': !isPerson() && selfCheck(report, again),
      })),
      section('Store', facts({
        Seals: system.seals.map(seal),
        'Last backup': system.lastBackup ? [time(system.lastBackup), h('div.quiet.fine', clock(system.lastBackup))] : 'Never',
        'Audit log': [count(status.auditRecords, 'record'), h('div.quiet.fine', `A signed checkpoint covers ${status.checkpointRecords.toLocaleString('en')}.`)],
        Anchors: status.anchors.length === 0 ? ['None', h('div.quiet.fine', h('code', 'audit.anchors'), ' keeps checkpoints outside the store.')]
          : status.anchors.map(({ name, up }) => h('div', plain(name), ' ', up ? badge('done', 'Up') : badge('failed', 'Unreachable'))),
      }))),
    section('Webhooks', webhooks.length === 0
      ? h('p.quiet', 'None, so nobody is told when a request waits. Add one to the file for ', h('code', 'ferrohsm apply'), '.')
      : table(['Name', 'State', 'Format', 'Host', 'Last sent'], webhooks.map(webhook))),
    status.issuers.map(issuer),
  ];
}

export async function statusPage() {
  /** @type {Report | undefined} */
  let report;

  /**
   * A check of a large token takes seconds, so the rest of the page does not wait for it.
   * @param {string} method
   */
  async function check(method) {
    report = await api('self-check', method).catch(error => ({ checks: [{ name: 'the token', ok: false, problem: error.message.replace(/\.$/, '') }] }));
    await page.refresh().catch(() => {});
  }

  const again = h('button.small', { onclick: action(h('div'), () => check('POST')) }, 'Check again');
  const page = await live(() => Promise.all([api('system'), api('status'), api('webhooks'), report, notReady()]), (/** @type {Parameters<typeof draw>[0]} */ parts) => draw(parts, again));
  if (!isPerson()) check('GET');
  return page;
}
