// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The action's reader of OpenPGP, with what gpg makes. FUZZ_ROUNDS makes the random search longer.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { after } from "node:test";
import { joinArmored, readCertificate } from "../target/ci/openpgp.js";
import { belongs, check, readPins } from "../target/ci/pinned.js";

const home = mkdtempSync(join(tmpdir(), "ring-")), TEXT = Buffer.from("Suite: stable\n- a list\n");
after(() => {
  execFileSync("gpgconf", ["--homedir", home, "--kill", "all"]);
  rmSync(home, { recursive: true, force: true });
});

function gpg(words, input) {
  return execFileSync("gpg", ["--homedir", home, "--batch", "--pinentry-mode=loopback", "--passphrase=", ...words.split(" ")], { input, stdio: "pipe" });
}

function fingerprints(name) {
  return Array.from(gpg(`--with-colons --list-keys ${name}`).toString().matchAll(/^fpr:+(\w+)/gm), (found) => found[1]);
}

function pinned(content) {
  writeFileSync(join(home, "pin"), content);
  return readPins(join(home, "pin"))[0];
}

// An offline primary key with two user IDs, a friend's certification, a revoked subkey, one for encryption, and one that signs.
gpg("--quick-generate-key project ed25519 cert");
gpg("--quick-generate-key friend ed25519 sign");
const [PRIMARY] = fingerprints("project");
for (const words of ["ed25519 sign", "cv25519 encr", "nistp256/ecdsa sign"]) gpg(`--quick-add-key ${PRIMARY} ${words}`);
gpg(`--quick-add-uid ${PRIMARY} second`);
gpg(`-u friend --quick-sign-key ${PRIMARY}`);
gpg(`--command-fd 0 --edit-key ${PRIMARY}`, "key 1\nrevkey\ny\n0\n\ny\nsave\n");
const SUBKEY = fingerprints("project").at(-1);
const BINARY = gpg("--export project"), ARMORED = gpg("--armor --export project").toString();

test("a certificate has its primary key, and the subkeys that are neither revoked nor of another type", async () => {
  const certificate = readCertificate(BINARY);
  assert.deepEqual(certificate.members.map(({ fingerprint }) => fingerprint), [PRIMARY, SUBKEY]);
  assert.ok(await belongs(certificate, certificate.members[1]));
  await check(certificate.members[1], { format: "openpgp-binary" }, [TEXT], gpg("-u project --detach-sign", TEXT));
});

test("a subkey that is appended to another certificate does not belong to it", async () => {
  const offset = /# off=(\d+).*\n:public sub key/.exec(gpg("--list-packets", BINARY).toString())[1];
  const forged = readCertificate(Buffer.concat([gpg("--export friend"), BINARY.subarray(Number(offset))]));
  assert.equal(forged.members[1].fingerprint, SUBKEY);
  assert.equal(await belongs(forged, forged.members[1]), false);
});

test("a certificate is read as people save it", () => {
  for (const content of [
    BINARY, `pub ed25519\nuid project\n\n${ARMORED}\nBest wishes\n`, `\ufeff${ARMORED}`, ARMORED.replaceAll("\n", "\r\n"), ARMORED.replaceAll("\n", "\r"),
    ARMORED.replaceAll("\n", " \n  "), ARMORED.replace("\n\n", "\nComment: ours\n\n"), Buffer.from(`\ufeff${ARMORED}`, "utf16le"),
  ]) {
    assert.equal(pinned(content).fingerprint, PRIMARY);
  }
});

test("a file that is no single certificate is refused with the cause", () => {
  for (const [content, cause] of [
    [gpg("--export"), /several certificates/], [ARMORED + ARMORED, /several certificates/], [ARMORED.slice(0, 300), /cut short/],
    [gpg("--export-secret-keys friend"), /private key/], [gpg("--armor --export-secret-keys friend"), /private key/], ["", /neither/],
    [Buffer.concat([BINARY, Buffer.alloc(1 << 20)]), /more than 1 MiB/],
  ]) {
    assert.throws(() => pinned(content), (error) => cause.test(error.cause.message));
  }
});

test("gpg finds both signatures in a joined document", () => {
  for (const command of ["--clear-sign", "--armor --detach-sign"]) {
    writeFileSync(join(home, "text"), TEXT);
    const joined = joinArmored(["project", "friend"].map((name) => gpg(`-u ${name} --digest-algo SHA256 ${command}`, TEXT).toString("latin1")));
    const status = gpg(`--status-fd 1 --verify -${command.includes("detach") ? ` ${join(home, "text")}` : ""}`, joined).toString();
    assert.equal(status.match(/GOODSIG/g).length, 2);
  }
});

test("no random change to a certificate or a signature breaks the reader, binds another key, or signs another text", async () => {
  let seed = 1;
  const random = (below) => (seed = seed * 48271 % 2147483647) % below;
  const changed = (original) => {
    const at = random(original.length), from = random(original.length);
    const middle = [Buffer.of(random(256)), Buffer.of(0xff), Buffer.of(0), Buffer.alloc(0), original.subarray(from, from + random(200))][random(5)];
    const next = Buffer.concat([original.subarray(0, at), middle, original.subarray(at + random(3))]);
    return next.length && random(2) ? changed(next) : next;
  };
  // A TypeError or a RangeError would be a slip of the reader. Those of node:crypto have a code.
  const refusal = (error) => assert.ok(error.constructor === Error || /^ERR_(CRYPTO|OSSL)/.test(error.code), error);
  const [, subkey] = readCertificate(BINARY).members, known = fingerprints("project");
  const signatures = Object.entries({ "openpgp-binary": "-b", "openpgp": "-ab", "openpgp-clear": "--clear-sign" })
    .map(([format, command]) => [format, gpg(`-u project ${command}`, TEXT)]);
  const readChanged = async () => {
    const certificate = readCertificate(changed(BINARY)), bound = [];
    for (const member of certificate.members) if (certificate.fingerprint === PRIMARY && await belongs(certificate, member)) bound.push(member);
    return bound;
  };
  for (let round = 0; round < Number(process.env.FUZZ_ROUNDS ?? 1000); round++) {
    for (const { fingerprint } of await readChanged().catch(refusal) ?? []) assert.ok(known.includes(fingerprint));
    const [format, signature] = signatures[round % signatures.length];
    await check(subkey, { format }, [TEXT], changed(signature)).catch(refusal);
    await check(subkey, { format }, [TEXT, Buffer.from("more")], changed(signature)).then(() => assert.fail(`round ${round}`), refusal);
  }
});
