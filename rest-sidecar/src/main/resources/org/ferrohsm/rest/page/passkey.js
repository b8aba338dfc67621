// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Creates passkeys, and signs votes with them (docs/spec/approval.md, "Passkeys").

import { fromBase64, fromHex, sha256, toBase64, toHex } from './api.js';
import { action, command, download, fill, grouped, h, note } from './dom.js';

const VERDICTS = { approve: 1, deny: 2, revoke: 3 };
const ALGORITHMS = { ES256: -7, EdDSA: -8, RS256: -257 };
const FLAGS_AT = 32;
const SYNCED = 0x08;

const random = () => crypto.getRandomValues(new Uint8Array(32));

function refused(error) {
  throw new Error(error.name === 'SecurityError' || /certificate/i.test(error.message)
    ? 'Passkeys need a host name and a certificate that this browser trusts. Nothing was changed.'
    : 'The passkey prompt was cancelled or timed out. Nothing was changed.');
}

export async function signVote(request, verdict, passkeys) {
  const time = Date.now();
  const fields = new DataView(new ArrayBuffer(9));
  fields.setUint8(0, VERDICTS[verdict]);
  fields.setBigUint64(1, BigInt(time));
  const { rawId, response } = await navigator.credentials.get({
    publicKey: {
      challenge: await sha256('ferrohsm-approval-vote-v2\0', fromHex(request.digest), fields),
      allowCredentials: passkeys.map(key => ({ type: 'public-key', id: fromBase64(key.id) })),
      userVerification: 'required',
    },
  }).catch(refused);
  return {
    verdict,
    time,
    passkey: toBase64(rawId),
    authenticatorData: toBase64(response.authenticatorData),
    clientData: toBase64(response.clientDataJSON),
    signature: toBase64(response.signature),
  };
}

async function create(person) {
  const name = `${person} (FerroHSM votes)`;
  const { rawId, response } = await navigator.credentials.create({
    publicKey: {
      challenge: random(),
      rp: { name: 'FerroHSM' },
      user: { id: random(), name, displayName: name },
      pubKeyCredParams: Object.values(ALGORITHMS).map(alg => ({ type: 'public-key', alg })),
      authenticatorSelection: { userVerification: 'required' },
    },
  }).catch(refused);
  const kind = new Uint8Array(response.getAuthenticatorData())[FLAGS_AT] & SYNCED ? 'synced' : 'device';
  const file = `ferrohsm-passkey 1 ${location.origin} ${kind}\n${toBase64(rawId)}\n${toBase64(response.getPublicKey())}\n`;
  return [
    note('pending', 'Your passkey has been created. It can vote after these three steps.'),
    h('ol',
      h('li', h('button.small', { onclick: () => download(`${person}.passkey`, file) }, `Download ${person}.passkey`),
        'and send it to your security officer. It contains no secret.'),
      h('li', 'They run this command, with your group of approvers as GROUP:', command(`ferrohsm approver enroll ${person}-passkey --person ${person} --public ${person}.passkey --group GROUP`)),
      h('li', 'Check with them, in person or by phone, that the command shows this fingerprint: ',
        h('div', grouped(toHex(await sha256(response.getPublicKey())).slice(0, 24))))),
    h('p', 'Then open the request again. It will have an Approve button.'),
  ];
}

export function passkeyPage(me) {
  const outcome = h('div');
  const onclick = action(outcome, async () => {
    fill(outcome, await create(me.owners[0]));
    button.remove();
    outcome.querySelector('button').focus();
  });
  const button = h('button.primary', { onclick }, 'Create a passkey');
  return [
    h('h1', 'Set up a passkey for voting'),
    h('p', 'A passkey lets you approve requests with your fingerprint, face or security key. Do not save it in a vault that you share with others.'),
    h('p', 'Every later use of it is a vote. If it is requested when you have not just pressed Approve, Deny or Revoke, cancel and tell your security officer.'),
    button,
    outcome,
  ];
}
