// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Calls to the service.

import { forget, secret } from './session.js';

export const api = (...call) => apiAs(secret(), ...call);

/**
 * A call with a credential, or with none if that is null.
 * @param {unknown} body
 */
export async function apiAs(credential, path, method = 'GET', body = undefined, headers = {}) {
  const isFile = body instanceof Blob;
  const response = await fetch(`/api/v1/${path}`, {
    method,
    headers: { ...headers, ...(credential && { Authorization: `Bearer ${credential}` }), 'Content-Type': isFile ? 'text/plain' : 'application/json' },
    body: isFile ? body : JSON.stringify(body),
    signal: AbortSignal.timeout(30000),
  }).catch(() => {
    throw Object.assign(new Error(`The service did not answer.${method === 'GET' ? '' : ' Reload the page to see whether anything changed.'}`), { status: 0 });
  });
  const content = await (response.headers.get('Content-Type')?.match(/json($|;)/) ? response.json() : response.text());
  if (response.ok && method !== 'GET') warn(response.headers.get('FerroHSM-Warning'));
  if (response.ok) return content;
  if (response.status === 401) forget(credential);
  const detail = content.detail ?? `the service answered ${response.status}`;
  const effect = method !== 'GET' && content.effect === 'none' ? ' Nothing was changed.' : '';
  throw Object.assign(new Error(`${detail[0].toUpperCase()}${detail.slice(1)}.${effect}`), { status: response.status, id: response.status >= 500 && content.instance?.slice('urn:uuid:'.length) });
}

/**
 * Shows that a change is in no backup yet, until the next change.
 * @param {string | null} text
 */
function warn(text) {
  const note = document.querySelector('#unsaved');
  if (note) note.textContent = text ? `${text[0].toUpperCase()}${text.slice(1)}.` : '';
}

/** Why the service cannot use keys, if it can say. */
export const notReady = () => fetch('/health/ready', { signal: AbortSignal.timeout(5000) })
  .then(response => response.json()).then(health => health.detail, () => undefined);

/** Calls `changed` whenever the open requests change, until the service ends the stream or `signal` aborts it. */
export async function watchRequests(signal, changed) {
  const response = await fetch('/api/v1/events', { headers: { Authorization: `Bearer ${secret()}` }, signal });
  if (!response.ok) return;
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    if (/\d/.test(part.value)) await changed();
  }
}

export const toHex = bytes => Array.from(new Uint8Array(bytes), byte => byte.toString(16).padStart(2, '0')).join('');
export const fromHex = text => Uint8Array.from(text.match(/../g), pair => parseInt(pair, 16));
export const toBase64 = bytes => btoa(String.fromCharCode(...new Uint8Array(bytes)));
export const fromBase64 = text => Uint8Array.from(atob(text), character => character.charCodeAt(0));
export const sha256 = async (...parts) => crypto.subtle.digest('SHA-256', await new Blob(parts).arrayBuffer());
