// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The parts that all pages are made of. Text only ever becomes text nodes.

const nodes = children => children.flat(Infinity).filter(child => child || child === 0);

/** An element such as h('p.quiet', { title }, 'text'). The properties are optional. */
export function h(selector, ...children) {
  const [tag, ...classes] = selector.split('.');
  const element = document.createElement(tag);
  element.classList.add(...classes);
  if (children[0]?.constructor === Object) Object.assign(element, children.shift());
  element.append(...nodes(children));
  return element;
}

export const fill = (element, ...children) => element.replaceChildren(...nodes(children));

/** Makes control characters and changes of writing direction visible. */
export const plain = text => text.replace(/[\p{C}\p{Zl}\p{Zp}]/gu, '\ufffd').replace(/(\p{M}{3})\p{M}+/gu, '$1');

/** Somebody else's words, in quotes that they cannot close. */
export const quoted = (text, longest = 300) =>
  h('q', plain(text.slice(0, longest)).replace(/["\u201c-\u201f]/g, "'"), text.length > longest && '…');

export const grouped = hex => h('code', hex.match(/.{1,4}/g).join(' '));

/** Commands, which wrap between words and not at the dashes of an option. */
export const command = text => h('pre', text.split(/(\s)/).map(part => part.trim() ? h('span', part) : part));

export const note = (tone, ...text) => h(`p.note.${tone}`, { role: tone === 'failed' ? 'alert' : 'status' }, text);

export function copyButton(label, text) {
  const said = h('span.fine', { role: 'status' });
  const onclick = () => navigator.clipboard.writeText(text).then(() => fill(said, 'Copied.'), () => fill(said, 'Copy this: ', h('code', text)));
  return [h('button.small', { onclick, type: 'button' }, label), said];
}

export const failure = ({ message, id }) => note('failed', message, id && [' ', copyButton('Copy the error id', id)]);

export const facts = rows => h('dl', Object.entries(rows).map(([name, value]) => value && [h('dt', name), h('dd', value)]));

export function time(iso) {
  const element = h('time', { dateTime: iso, title: iso.replace('T', ' ').replace('Z', ' UTC') });
  retime(element);
  return element;
}

export function retime(element) {
  const minutes = (Date.parse(element.dateTime) - Date.now()) / 60000;
  const [unit, size] = [['day', 1440], ['hour', 60]].find(([, each]) => Math.abs(minutes) >= 2 * each) ?? ['minute', 1];
  if (Number.isNaN(minutes)) element.textContent = element.title;
  else if (Math.abs(minutes) < 1) element.textContent = minutes > 0 ? 'in less than a minute' : 'just now';
  else element.textContent = new Intl.RelativeTimeFormat('en').format(Math.round(minutes / size), unit);
}

export function table(columns, rows) {
  const cell = (value, index) => {
    const element = h('td', h('div', value));
    element.dataset.column = columns[index];
    return element;
  };
  return h('table', h('thead', h('tr', columns.map(name => h('th', name)))), h('tbody', rows.map(row => h('tr', row.map(cell)))));
}

/** A handler that runs one action at a time, and shows its failure in `outcome`. */
export function action(outcome, work) {
  return async event => {
    event.preventDefault();
    const control = event.currentTarget;
    if (control.ariaDisabled) return;
    control.ariaDisabled = true;
    fill(outcome);
    try {
      await work();
    } catch (error) {
      fill(outcome, failure(error));
    }
    control.ariaDisabled = null;
  };
}

export function download(name, text) {
  h('a', { download: name, href: URL.createObjectURL(new Blob([text])) }).click();
}

/** Shows a page, also if it is the current one. */
export function go(hash) {
  if (location.hash === hash) dispatchEvent(new Event('hashchange'));
  else location.hash = hash;
}

export function searchForm(page, label, query) {
  const input = h('input', { type: 'search', value: query.get('search') ?? '' });
  const onsubmit = event => {
    event.preventDefault();
    go(`#/${page}?${new URLSearchParams({ search: input.value })}`);
  };
  return h('form', { onsubmit }, h('label', label, input), h('button', 'Search'));
}

export const nextLink = (page, text, query, cursor) =>
  cursor && h('p', h('a', { href: `#/${page}?${new URLSearchParams({ search: query.get('search') ?? '', cursor })}` }, text));

/** A part of a page that is loaded again on each event and from time to time, and drawn again if it has changed. */
export async function live(load, draw) {
  const element = h('div.live');
  let shown;
  let started = 0;
  let drawn = 0;
  element.refresh = async () => {
    const turn = ++started;
    const data = await load();
    if (turn < drawn) return;
    drawn = turn;
    if (JSON.stringify(data) === shown) return;
    shown = JSON.stringify(data);
    const focused = element.contains(document.activeElement) && document.activeElement.outerHTML;
    const opened = [...element.querySelectorAll('details[open] > summary')].map(each => each.textContent);
    fill(element, draw(data));
    element.querySelectorAll('summary').forEach(each => { each.parentNode.open ||= opened.includes(each.textContent); });
    if (focused) [...element.querySelectorAll('a, button, input, summary')].find(each => each.outerHTML === focused)?.focus();
  };
  await element.refresh();
  return element;
}
