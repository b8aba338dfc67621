// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The sign-in view: by passkey, or with an API token (docs/spec/people.md).

import { apiAs, fromBase64 } from './api.js';
import { action, command, h, note } from './dom.js';
import { canUsePasskeys, signChallenge } from './passkey.js';
import { FIRST, useApiToken, usePersonalSecret } from './session.js';

/** Takes up the sign-in that came with an invitation, if its passkey has been enrolled by now. */
export async function resumeFirstSignIn() {
  const first = localStorage.getItem(FIRST);
  if (first === null || !await apiAs(first, 'whoami').catch(() => false)) return false;
  usePersonalSecret(first);
  return true;
}

/** The request in the address chooses the token, should several know the passkey. */
async function signInByPasskey() {
  const { challenge } = await apiAs(null, 'sign-in/challenge');
  const hint = location.hash.match(/^#\/requests\/([0-9a-f-]{36})/)?.[1];
  const { secret } = await apiAs(null, 'sign-in', 'POST', { challenge, hint, ...await signChallenge(fromBase64(challenge)) });
  usePersonalSecret(secret);
}

/** @param {() => Promise<void> | void} done */
function tokenForm(done) {
  const input = h('input', { type: 'password', autocomplete: 'current-password', required: true, placeholder: 'fhsm_…' });
  const outcome = h('div');
  const onsubmit = action(outcome, async () => {
    const token = input.value.trim();
    if (!/^fhsm_[\w.-]+$/.test(token)) throw new Error('An API token begins with fhsm_. Never enter a PIN here.');
    await apiAs(token, 'whoami');
    useApiToken(token);
    await done();
  });
  return [h('form', { onsubmit }, h('label', 'API token', input), h('button', 'Sign in with the token')), outcome];
}

/** @param {() => Promise<void> | void} done is called once somebody has signed in */
export function signInPage(done) {
  const outcome = h('div');
  const onclick = action(outcome, async () => {
    await signInByPasskey();
    await done();
  });
  return h('div.narrow',
    h('h1', location.hash.startsWith('#/requests/') ? `Sign in to review ${/,\w/.test(location.hash) ? 'these requests' : 'this request'}` : 'Sign in'),
    canUsePasskeys()
      ? [h('p', 'Signing in approves nothing. This browser stays signed in for 30 days.'),
        h('div.actions', h('button.primary', { onclick }, 'Sign in with passkey')), outcome]
      : note('pending', 'Passkeys do not work in this browser, or at this address. Open the link in your usual browser, or use an API token.'),
    h('p.quiet', 'To act as a client, or if the browser does not offer your passkey, use an API token.'),
    tokenForm(done),
    h('details', h('summary', 'I have neither'),
      h('p', 'Ask your security officer, the person who manages FerroHSM, for an invitation:'),
      command('ferrohsm approver invite NAME --group GROUP')));
}
