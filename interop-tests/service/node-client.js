// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// node-vault logs in with a JWT, and uses a transit key across a rotation.
const assert = require('node:assert');
const vault = require('node-vault')();

(async () => {
  await vault.jwtLogin({ role: 'app', jwt: process.env.JWT });
  await vault.write('transit/keys/node', {});
  const { data: first } = await vault.encryptData({ name: 'node', plaintext: 'aGk=' });
  await vault.write('transit/keys/node/rotate', {});
  const { data: second } = await vault.write('transit/rewrap/node', { ciphertext: first.ciphertext });
  assert.match(second.ciphertext, /^vault:v2:/);
  assert.equal((await vault.decryptData({ name: 'node', ciphertext: second.ciphertext })).data.plaintext, 'aGk=');
  assert.ok((await vault.tokenRenewSelf()).auth.lease_duration > 0);
  await vault.write('transit/keys/node/config', { deletion_allowed: true });
  await vault.delete('transit/keys/node');
  console.log('logged in, encrypted, rotated, decrypted and deleted');
})();
