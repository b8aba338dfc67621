// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// One key: its state, the rules that apply to it, its versions, and what the reader can do to it.

import { api, toBase64 } from './api.js';
import { action, badge, clock, command, copyButton, facts, fill, go, h, heading, note, plain, quoted, section, table, tags, time } from './dom.js';
import { backLink, capital, count, ruleList, sentence } from './words.js';

/**
 * @import { Me, Rule } from './words.js'
 * @typedef {{ version: number, state: string, id: string, created?: string, disabled?: boolean }} Version
 * @typedef {{ label: string, type: string, etag: string, usage: string[], tags: string[], versions: Version[],
 *   derivation?: string, autoRotateSeconds?: number, autoRotatePaused?: string }} Key
 * @typedef {{ rules: Rule[], lastUse?: { time: string, operation: string, by?: string, counted: boolean }, arrivals: { id: string, time: string }[],
 *   held?: { client: string, lastFetch?: string, fetchedWith?: string } }} Overview
 * @typedef {{ name: string, status: string, epoch?: number, demandsApproval?: boolean, detail?: string }} Member
 * @typedef {{ group: string, threshold: number, epoch: number, members?: Member[] }} Group
 */

/** @type {Record<string, string>} */
const TONES = { active: 'done', planned: 'pending', suspended: 'failed', compromised: 'failed' };
/** @type {Record<string, string>} */
const DERIVATIONS = { context: 'A key for each context', convergent: 'A key for each context, with convergent encryption' };
/** @type {[string, number][]} */
const UNITS = [['day', 86400], ['hour', 3600], ['minute', 60]];
const NEWEST_VERSIONS = 10;
const LONGEST_TITLE = 48;

/** @param {string} label */
const encoded = label => `~${toBase64(new TextEncoder().encode(label)).replaceAll('+', '-').replaceAll('/', '_')}`;

/** @param {string} label */
export const pathOf = label => `keys/${/^\w[\w.-]*$/.test(label) ? label : encoded(label)}`;

/** @param {string} text */
export const words = text => text.match(/[^\s,]+/g) ?? [];

/** @param {Key} key */
export const newest = key => key.versions[key.versions.length - 1];

/** @param {Key} key */
const isActive = key => key.versions.some(each => each.state === 'active');

/** @param {string} state */
export const stateBadge = state => badge(TONES[state] ?? 'quiet', capital(state));

/** @param {Version} version */
const versionState = ({ state, disabled }) =>
  [stateBadge(state), disabled && h('div.quiet.fine', 'Disabled: it is below ', h('code', 'min_decryption_version'), '.')];

/** @param {Key} key */
function period({ autoRotateSeconds: seconds, autoRotatePaused: paused }) {
  if (!seconds) return undefined;
  const [unit, length] = UNITS.find(each => seconds % each[1] === 0) ?? ['second', 1];
  return [`After ${count(seconds / length, unit)}`, paused && h('div.quiet.fine', 'Paused, because ', sentence(paused), '.')];
}

/**
 * A label that a shell would read as anything but one word is left for the reader to type.
 * @param {string} verb
 * @param {Key} key
 */
const keyCommand = (verb, { label }) => command(`ferrohsm key ${verb} ${/^\w[\w.-]*$/.test(label) ? label : 'LABEL'}`);

/**
 * One thing that the reader can do. `work` gives the daemon's answer, and `next` the address to show once it is done.
 * @param {{ title: string, text: unknown, fields?: HTMLElement[], button: HTMLElement, work: () => Promise<{ request?: string }>, next?: () => string }} task
 */
function task({ title, text, fields = [], button, work, next = () => location.hash }) {
  const outcome = h('div');
  const onsubmit = action(outcome, async () => {
    const { request } = await work();
    if (!request) return go(next());
    fill(outcome, note('pending', 'This ', h('a', { href: `#/requests/${request}` }, 'needs approval'), `. Once it is approved, enter the same and press ${button.textContent} again.`));
  });
  return h('li.task', h('div', h('h3', title), h('div.quiet.fine', text)), h('form', { onsubmit }, fields, button), outcome);
}

/** @param {Key} key */
function suspension(key) {
  const reason = h('input', { id: 'reason', maxLength: 200 });
  return task({
    title: 'Suspend',
    text: 'The emergency stop: every active version stops working at once. Under a policy, resuming needs the administration’s approval.',
    fields: [h('label', 'Reason (optional)', reason)],
    button: h('button.danger', 'Suspend'),
    work: () => api(`${pathOf(key.label)}/suspend`, 'POST', { reason: reason.value }),
  });
}

/** @param {Key} key */
const rotation = key => task({
  title: 'Rotate',
  text: 'Adds a version and retires the older ones for good. They still verify and decrypt.',
  button: h('button', 'Rotate'),
  work: () => api(`${pathOf(key.label)}/rotate`, 'POST', undefined, { 'If-Match': key.etag }),
});

/** @param {Key} key */
function editing(key) {
  const label = h('input', { required: true, value: key.label });
  const policyTags = h('input', { value: key.tags.join(', ') });
  return task({
    title: 'Change the label or tags',
    text: 'Programs find the key by its label. Tags decide which rules apply.',
    fields: [h('label', 'New label', label), h('label', 'Policy tags', policyTags)],
    button: h('button', 'Save'),
    work: () => api(pathOf(key.label), 'PATCH', { label: label.value, tags: words(policyTags.value) }, { 'If-Match': key.etag }),
    next: () => `#/${pathOf(label.value)}`,
  });
}

/** @param {Key} key */
function destruction(key) {
  const { version, id } = key.versions[0];
  const isLast = key.versions.length === 1;
  const typed = h('input', { required: true, autocomplete: 'off' });
  return task({
    title: isLast ? 'Destroy this key' : `Destroy the oldest version (${version})`,
    text: [key.usage.some(use => use !== 'sign') ? 'Anything that it protects becomes unreadable.' : 'It will no longer sign or verify.', ' Unless the policy keeps a trash, this cannot be undone.'],
    fields: [h('label', 'Type the label to confirm', typed)],
    button: h('button.danger', 'Destroy'),
    work: async () => {
      if (typed.value !== key.label) throw new Error('That is not the label of this key. Nothing was changed.');
      return api(`${pathOf(key.label)}?version=${version}&id=${id}`, 'DELETE', undefined, { 'If-Match': key.etag });
    },
    next: () => isLast ? '#/keys' : location.hash,
  });
}

/** @param {Group} group */
const cosigners = ({ group, threshold, epoch, members }) => members && section('Co-signers',
  h('p', `This token does not have the private key. Any ${threshold} of these ${members.length} sign together, in epoch ${epoch} of the group `, h('code', group), '.'),
  table(['Member', 'Status', 'Epoch', 'Demands approval'], members.map(each => [
    plain(each.name),
    [badge(each.status === 'ready' ? 'done' : 'failed', capital(each.status)), each.detail && h('div.quiet.fine', sentence(capital(each.detail)), '.')],
    String(each.epoch ?? 'Unknown'),
    each.demandsApproval === undefined ? 'Unknown' : each.demandsApproval ? 'Yes' : 'No'])));

/**
 * @param {Me} me
 * @param {Key} key
 * @param {Group} group
 */
function tasks(me, key, group) {
  const withoutRight = () => h('li', h('h3', 'Suspend'), h('div.quiet.fine', 'The emergency stop. A button for it needs the right ', h('code', 'suspend'), '.'), keyCommand('suspend', key));
  const all = [
    isActive(key) && (me.rights.includes('suspend') ? suspension(key) : withoutRight()),
    me.rights.includes('rotate') && !group.members && rotation(key),
    me.rights.includes('edit') && editing(key),
    me.rights.includes('destroy') && destruction(key),
  ].filter(Boolean);
  return all.length > 0 && section('Manage', h('ul.rows', all));
}

/**
 * @param {Version} version
 * @param {Overview} overview
 */
function creation({ id, created }, { arrivals }) {
  const arrival = arrivals.find(each => each.id === id);
  if (created) return clock(created);
  return arrival ? [clock(arrival.time), h('span.quiet', ' (added to this token)')] : h('span.quiet', 'Not recorded');
}

/**
 * The newest first. A key can have thousands, so the rest come on request.
 * @param {Key} key
 * @param {Overview} overview
 * @param {number} most
 * @returns {HTMLElement}
 */
function versions(key, overview, most = NEWEST_VERSIONS) {
  const rows = key.versions.slice(-most).reverse().map(each => [`v${each.version}`, versionState(each), creation(each, overview), h('code', each.id)]);
  const onclick = () => element.replaceWith(versions(key, overview, key.versions.length));
  const element = section('Versions', table(['Version', 'State', 'Created', 'Id'], rows),
    key.versions.length > most && h('p', h('button.small', { onclick }, `Show all ${count(key.versions.length, 'version')}`)));
  return element;
}

/**
 * @param {Me} me
 * @param {Key} key
 * @param {Overview} overview
 */
const lastUse = (me, key, { lastUse: use }) => [
  use ? [capital(use.operation), ', ', time(use.time), use.by && [', by ', plain(use.by)]] : 'None in the audit log',
  use?.counted === false && h('div.quiet.fine', 'It was allowed; its result is not on record yet.'),
  me.rights.includes('audit') && h('div.fine', h('a', { href: `#/audit?${new URLSearchParams({ key: key.label })}` }, 'Everything that happened to it')),
];

/**
 * @param {Me} me
 * @param {string} item the label, as it stands in a path
 * @param {string} list the address of the list that the reader came from
 */
export async function keyPage(me, item, list) {
  const path = `keys/${encodeURIComponent(item)}`;
  /** @type {[Key, Overview, Group]} */
  const [key, overview, group] = await Promise.all([api(path), api(`${path}/overview`), api(`${path}/members`)]);
  const current = newest(key);
  const { held } = overview;
  const pem = /^(ec|ed|rsa)/.test(key.type) && !key.derivation && await api(`${path}/public`);
  return [
    backLink(list, 'Keys'),
    heading(['The key ', quoted(key.label, LONGEST_TITLE), ` is ${current.state}`], `${key.type} · version ${current.version}`,
      isActive(key) && me.rights.includes('suspend') && h('button.danger', { onclick: () => document.getElementById('reason')?.focus() }, 'Suspend…')),
    current.state === 'suspended' && section(null,
      h('p', 'It does not sign or encrypt. To use it again, run this command on the token’s machine, with the user PIN. Under a policy, the administration must approve.'), keyCommand('resume', key)),
    key.label.length > LONGEST_TITLE && h('p.quiet.fine', 'Its whole label is ', quoted(key.label, Infinity), '.'),
    h('section.figures', facts({
      State: versionState(current),
      Usage: capital(key.usage.join(', ')),
      Derived: key.derivation && [DERIVATIONS[key.derivation], h('div.quiet.fine', 'It works only through Vault’s transit API.')],
      'Automatic rotation': period(key),
      'Policy tags': key.tags.length > 0 ? tags(key.tags) : 'None',
      Created: creation(current, overview),
      'Last successful use': lastUse(me, key, overview),
      'Held for the client': held && [plain(held.client), h('div.quiet.fine', 'It can fetch the value over KMIP. Suspending does not recall what it has fetched.')],
      'Last fetch': held && (held.lastFetch ? [time(held.lastFetch), ', with the credential ', h('code', held.fetchedWith)] : 'Never'),
    })),
    cosigners(group),
    section('Rules that apply to it', ruleList(overview.rules)),
    versions(key, overview),
    pem && section('Public key', h('div.command', copyButton('Copy the public key', pem, 'Copy'), h('pre', pem.trim()))),
    tasks(me, key, group),
  ];
}
