// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Who approves, which programs have access, and who was in a group on a date.

import { api } from './api.js';
import { badge, clock, command, empty, filters, h, heading, note, plain, quoted, section, table, tabs, tags, time } from './dom.js';
import { count } from './words.js';

/**
 * @import { Me } from './words.js'
 * @typedef {{ name: string, fingerprint: string, origin?: string, groups: string[] }} VotingKey
 * @typedef {{ name: string, keys: VotingKey[], accounts: string[], allow: string[], essential: boolean }} Person
 * @typedef {{ name: string, members: string[], needed: number, spare: number }} Group
 * @typedef {{ person: string, key: string, groups: string[], from?: string, until?: string }} Membership
 * @typedef {{ id: string, kind: 'token' | 'certificate' | 'remote', expires: string, account?: string, kmipCertificate?: string }} Credential
 * @typedef {{ type: 'jwt' | 'certificate', credential: string, subject: string, issuer?: string, audience?: string }} Identity
 * @typedef {{ name: string, owners: string[], rights: string[], keys: string[], issuers: string[], credentials: Credential[], identities: Identity[] }} Client
 */

const SOON_MILLIS = 14 * 86400000;

/** @param {Group} group */
function reserve({ needed, spare }) {
  if (needed === 0) return h('span.quiet', 'No rule needs this group');
  return spare > 0 ? badge('done', `${spare} spare`) : badge('pending', 'Nobody is spare', 'warning');
}

/** @param {VotingKey} key */
const votingKey = ({ name, fingerprint, origin }) => h('div.item',
  h('code', fingerprint),
  h('div.quiet.fine', origin ? `Passkey ${name}, for ${origin}` : `Key file ${name}`));

async function approvers() {
  /** @type {{ people: Person[], groups: Group[] }} */
  const { people, groups } = await api('people');
  if (people.length === 0) {
    return { title: 'Nobody approves yet', lead: '', content: [empty('There are no approvers', 'One link invites a person, with a passkey or a key file.'), command('ferrohsm approver invite NAME --group GROUP')] };
  }
  return {
    title: `${count(people.length, 'person', 'people')} in ${count(groups.length, 'group')}`,
    lead: 'A person counts once in a quorum, however many keys and groups they have.',
    content: [
      groups.length > 0 && section('Groups', table(['Group', 'Members', 'Needed', 'Reserve'], groups.map(group => [
        h('strong', group.name), group.members.join(', '), group.needed > 0 && `${group.needed} of ${group.members.length}`, reserve(group)]))),
      section('People', table(['Person', 'Groups', 'Keys', 'Rights'], people.map(person => [
        [h('strong', person.name), person.essential && h('div.pending.fine', 'A quorum depends on them'),
          person.accounts.length > 0 && h('div.quiet.fine', 'Asks as ', plain(person.accounts.join(', ')))],
        tags([...new Set(person.keys.flatMap(key => key.groups))]),
        person.keys.map(votingKey),
        tags(['review', ...person.allow])]))),
    ],
  };
}

/** @param {Identity} identity */
const identity = ({ type, subject, issuer, audience }) => h('div', type === 'jwt' ? 'JWT of ' : 'Certificate of ', quoted(subject),
  issuer && h('div.quiet.fine', 'Issued by ', quoted(issuer), ' for ', quoted(audience ?? '')));

/**
 * @param {Credential} credential
 * @param {Identity[]} identities
 */
function credential({ id, kind, expires, account, kmipCertificate }, identities) {
  const left = Date.parse(expires) - Date.now();
  const tone = left <= 0 ? 'failed' : left < SOON_MILLIS ? 'pending' : 'quiet';
  const its = identities.filter(each => each.credential === id);
  return h('div.item',
    kmipCertificate ? ['KMIP certificate with the SHA-256 ', h('code', { title: kmipCertificate }, `${kmipCertificate.slice(0, 16)}…`)] :
    kind === 'token' ? 'API token' : kind === 'remote' ? 'PKCS#11 and Java over the network' : its.length > 0 ? its.map(identity) : 'A JWT or certificate whose file this service lacks',
    h('div.quiet.fine', h('code', id), ' · ', h(`span.${tone}`, left <= 0 ? 'expired ' : 'expires ', time(expires)), kind !== 'remote' && account && ` · only through ${plain(account)}`));
}

/** @param {URLSearchParams} query */
async function clients(query) {
  /** @type {{ items: Client[] }} */
  const { items } = await api('clients');
  const search = (query.get('search') ?? '').toLowerCase();
  const found = items.filter(each => [each.name, ...each.owners, ...each.rights, ...each.keys].some(word => word.toLowerCase().includes(search)));
  return {
    title: `${count(items.length, 'client has', 'clients have')} access`,
    lead: 'A client’s owners cannot approve its requests.',
    content: items.length === 0 ? [empty('There are no clients', 'A client is a program that uses keys through this service.'), command('ferrohsm client add NAME --owner PERSON --allow sign --keys LABEL')] : [
      filters('people', query, [{ name: 'search', label: 'Name, owner, right or key' }]),
      found.length === 0 ? empty('No clients match') : h('div.clients', table(['Client', 'Rights', 'Keys', 'Identities'], found.map(each => [
        [h('strong', each.name), h('div.quiet.fine', `Owned by ${each.owners.join(', ')}`)],
        [tags(each.rights), each.issuers.length > 0 && h('div.quiet.fine', `Gets JWTs from ${each.issuers.join(', ')}`)],
        each.keys.map(pattern => h('div', pattern === '*' ? 'All' : h('code', plain(pattern)))),
        each.credentials.length === 0 ? h('span.quiet', 'None, so it cannot call') : each.credentials.map(one => credential(one, each.identities))]))),
    ],
  };
}

/** @param {URLSearchParams} query */
async function history(query) {
  /** @type {{ items: Membership[], knownSince?: string }} */
  const { items, knownSince } = await api('people/memberships');
  const [date, group] = [query.get('date'), query.get('group')];
  const start = new Date(`${date}T00:00`);
  const end = new Date(`${date}T24:00`);
  const hasDate = !Number.isNaN(start.getTime());
  const groups = [...new Set(items.flatMap(each => each.groups))].sort();
  const found = items.filter(each => (!group || each.groups.includes(group))
    && (!hasDate || ((!each.from || new Date(each.from) < end) && (!each.until || new Date(each.until) >= start))));
  const people = count(new Set(found.map(each => each.person)).size, 'person', 'people');
  const where = group ? ['in ', quoted(group)] : 'in a group';
  return {
    title: hasDate ? [people, ' ', where, ` on ${start.toLocaleDateString('en-GB', { dateStyle: 'long' })}`] : [people, ' ', where, ' at any time'],
    lead: 'From the audit log. A membership counts if it lasted for any part of the day.',
    content: [
      filters('people', query, [
        { name: 'group', label: 'Group', options: [['', 'Any'], ...groups.map(name => [name, name])] },
        { name: 'date', label: `Date (${Intl.DateTimeFormat().resolvedOptions().timeZone})`, type: 'date' }]),
      knownSince && !(start >= new Date(knownSince)) && note('pending', 'The log begins on ', clock(knownSince), '. Changes before then are only in its archives, so this list may be incomplete or name people who joined later.'),
      found.length === 0 ? empty('Nobody', 'The audit log has no membership that matches.') : table(['Person', 'Groups', 'Key', 'From', 'Until'], found.map(each => [
        h('strong', each.person), tags(each.groups), each.key, each.from ? clock(each.from) : 'Before the log begins', each.until ? clock(each.until) : 'Still a member'])),
    ],
  };
}

/**
 * @param {Me} me
 * @param {string} _item
 * @param {URLSearchParams} query
 */
export async function peoplePage(me, _item, query) {
  const tab = query.get('tab') ?? '';
  const { title, lead, content } = await (tab === 'clients' ? clients : tab === 'history' ? history : approvers)(query);
  return [
    heading(title, lead),
    tabs('people', new URLSearchParams({ tab }), 'tab', [['', 'Approvers'], ...(me.rights.includes('monitor') ? [['clients', 'Clients']] : []), ['history', 'On a date']]),
    content,
  ];
}
