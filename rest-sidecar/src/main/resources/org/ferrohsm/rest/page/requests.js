// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The lists of requests: those that wait for the reader, other open ones, and past ones.

import { api } from './api.js';
import { address, command, empty, filters, h, heading, live, pager, plain, quoted, section, time } from './dom.js';
import { askedBy, expires, requestPage, stateBadge, whyClosed } from './request.js';
import { sittingPage } from './sitting.js';
import { backLink, capital, count, sentence } from './words.js';

/**
 * @import { Approval } from './request.js'
 * @import { Me } from './words.js'
 * @typedef {{ items: Approval[], next?: string, mine: number, others: number }} Page
 * @typedef {keyof typeof QUEUES} Queue
 */

const QUEUES = { mine: 'Waiting for you', others: 'Other open requests', past: 'Past requests' };
const PAGE = 25;
const PREVIEW = 5;

let lastList = '#/requests';

/** @param {Approval} request */
function deciders({ votes }) {
  const against = votes.filter(vote => vote.verdict !== 'approve');
  const names = new Intl.ListFormat('en-GB').format(new Set((against.length > 0 ? against : votes).map(vote => vote.approver)));
  return against.length > 0 ? `By ${names}` : `Approved by ${names}`;
}

/**
 * @param {Approval} request
 * @param {boolean} isNew
 */
const row = (request, isNew) => h(isNew ? 'li.request.new' : 'li.request',
  h('div',
    h('a', { href: `#/requests/${request.id}` }, sentence(request.headline)),
    request.origin && h('div.fine', h('span.quiet', 'From '), plain(request.job?.summary ?? request.origin)),
    request.purpose && h('div.fine', h('span.quiet', 'Says '), h('span.said', quoted(request.purpose, 80))),
    h('div.quiet.fine', askedBy(request), sentence(request.askedBy), ', ', time(request.opened), expires(request) && [' · expires ', time(request.until)],
      ' · ', h('code.id', { title: 'How its id begins' }, request.id.slice(0, 8)))),
  h('div',
    stateBadge(request),
    request.missing && h('div.quiet.fine', request.role === 'voted' ? ['You approved; ', sentence(request.missing)] : sentence(capital(request.missing))),
    !request.missing && h('div.quiet.fine', request.state === 'superseded' ? whyClosed(request) : request.votes.length > 0 && deciders(request))));

/**
 * @param {Me} me
 * @param {Page} page
 */
function title(me, { mine, others }) {
  const open = others === 0 ? 'No other requests are open.' : `${count(others, 'other request is', 'other requests are')} open.`;
  if (!me.rights.includes('review')) return heading(others === 0 ? 'You have no open requests' : `You have ${count(others, 'open request')}`);
  return heading(mine === 0 ? 'No requests wait for you' : `${count(mine, 'request waits', 'requests wait')} for you`, open);
}

/**
 * @param {Me} me
 * @param {URLSearchParams} query
 */
function list(me, query) {
  const all = /** @type {Queue[]} */ (Object.keys(QUEUES));
  const chosen = all.find(queue => queue === query.get('queue'));
  const queues = chosen ? [chosen] : all;
  const search = query.get('search') ?? '';
  const cursor = chosen && query.get('cursor');
  const form = filters('requests', query, [{ name: 'search', label: 'Key, requester or purpose' }]);
  /** @type {Set<string> | undefined} */
  let known;
  lastList = location.hash || '#/requests';

  /** @param {Queue} queue */
  const load = queue => api(`approvals?${new URLSearchParams({
    queue, search, limit: String(chosen || queue === 'mine' ? PAGE : PREVIEW), ...(cursor && { cursor }),
  })}`);

  /**
   * @param {Page} page
   * @param {Queue} queue
   */
  const part = ({ items, next }, queue) => (items.length > 0 || next) && [
    section(QUEUES[queue], items.length === 0 ? h('p.quiet', 'None of the latest match.') : h('ul.rows', items.map(each => row(each, known?.has(each.id) === false))),
      !chosen && next && h('p.fine', h('a', { href: address('requests', query, { queue }) }, 'Show all'))),
    chosen && pager('requests', query, next, 'More requests'),
  ];

  return live(() => Promise.all(queues.map(load)), (/** @type {Page[]} */ pages) => {
    const parts = pages.map((page, index) => part(page, queues[index])).filter(Boolean);
    known = new Set(pages.flatMap(page => page.items.map(each => each.id)));
    return [
      chosen && backLink(address('requests', query, { queue: '' }), 'All requests'),
      title(me, pages[0]),
      (chosen || search || pages.some(page => page.next)) && form,
      parts,
      parts.length === 0 && (search || chosen ? empty('No requests match', 'Try a part of a key’s label, a requester’s name or a purpose.') : [
        empty('Nothing has needed approval yet', 'New requests appear here by themselves. The policy decides what needs approval.'),
        command('ferrohsm policy explain sign --label LABEL'),
      ]),
    ];
  });
}

/**
 * @param {Me} me
 * @param {string} id one request's, or several with commas between them
 * @param {URLSearchParams} query
 */
export function requestsPage(me, id, query) {
  const ids = [...new Set(id.toLowerCase().split(','))];
  if (ids.length > 1) return sittingPage(me, ids, lastList);
  return id ? requestPage(me, ids[0], lastList) : list(me, query);
}
