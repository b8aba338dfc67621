// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The requests of one link, with one comparison and one decision. The command has the same in Sitting.java.

import { api } from './api.js';
import { dropped } from './checksums.js';
import { comparisonOf } from './comparison.js';
import { action, command, fill, h, heading, live, note, section } from './dom.js';
import { canUsePasskeys, signVote } from './passkey.js';
import { checksOf, commentField, isOpen, loadRequest, MISMATCH_ELSEWHERE, passkeysOf, requestFacts, requester, stateBadge } from './request.js';
import { backLink, count, sentence } from './words.js';

/**
 * @import { Comparison } from './comparison.js'
 * @import { Approval, Checks } from './request.js'
 * @import { Me } from './words.js'
 * @typedef {{ request: Approval, comparison: Comparison, checks: Checks }} Part
 * @typedef {'approve' | 'deny'} Verdict
 */

/** As in RequestLink.java. */
const MOST = 20;

/** @param {number[]} numbers */
const named = numbers => `${numbers.length === 1 ? 'request' : 'requests'} ${new Intl.ListFormat('en-GB').format(numbers.map(String))}`;

/**
 * Whether a request still waits for the reader's verdict.
 * @param {Approval} request
 * @param {Verdict} verdict
 */
const awaits = ({ state, role }, verdict) => state === 'pending' && (verdict === 'deny' || role !== 'voted');

/** @param {Approval} request */
const hasFailed = ({ state }) => !['pending', 'approved', 'consumed'].includes(state);

/**
 * Why the reader cannot give a request this verdict here. It is empty if they can, or need not.
 * @param {Approval} request
 * @param {Verdict} verdict
 * @param {Me} me
 */
function obstacle(request, verdict, me) {
  if (verdict === 'approve' && hasFailed(request)) return 'has ended without approval. Ask the requester for a new link';
  if (!awaits(request, verdict)) return '';
  if (request.role === 'requester') return 'is your own';
  if (request.role === 'onlooker') return 'is not decided by any of your groups';
  if (request.unreadable) return 'cannot be shown';
  return request.allowsPasskeys && canUsePasskeys() && passkeysOf(request, me).length > 0 ? '' : 'needs your key file, because no passkey of yours counts for it here';
}

/**
 * Gives chosen files to a list's own input, so that the list alone decides what matches. One that only the command can compare has none.
 * @param {HTMLElement} list
 * @param {File[]} files
 * @param {boolean} isFolder
 */
function chooseIn(list, files, isFolder) {
  const inputs = Array.from(list.querySelectorAll('input')).filter(input => input.type === 'file');
  const input = inputs.find(each => each.webkitdirectory === isFolder);
  if (!input) return;
  const transfer = new DataTransfer();
  files.forEach(file => transfer.items.add(file));
  input.files = transfer.files;
  input.dispatchEvent(new Event('change'));
}

/**
 * The controls that compare the approver's files with all open requests.
 * @param {Part[]} parts
 * @param {HTMLElement} summary
 */
function chooser(parts, summary) {
  const open = () => parts.filter(part => isOpen(part.request)).map(part => part.checks);
  const [files, folder] = [false, true].map(isFolder => {
    const input = h('input', { type: 'file', multiple: true, webkitdirectory: isFolder });
    input.onchange = () => {
      /** @type {File[]} */
      const chosen = Array.from(input.files);
      if (chosen.length === 0) return;
      for (const { files: list, check } of open()) {
        if (list) chooseIn(list, chosen, isFolder);
        if (check) check.findAmong(Promise.resolve(chosen));
      }
      input.value = '';
    };
    return input;
  });
  return Object.assign(section('Compare your files with all requests', h('div.drop',
    h('p.fine', 'Drop the files that you expect here, their folder, or a file of checksums. Nothing is uploaded.'),
    h('div.actions', h('label.choose', 'Choose files for all', files), h('label.choose', 'Choose a folder for all', folder)),
    summary)), {
    ondragover: (/** @type {DragEvent} */ event) => event.preventDefault(),
    ondrop: (/** @type {DragEvent} */ event) => {
      event.preventDefault();
      for (const { files: list, check } of open()) {
        if (list) list.ondrop?.(event);
        if (check && event.dataTransfer) check.findAmong(dropped(event.dataTransfer).then(given => given.map(each => each.file)));
      }
    },
  });
}

/**
 * What the comparisons have found so far, for the open requests.
 * @param {Part[]} parts
 */
function findings(parts) {
  const open = parts.map((part, index) => ({ ...part, number: index + 1 })).filter(part => isOpen(part.request));
  /** @param {ReturnType<Comparison['result']>} result */
  const numbers = result => open.filter(part => part.comparison.result() === result).map(part => part.number);
  const [matching, differing, unchecked] = [numbers('matches'), numbers('differs'), numbers('none')];
  if (numbers('comparing').length > 0) return note('pending', 'Comparing…');
  if (differing.length > 0) return note('failed', `✗ Your files do not match ${named(differing)}. Approve stays off until they do: compare again, ask the requester, or deny.`);
  if (matching.length === 0) return null;
  return unchecked.length === 0 ? note('done', '✓ Your files match every open request.')
    : note('pending', `Your files match ${named(matching)}. Nothing was compared with ${named(unchecked)}.`);
}

/**
 * @param {Me} me
 * @param {string[]} ids
 * @param {string} list the address of the list that the reader came from
 */
export async function sittingPage(me, ids, list) {
  if (ids.length > MOST) throw new Error(`This link names ${ids.length} requests, but a link can have at most ${MOST}.`);
  if (!ids.every(id => /^[0-9a-f-]{36}$/i.test(id))) throw new Error('This is not a whole link to requests. Copy all of it.');
  const [outcome, summary, reminder] = [h('div'), h('div'), h('div')];
  const approve = h('button.primary', 'Approve all with passkey');
  const comment = h('input', { maxLength: 200, autocomplete: 'off' });
  const load = () => Promise.all(ids.map(loadRequest));
  /** @type {Part[]} These outlast a new vote, with what the approver has compared. */
  const parts = await Promise.all((await load()).map(async request => {
    const comparison = comparisonOf(request, showFindings);
    return { request, comparison, checks: await checksOf(request, comparison) };
  }));
  const compareAll = parts.some(({ checks }) => checks.files || checks.check) && chooser(parts, summary);

  function showFindings() {
    approve.disabled = parts.some(({ request, comparison }) => isOpen(request) && comparison.blocks());
    fill(summary, findings(parts));
    fill(reminder, findings(parts));
  }

  /**
   * All votes are signed before the first is sent, so that a cancelled prompt leaves every request as it was.
   * @param {Verdict} verdict
   */
  async function decide(verdict) {
    if (verdict === 'approve' && parts.some(({ request, comparison }) => isOpen(request) && comparison.mismatch())) throw new Error(MISMATCH_ELSEWHERE);
    const votes = parts.filter(part => awaits(part.request, verdict))
      .map(part => ({ part, text: part.comparison.comment(verdict, comment.value, Boolean(part.checks.files || part.checks.check)) }));
    const signed = [];
    for (const [index, { part, text }] of votes.entries()) {
      fill(outcome, note('pending', `Confirm prompt ${index + 1} of ${votes.length}.`));
      signed.push(await signVote(part.request, verdict, passkeysOf(part.request, me), text));
    }
    const cast = [];
    for (const [index, { part }] of votes.entries()) {
      const failure = await api(`requests/${part.request.id}/votes`, 'POST', signed[index]).then(() => null, error => error);
      if (failure) await page.refresh().catch(() => {});
      else cast.push(parts.indexOf(part) + 1);
      // Other approvers vote at the same time, and a job withdraws its other requests after a denial.
      const isSettled = verdict === 'approve' ? !awaits(part.request, verdict) && !hasFailed(part.request) : hasFailed(part.request);
      if (failure && !isSettled) {
        throw new Error(`Request ${parts.indexOf(part) + 1}: ${failure.message} ${cast.length === 0 ? 'No other vote was cast.' : `Of the others, your vote was cast only on ${named(cast)}.`}`);
      }
    }
    comment.value = '';
    await page.refresh().catch(() => {});
    fill(outcome, note('done', `${count(cast.length, 'vote has', 'votes have')} been recorded. `, h('a', { href: list }, 'Back to all requests')));
    outcome.querySelector('a').focus();
  }

  /** @param {Approval[]} requests */
  function decision(requests) {
    /** @param {Verdict} verdict */
    const obstacles = verdict => requests.flatMap((request, index) => obstacle(request, verdict, me) ? [`Request ${index + 1} ${obstacle(request, verdict, me)}. `] : []);
    const waiting = requests.filter(request => awaits(request, 'approve')).length;
    const canApprove = waiting > 0 && obstacles('approve').length === 0;
    const canDeny = obstacles('deny').length === 0;
    const pending = requests.filter(request => awaits(request, 'deny')).length;
    const deny = h('button.danger', { onclick: action(outcome, () => decide('deny')) }, 'Deny all');
    return [
      waiting > 0 && !canApprove && note('pending', 'You cannot approve these requests together here. ', obstacles('approve')),
      waiting === 0 && h('p', 'You have approved every request that still waits.'),
      canDeny && [reminder, commentField(comment), h('div.actions.decide', deny, canApprove && approve),
        h('p.quiet.fine', 'A passkey signs each vote by itself. ', canApprove && `Approving takes ${count(waiting, 'prompt')}. `, `Denying takes ${count(pending, 'prompt')}, and closes what still waits for everyone.`)],
      h('details', { open: !canDeny }, h('summary', 'Vote with a key file'),
        h('p', 'Run this on your own machine. It compares your files with all requests, and asks once before it signs. To say no, use ', h('code', 'deny'), ' instead.'),
        command(`ferrohsm approval approve ${location.origin}/#/requests/${ids.join(',')} --file FOLDER --key YOUR.key`)),
    ];
  }

  approve.onclick = action(outcome, () => decide('approve'));
  const page = await live(load, (/** @type {Approval[]} */ requests) => {
    requests.forEach((request, index) => { parts[index].request = request; });
    showFindings();
    return h('div.column',
      backLink(list, 'Approvals'),
      heading(`${count(requests.length, 'request')} to decide together`, 'Each has its own votes. Read all of them.'),
      h('ol.steps', requests.map(request => h('li', sentence(request.headline), ' ', stateBadge(request)))),
      requests.some(isOpen) && compareAll,
      parts.map(({ request, checks }, index) => [
        h('h2', h('a', { href: `#/requests/${request.id}` }, `Request ${index + 1}`), ': ', sentence(request.headline)),
        h('p.quiet', requester(request)),
        requestFacts(request, checks),
      ]),
      outcome,
      me.rights.includes('review') && requests.some(request => request.state === 'pending') && decision(requests),
      requests.some(request => request.state === 'approved') && h('p.quiet.fine', 'To revoke an approval, open that request by its link above.'));
  });
  return page;
}
