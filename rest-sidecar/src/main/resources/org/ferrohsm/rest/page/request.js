// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// One request, and the decision on it.

import { api } from './api.js';
import { comparisonOf } from './comparison.js';
import { action, badge, clock, command, copyButton, download, facts, fill, grouped, h, heading, icon, live, note, quoted, section, tags, time } from './dom.js';
import { fileCheck } from './filecheck.js';
import { fileList } from './filelist.js';
import { jobFacts } from './job.js';
import { canUsePasskeys, created, signVote } from './passkey.js';
import { isPerson } from './session.js';
import { backLink, capital, checksumBlock, count, difference, said, sentence } from './words.js';

/**
 * @import { Comparison } from './comparison.js'
 * @import { Files } from './filelist.js'
 * @import { Job } from './job.js'
 * @import { DifferenceLine, Me } from './words.js'
 * @typedef {keyof typeof VERDICTS} Verdict
 * @typedef {{
 *   id: string, state: keyof typeof STATES, role: 'requester' | 'approver' | 'voted' | 'onlooker',
 *   headline: string, description: string, askedBy: string, origin?: string, job?: Job, missing: string, purpose: string, reason: string, requester: string,
 *   operation: string, key: string, tags: string[], mechanism: string, digest: string, dataDigest?: string, checksum?: string, publicKeySha256?: string,
 *   opened: string, until: string, usableFor: number, difference: DifferenceLine[], unreadable?: string,
 *   votes: { approver: string, verdict: Verdict, time: string, comment?: string }[],
 *   allowsPasskeys: boolean, passkeys: { person: string, origin: string, id: string }[],
 * }} Approval
 * @typedef {{ files: HTMLElement | false, check: ReturnType<typeof fileCheck> | false }} Checks
 * @typedef {{ me: Me, outcome: HTMLElement, approve: HTMLButtonElement, comment: HTMLInputElement, comparison: Comparison, isComparable: boolean, submit: (seen: Approval, send: () => Promise<unknown>, done: string) => Promise<void> }} Desk
 */

const STATES = {
  pending: ['pending', 'Waiting'],
  approved: ['done', 'Approved, not used yet'],
  consumed: ['done', 'Carried out'],
  denied: ['failed', 'Denied'],
  revoked: ['failed', 'Approval revoked'],
  expired: ['quiet', 'Expired'],
  superseded: ['quiet', 'Closed'],
};
const VERDICTS = { approve: ['done', 'approved'], deny: ['failed', 'denied'], revoke: ['failed', 'revoked the approval'] };
/** @type {Record<string, string>} */
const RESTORE_TITLES = { Source: 'What was restored', Undone: 'What it has undone', Ended: 'What it has ended', Unknown: 'What else it may have undone', 'To do': 'What to do' };
const RECORDED = 'Your vote has been recorded.';
export const MISMATCH_ELSEWHERE = 'Your comparison in another tab did not match, so nothing was signed. Compare again, or deny.';

/** @param {Approval} request */
const isReviewed = ({ operation, state }) => operation === 'review' && state === 'approved';

/** @param {Approval} request */
export const isOpen = request => ['pending', 'approved'].includes(request.state) && !isReviewed(request);

/**
 * A review waits until it is decided.
 * @param {Approval} request
 */
export const expires = request => isOpen(request) && request.operation !== 'review';

/** @param {Approval} request */
const isOfRestore = ({ operation, description }) => operation === 'review' && description.includes('\nBy: ');

/** @param {Approval} request */
export const askedBy = request => isOfRestore(request) ? 'Restored by ' : 'Asked by ';

/** @param {Approval} request */
export const stateBadge = request => badge(STATES[request.state][0], isReviewed(request) ? 'Reviewed' : STATES[request.state][1]);

/**
 * Unless the votes already say it.
 * @param {Approval} request
 */
export const whyClosed = ({ reason }) => reason && !reason.startsWith('by ') && sentence(capital(reason));

/** @param {number} seconds */
function span(seconds) {
  const units = /** @type {const} */ ([['day', 86400], ['hour', 3600], ['minute', 60]]);
  const [unit, size] = units.find(([, each]) => seconds % each === 0) ?? ['second', 1];
  return count(seconds / size, unit);
}

/**
 * @param {Approval} request
 * @param {boolean} isComparable whether it has data or files that an approver can compare
 */
const votes = (request, isComparable) => (request.votes.length > 0 || request.missing) && [
  request.votes.map(({ approver, verdict, time: when, comment }) =>
    h('div.vote', h(`span.${VERDICTS[verdict][0]}`, icon(VERDICTS[verdict][0])), h('span', h('strong', approver), ` ${VERDICTS[verdict][1]} `, h('span.quiet', time(when)),
      comment ? h('div', said(comment)) : isComparable && verdict === 'approve' && h('div.quiet.fine', 'The vote does not say that anything was compared.')))),
  request.missing && h('div.vote', h('span.pending', icon('pending')), h('span', sentence(capital(request.missing)))),
];

/** @param {Approval} request */
const deadline = request => expires(request) && ['Expires ', time(request.until),
  request.state === 'pending' && h('div.quiet.fine', `An approval lasts ${span(request.usableFor)}.`)];

/**
 * The facts of a restore, which follow the first line of its review's description, as in RestoreReview.java.
 * @param {Approval} request
 */
function restoreFacts({ description }) {
  /** @type {Map<string, string[]>} */
  const titled = new Map();
  for (const [, title, text] of description.matchAll(/\n([^:\n]+): (.*)/g)) titled.set(title, [...titled.get(title) ?? [], text]);
  titled.delete('By');
  return [...titled].map(([title, texts]) => section(RESTORE_TITLES[title] ?? title,
    texts.length === 1 ? h('p', sentence(texts[0])) : h('ul.facts', texts.map(text => h('li', sentence(text))))));
}

/**
 * @param {Approval} request
 * @param {Desk} desk
 */
function offlineSteps(request, { outcome, submit }) {
  const onclick = action(outcome, async () => download('request.txt', await api(`requests/${request.id}/file`)));
  const input = h('input', { type: 'file' });
  input.onchange = action(outcome, () => input.files[0] && submit(request, () => api(`requests/${request.id}/votes`, 'POST', input.files[0]), RECORDED));
  return h('details', h('summary', 'My key file is on a machine without a network'), h('ol.steps',
    h('li', h('button.small', { onclick }, 'Download the request')),
    h('li', 'Sign it on that machine:', command('ferrohsm approval sign request.txt --key YOUR.key --out vote.txt')),
    h('li', h('label', 'Upload vote.txt', input))));
}

/**
 * @param {Approval} request
 * @param {Desk} desk
 */
function keyFileSteps(request, desk) {
  const verb = request.state === 'approved' ? 'revoke' : 'approve';
  return [
    h('p', 'Run this on your own machine. It shows the request again and asks before it signs. ', verb === 'approve' && ['To say no, use ', h('code', 'deny'), ' instead.']),
    command(`ferrohsm approval ${verb} ${location.origin}/#/requests/${request.id} --key YOUR.key`),
    offlineSteps(request, desk),
  ];
}

/**
 * @param {Approval} request
 * @param {Desk} desk
 */
function ownRequest(request, { me, outcome, submit }) {
  const onclick = action(outcome, () => submit(request, () => api(`requests/${request.id}`, 'DELETE'), 'The request has been withdrawn.'));
  const canWithdraw = !isPerson() && request.requester.startsWith(`client:${me.name} `) && request.operation !== 'review';
  return [
    h('p', 'You cannot vote on your own request.'),
    h('div.actions.decide', canWithdraw && h('button.danger', { onclick }, 'Withdraw the request'), copyButton('Copy the link for approvers', location.href)),
  ];
}

/**
 * Why there are no buttons for somebody who has no passkey that counts here.
 * @param {Approval} request
 * @param {Me} me
 */
function withoutPasskey(request, me) {
  if (isPerson()) return h('p', 'None of your passkeys counts for this request. Vote with your key file, or ask for a new invitation.');
  const href = `#/passkey/${request.id}`;
  return created(me)
    ? h('p', 'Your passkey is not enrolled for this group yet. The Approve button appears here as soon as it is. ', h('a', { href }, 'Show the steps again'))
    : h('p', 'To approve or deny here, you need a passkey. ', h('a', { href }, 'Set up a passkey'));
}

/**
 * The reader's passkeys that count for a request on this site.
 * @param {Approval} request
 * @param {Me} me
 */
export const passkeysOf = (request, me) => request.passkeys.filter(key => key.origin === location.origin && me.owners.includes(key.person));

/** @param {HTMLInputElement} input */
export const commentField = input => h('label.comment', 'Comment (optional, goes on record after what you have compared)', input);

/**
 * @param {Approval} request
 * @param {Desk} desk
 */
function passkeyButtons(request, { me, outcome, approve, comment, comparison, isComparable, submit }) {
  const passkeys = passkeysOf(request, me);
  /** @param {Verdict} verdict */
  const vote = verdict => action(outcome, async () => {
    if (verdict === 'approve' && comparison.mismatch()) throw new Error(MISMATCH_ELSEWHERE);
    const signed = await signVote(request, verdict, passkeys, comparison.comment(verdict, comment.value, isComparable));
    await submit(request, () => api(`requests/${request.id}/votes`, 'POST', signed), RECORDED);
    comment.value = '';
  });
  if (!canUsePasskeys()) return note('pending', 'This browser cannot use passkeys. Open this page in another browser, or vote with your key file.');
  if (passkeys.length === 0) return withoutPasskey(request, me);
  if (request.state === 'approved') {
    return [h('p', 'The requester can now go ahead. Until they do, you can still stop it.'), commentField(comment),
      h('div.actions', h('button.danger', { onclick: vote('revoke') }, 'Revoke the approval'))];
  }
  if (request.role === 'voted') return [commentField(comment), h('div.actions', h('button.danger', { onclick: vote('deny') }, 'Deny instead'))];
  approve.onclick = vote('approve');
  return [commentField(comment), h('div.actions.decide', h('button.danger', { onclick: vote('deny') }, 'Deny'), approve),
    h('p.quiet.fine', 'You approve this request only. One denial closes it for everyone.')];
}

/**
 * @param {Approval} request
 * @param {Desk} desk
 */
function decision(request, desk) {
  if (request.role === 'requester') return ownRequest(request, desk);
  if (request.unreadable || !desk.me.rights.includes('review')) return null;
  if (request.role === 'onlooker' && isPerson()) return h('p', 'You are not in a group that decides this request.');
  if (request.role === 'voted' && request.state === 'pending' && !request.allowsPasskeys) {
    return [h('p', 'You have approved this. ', copyButton('Copy the link for the others', location.href)), h('details', h('summary', 'Change your vote'), keyFileSteps(request, desk))];
  }
  return request.allowsPasskeys
    ? [passkeyButtons(request, desk), h('details', h('summary', 'Vote with a key file instead'), keyFileSteps(request, desk))]
    : section('Vote with your key file', h('p.quiet', 'Passkeys do not count for this request.'), keyFileSteps(request, desk));
}

/**
 * @param {Me} me
 * @param {Approval} request
 */
const technical = (me, request) => h('details', h('summary', 'Technical details'), facts({
  Request: [h('code', request.id), ' ', copyButton('Copy the id', request.id, 'Copy')],
  'Request digest': [grouped(request.digest), ' ', copyButton('Copy the digest', request.digest, 'Copy')],
  Key: request.key && [quoted(request.key, Infinity), me.keys.includes('*') && isOpen(request) && [' ', h('a', { href: `#/keys?${new URLSearchParams({ search: request.key })}` }, 'Find the key')]],
  'SHA-256 of its public key': request.publicKeySha256 && grouped(request.publicKeySha256),
  'Policy tags': request.tags.length > 0 && tags(request.tags),
  Mechanism: request.mechanism && h('code', request.mechanism),
  History: me.rights.includes('audit') && h('a', { href: `#/audit?request=${request.id}` }, 'This request in the audit log'),
}));

/**
 * What an OpenPGP certificate signs is all in its headline.
 * @param {Approval} request
 */
const mayBeAboutAFile = ({ dataDigest, operation, headline, difference: lines }) =>
  dataDigest && ['sign', 'policy'].includes(operation) && lines.length === 0 && !/^(Certify|Give|Add|Renew|Revoke) .* OpenPGP/i.test(headline);

/**
 * The section with a request's files. There is none if a program has sent only data.
 * @param {Approval} request
 * @param {Comparison} comparison
 */
async function filesOf({ id, operation, mechanism }, comparison) {
  if (operation !== 'sign') return false;
  /** @type {Files | undefined} */
  const files = await api(`requests/${id}/files`).catch(error => {
    if (error.status !== 404) throw error;
  });
  if (!files) return h('p.quiet', 'The token no longer keeps the list of this request’s files.');
  return files.items.length > 0 && fileList({ ...files, mechanism }, comparison);
}

/**
 * The controls that compare a request with the approver's own files.
 * @param {Approval} request
 * @param {Comparison} comparison
 * @returns {Promise<Checks>}
 */
export async function checksOf(request, comparison) {
  const files = await filesOf(request, comparison);
  return { files, check: !files && Boolean(mayBeAboutAFile(request)) && fileCheck(request, comparison) };
}

/**
 * @param {string} id
 * @returns {Promise<Approval>}
 */
export const loadRequest = id => api(`approvals/${encodeURIComponent(id)}`);

/** @param {Approval} request */
export const requester = request => [askedBy(request), h('strong', sentence(request.askedBy)), ', ', time(request.opened), ' ', h('span.fine.exact', '(', clock(request.opened), ')')];

/**
 * All that an approver reads before a vote, below the headline.
 * @param {Approval} request
 * @param {Checks} checks
 */
export const requestFacts = (request, { files, check }) => [
  section(null, facts({
    State: [stateBadge(request), whyClosed(request) && h('div', whyClosed(request), '.')],
    From: request.origin && [request.job ? jobFacts(request.job) : sentence(request.origin), h('div.quiet.fine', 'Checked by the service.')],
    Says: request.purpose && [said(request.purpose), h('div.quiet.fine', 'Their own words, not checked.')],
    Checksum: request.checksum && [checksumBlock(request.checksum), h('div.quiet.fine', `Of what is signed. Compare it with sha${4 * request.checksum.length}sum of your file.`)],
    Data: check && check.controls,
    Votes: votes(request, Boolean(files || check)),
    Time: deadline(request),
  })),
  files,
  isOfRestore(request) && restoreFacts(request),
  request.unreadable && note('failed', 'Do not approve this: its changes cannot be shown. ', sentence(capital(request.unreadable)), '.'),
  request.difference.length > 0 && section('What changes', difference(request.difference)),
];

/**
 * @param {Me} me
 * @param {string} id
 * @param {string} list the address of the list that the reader came from
 */
export async function requestPage(me, id, list) {
  const outcome = h('div');
  const missing = h('span');
  const approve = h('button.primary', 'Approve with passkey');
  const comment = h('input', { maxLength: 200, autocomplete: 'off' });
  const load = () => loadRequest(id);
  let shown = await load();
  const comparison = comparisonOf(shown, showFinding);
  // These outlast a new vote, with what the approver has compared.
  const checks = await checksOf(shown, comparison);
  const isComparable = Boolean(checks.files || checks.check);
  showFinding('');

  /** @param {string} before the statement that the comment may still begin with */
  function showFinding(before) {
    approve.disabled = comparison.blocks();
    comment.value = comparison.statement() + comment.value.replace(before.trim(), '').trimStart();
  }

  /** @type {Desk['submit']} */
  async function submit({ state }, send, done) {
    const failure = await send().then(() => null, error => error);
    await page.refresh().catch(() => {});
    if (failure && shown.state === state) throw failure;
    const text = failure ? 'This request was decided in the meantime.' : done;
    fill(outcome, note(failure ? 'pending' : 'done', text, ' ', missing, h('a', { href: list }, 'Back to all requests')));
    outcome.querySelector('a').focus();
  }

  const page = await live(load, (/** @type {Approval} */ request) => {
    shown = request;
    fill(missing, request.missing && [sentence(capital(request.missing)), '. ']);
    return h('div.column',
      backLink(list, 'Approvals'),
      heading(sentence(request.headline), requester(request)),
      requestFacts(request, checks),
      outcome,
      isOpen(request) && decision(request, { me, outcome, approve, comment, comparison, isComparable, submit }),
      technical(me, request));
  });
  return page;
}
