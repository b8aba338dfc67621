// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The action against a real service. `make releases` runs it with `setup`, restarts and the GitLab component.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import * as crypto from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "node:test";
import { verifyMu } from "../target/ci/mldsa.js";
import { certificatesIn } from "../target/ci/openpgp.js";
import { select } from "../target/ci/patterns.js";
import { check, readPins } from "../target/ci/pinned.js";
import { rawKey, startMu } from "../target/src/mu.js";
import { unfinishedHash } from "../target/src/sha2.js";
import { approve, hsm, newLabel } from "./service.mjs";
import { act, folderWith, workload } from "./step.mjs";

const TEXT = "Origin: Acme \t\n- a list\r\n-----BEGIN PGP SIGNATURE-----\n\nFrom Zürich\n\n";

async function withOpenPgp(type) {
  const key = await hsm.createKey(newLabel(), type, { usage: "sign" });
  return { key, certificate: await key.setOpenPgpCertificate({ userId: "Acme <release@example.org>" }) };
}

test("an unfinished hash of padded data begins with its digest", async () => {
  for (const [hash, block] of [["sha256", 64], ["sha384", 128], ["sha512", 128]]) {
    for (let length = 0; length < 600; length += 7) {
      const padded = Buffer.alloc(Math.ceil((length + 1 + block / 8) / block) * block).fill(crypto.hash("sha1", `${length}`), 0, length);
      const digest = crypto.hash(hash, padded.subarray(0, length), "buffer");
      padded[length] = 0x80;
      padded.writeUInt32BE(8 * length, padded.length - 4);
      const state = await unfinishedHash(hash, [padded.subarray(0, length), padded.subarray(length)]);
      assert.deepEqual(state.subarray(0, digest.length), digest);
    }
  }
});

test("patterns select files below one folder, and one that selects nothing is an error", (t) => {
  const folder = folderWith(t, Object.fromEntries(["a.jar", "a+[1].pom", "x/b.jar", "x/y/c.jar", ".git/d.jar"].map((name) => [name, ""])));
  assert.deepEqual(select(folder, ["**/*.jar", "./a+[?].pom", "!x/y/**", "x\\b.jar"]), ["a+[1].pom", "a.jar", "x/b.jar"]);
  assert.throws(() => select(folder, ["*.jar", "*.war"]), /matches \*\.war/);
  assert.throws(() => select(folder, ["x"]), /no file/);
  assert.throws(() => select(folder, ["x/../a.jar"]), /relative path/);
  assert.throws(() => select(folder, ["a.jar", "!*"]), /leave no file/);
});

test("gpgv and node:crypto accept what the action writes with every kind of key", async (t) => {
  for (const [type, formats] of Object.entries({
    "rsa:2048": ["openpgp", "bare"], "ed25519": ["openpgp-binary", "openpgp-clear", "bare"], "ec:P-384": ["openpgp"], "ec:P-521": ["openpgp-clear"],
  })) {
    const { key, certificate } = await withOpenPgp(type);
    for (const format of formats) {
      const keyring = Buffer.from(/\n\r?\n(.*?)\n[=-]/s.exec(certificate)[1], "base64");
      const folder = folderWith(t, { "Release": TEXT, "key.asc": certificate, "key.gpg": keyring });
      const { code, log } = await act(t, folder, { "key": key.label, "public-key": "key.asc", "files": "Release", format, "output": "out" });
      assert.equal(code, 0, log);
      if (format === "bare") assert.ok(await key.verify(TEXT, readFileSync(join(folder, "out"))));
      else execFileSync("gpgv", ["--homedir", ".", "--keyring", "./key.gpg", "out", ...format.endsWith("clear") ? [] : ["Release"]],
        { cwd: folder, stdio: "pipe" });
    }
  }
});

test("a step signs with each version that it pins, and a user needs only one of the keys", async (t) => {
  const [old, next] = [await withOpenPgp("rsa:2048"), await withOpenPgp("ec:P-384")], rings = {};
  for (const [name, { certificate }] of Object.entries({ old, next })) [rings[`${name}.gpg`]] = certificatesIn(certificate);
  const pins = `KEYS\n${readPins(next.certificate)[0].fingerprint.toLowerCase()}`, key = `${old.key.label}@1\n${next.key.label}`;
  for (const format of ["openpgp", "openpgp-binary", "openpgp-clear"]) {
    const folder = folderWith(t, { Release: TEXT, KEYS: `Our key:\n${old.certificate}Thanks\n`, ...rings });
    const { code, log } = await act(t, folder, { key, "public-key": pins, "files": "Release", format, "output": "out" });
    assert.equal(code, 0, log);
    for (const ring of Object.keys(rings)) {
      const words = ["--homedir", ".", "--status-fd", "1", "--keyring", `./${ring}`, "out", ...format.endsWith("clear") ? [] : ["Release"]];
      assert.match(spawnSync("gpgv", words, { cwd: folder, encoding: "utf8" }).stdout, /GOODSIG/);
    }
  }
  const folder = folderWith(t, { Release: TEXT }), inputs = { key, "files": "Release", "format": "openpgp", "public-key": old.certificate };
  assert.match((await act(t, folder, inputs)).log, /no line of public-key is the key/);
  assert.match((await act(t, folder, { ...inputs, "format": "bare", "public-key": old.certificate + next.certificate })).log, /only OpenPGP/);
});

test("a signature is refused for another key, for other data, with additions, and if any byte that it covers is wrong", async () => {
  const [{ key, certificate }, other] = [await withOpenPgp("ec:P-256"), await withOpenPgp("ec:P-256")];
  for (const format of ["bare", "openpgp", "openpgp-binary", "openpgp-clear"]) {
    const [signature] = await key.signFiles([{ name: "Release", content: TEXT }], { format });
    const verify = (pin, text, signed) => check(readPins(pin)[0].keys[0], { format, hash: "sha256" }, [Buffer.from(text)], signed);
    await verify(certificate, TEXT, signature);
    await verify(key.publicPem, TEXT, signature);
    await assert.rejects(verify(other.certificate, TEXT, signature), /another key|fingerprint/);
    await assert.rejects(verify(other.key.publicPem, TEXT, signature), /another key/);
    await assert.rejects(verify(certificate, `${TEXT}more`, signature), /other data|another text/);
    for (const parts of [[signature, signature], [Buffer.from("more\n"), signature], [signature, Buffer.from("more\n")]]) {
      await assert.rejects(verify(certificate, TEXT, Buffer.concat(parts)), Error);
    }
    if (format !== "openpgp-binary") continue;
    const hashedEnd = 8 + signature.readUInt16BE(6), numbers = hashedEnd + 2 + signature.readUInt16BE(hashedEnd) + 2;
    for (let at = 0; at < signature.length; at++) {
      await assert.rejects(verify(certificate, TEXT, signature.subarray(0, at)), Error);
      const damaged = Buffer.from(signature).fill(signature[at] ^ 0x20, at, at + 1);
      if (at < hashedEnd || at >= numbers) await assert.rejects(verify(certificate, TEXT, damaged), Error);
    }
  }
});

test("one approval covers a set, and a change, a cancellation or a signature in the way leaves none of it", async (t) => {
  const key = await hsm.key("guarded"), inputs = { "key": "guarded", "public-key": key.publicPem, "files": "*.jar" };
  const start = async (whileWaiting) => {
    const folder = folderWith(t, { "a.jar": newLabel(), "b.jar": "" });
    return { folder, ...await act(t, folder, inputs, (request, child) => whileWaiting(request, child, folder)) };
  };
  const signed = await start(approve);
  assert.deepEqual([signed.code, signed.files], [0, ["a.jar", "a.jar.sig", "b.jar", "b.jar.sig"]], signed.log);
  assert.ok(await key.verify("", readFileSync(join(signed.folder, "b.jar.sig"))));
  for (const [name, cause, left] of [["b.jar", /b\.jar has changed/, []], ["b.jar.sig", /EEXIST/, ["b.jar.sig"]]]) {
    const { code, log, files } = await start((request, _, folder) => {
      writeFileSync(join(folder, name), "new");
      return approve(request);
    });
    assert.deepEqual([code, files], [1, ["a.jar", "b.jar", ...left]], log);
    assert.match(log, cause);
  }
  let id;
  const cancelled = await start((request, child) => {
    id = request;
    child.kill("SIGINT");
  });
  const { state } = await workload.request(id);
  assert.deepEqual([cancelled.code, cancelled.files, state], [1, ["a.jar", "b.jar"], "superseded"]);
});

async function stepWithTwoKeys() {
  const keys = await Promise.all(["ed25519", "ec:P-256"].map((type) => hsm.createKey(newLabel(), type, { tags: ["guarded"] })));
  const certificates = [];
  for (const key of keys) {
    const pending = await key.setOpenPgpCertificate({ userId: "Acme <release@example.org>" }).catch((error) => error);
    await approve(pending.request);
    certificates.push(await pending.result());
  }
  return { "key": keys.map(({ label }) => label).join("\n"), "public-key": certificates.join(""), "files": "Release", "format": "openpgp" };
}

test("a step with several keys ends when its second request is denied, and withdraws the first", async (t) => {
  const deny = (ids) => fetch(`${process.env.FERROHSM_TEST_CONTROL}/deny/${ids.split(",")[1]}`, { method: "POST" });
  const { code, log, files, outputs } = await act(t, folderWith(t, { Release: TEXT }), await stepWithTwoKeys(), deny);
  assert.deepEqual([code, files], [1, ["Release"]], log);
  assert.ok(log.includes(`${outputs.request[1]} is denied`) && log.includes(`Withdrew the request ${outputs.request[0]}`), log);
});

test("a step with several keys ends when its second key is suspended", async (t) => {
  const inputs = await stepWithTwoKeys();
  const { code, log, files, outputs } = await act(t, folderWith(t, { Release: TEXT }), inputs, () => hsm.suspend(inputs.key.split("\n")[1]));
  assert.deepEqual([code, files], [1, ["Release"]], log);
  assert.ok(log.includes(`${outputs.request[1]} was withdrawn, or closed`) && log.includes(`Withdrew the request ${outputs.request[0]}`), log);
});

test("a step with several keys prints one link for all its requests", async (t) => {
  const inputs = await stepWithTwoKeys(), links = [];
  const { code, log, files, outputs } = await act(t, folderWith(t, { Release: TEXT }), inputs, (ids) => {
    links.push(ids);
    return approve(ids);
  });
  assert.deepEqual([code, files, outputs.request.length, links], [0, ["Release", "Release.asc"], 2, [outputs.request.join(",")]], log);
  assert.ok(log.includes(`::notice title=FerroHSM::Waiting for approval: ${process.env.FERROHSM_URL}/#/requests/${links[0]}\n`), log);
});

test("a mistake is named before anybody is asked to vote", async (t) => {
  const folder = folderWith(t, { "a.jar": "", "b.jar": "", "b.jar.sig": "" });
  const usual = { "key": "guarded", "public-key": (await hsm.key("guarded")).publicPem, "files": "a.jar" };
  for (const [inputs, cause] of [
    [{ "public-key": (await hsm.key("ec")).publicPem }, /is the key in public-key: that matches no version, so the key was replaced/],
    [{ "public-key": "" }, /public-key is missing/],
    [{ files: "*.jar" }, /b\.jar\.sig already exists/],
    [{ files: "*.jar", output: "one" }, /matches 2 files/],
    [{ format: "openpgp" }, /certificate/],
    [{ format: "pgp\n::stop-commands::100%" }, /^::error title=FerroHSM::format must be .*, not pgp ::stop-commands::100%25$/],
  ]) {
    const { code, log } = await act(t, folder, { ...usual, ...inputs });
    assert.equal(code, 1);
    assert.match(log, cause);
  }
});

test("ML-DSA signs a set of any size, and no damaged signature verifies", async () => {
  for (const type of ["ml-dsa:44", "ml-dsa:65", "ml-dsa:87"]) {
    const key = await hsm.createKey(newLabel(), type), raw = rawKey(key.publicPem), mu = startMu(raw).update(TEXT).digest();
    const small = Array.from({ length: 20 }, (_, i) => ({ name: `${i}`, content: TEXT }));
    const signatures = await key.signFiles([{ name: "large", content: Buffer.alloc(2 ** 21) }, ...small]), signature = signatures[1];
    assert.ok(await key.verify(TEXT, signature));
    assert.deepEqual(signatures.map((each) => verifyMu(raw, mu, each)), [false, ...small.map(() => true)]);
    assert.ok(verifyMu(raw, mu, (await key.signFiles(small.slice(0, 1)))[0]));
    for (let at = 0; at < signature.length; at += at < signature.length - 300 ? 199 : 7) {
      assert.ok(!verifyMu(raw, mu, Buffer.from(signature).fill(signature[at] ^ 1, at, at + 1)), `${type}, byte ${at}`);
    }
    assert.ok(!verifyMu(raw, mu, Buffer.concat([signature, Buffer.of(0)])));
  }
});

test("the action signs a large file with ML-DSA", async (t) => {
  const key = await hsm.createKey(newLabel(), "ml-dsa:65"), large = Buffer.alloc(2 ** 21 + 1), folder = folderWith(t, { large });
  const { code, log } = await act(t, folder, { "key": key.label, "public-key": key.publicPem, "files": "large" });
  assert.equal(code, 0, log);
  assert.ok(crypto.verify(null, large, key.publicKey, readFileSync(join(folder, "large.sig"))));
});

test("a set past a limit is refused before it is read", async () => {
  const key = await hsm.key("ed"), unread = { name: "b", content: () => assert.fail("it was read") };
  await assert.rejects(key.signFiles(Array(1001).fill(unread)), /1 to 1000 files/);
  await assert.rejects(key.signFiles([{ name: "a", content: Buffer.alloc(2 ** 21 + 1) }, unread]), /2 MiB together/);
});
