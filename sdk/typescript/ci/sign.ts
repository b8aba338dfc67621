// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The step that signs. action.yml in the project's root describes its inputs.
import type { Buffer } from "node:buffer";
import process from "node:process";
import { FILE_FORMATS } from "../src/files.ts";
import { ApprovalRequired, type Client, type Key, type SignFilesOptions } from "../src/index.ts";
import { approved, patiently } from "./approval.ts";
import { readCertificate } from "./openpgp.ts";
import { select } from "./patterns.ts";
import { type PinnedKey, readPinned, type Scheme } from "./pinned.ts";
import { ReleaseFile, writeAll } from "./release.ts";
import { required, runner, step } from "./runner.ts";

// GitHub kills a step ten seconds after it has asked it to stop.
const TO_STOP_MS = 4000;
const HASHES = { sha256: "SHA-256", sha384: "SHA-384", sha512: "SHA-512" } as const;
// OpenPGP wants a hash that is as long as the curve.
const OPENPGP_HASHES: Record<string, string> = { secp384r1: "sha384", secp521r1: "sha512" };

function choice<T extends string>(name: string, values: readonly T[], usual: string): T {
  const given = runner.input(name) || usual;
  const value = values.find((each) => each === given);
  if (!value) throw new Error(`${name} must be one of ${values.join(", ")}, not ${given}`);
  return value;
}

function chooseScheme({ key }: PinnedKey): Scheme & { hash: keyof typeof HASHES } {
  const format = choice("format", FILE_FORMATS, "bare");
  const usual = format === "bare" ? undefined : OPENPGP_HASHES[key.asymmetricKeyDetails?.namedCurve ?? ""];
  const hash = choice("hash", ["sha256", "sha384", "sha512"], usual ?? "sha256");
  return { format, hash, pss: choice("pss", ["true", "false"], "false") === "true" };
}

function chooseFiles({ format }: Scheme): ReleaseFile[] {
  const [folder, output] = [runner.input("directory") || ".", runner.input("output")];
  const names = select(folder, required("files").split("\n").map((line) => line.trim()).filter(Boolean));
  if (output && names.length > 1) throw new Error(`output names one signature, but files matches ${names.length} files`);
  const suffix = format === "bare" || format === "openpgp-binary" ? ".sig" : ".asc";
  return names.map((name) => new ReleaseFile(folder, name, output || name + suffix));
}

/** The pinned key is the job's last guard against a swapped key, so only a rotation is a reason to change it. */
async function mismatch(hsm: Client, key: Key, pinned: PinnedKey, signal: AbortSignal): Promise<string> {
  const { versions } = await hsm.keyInfo(key.label, { signal });
  for (const { version } of versions.filter((each) => each.version < key.version).reverse()) {
    if ((await hsm.key(key.label, { version, signal })).publicKey.equals(pinned.key)) {
      return `that is version ${version}, so the key was rotated. Once its administrators confirm that, commit the new public key`;
    }
  }
  return "that matches no version, so the key was replaced, or this is the wrong key or service. "
    + "Keep public-key as it is, and tell the key's administrators";
}

/** Nobody should be asked to approve signatures that will be thrown away. */
async function findKey(hsm: Client, pinned: PinnedKey, { format }: Scheme, signal: AbortSignal): Promise<Key> {
  const key = await hsm.key(runner.input("key") || "release", { signal });
  const name = `version ${key.version} of the key ${key.label}`;
  if (!key.publicKey.equals(pinned.key)) {
    throw new Error(`${name} is not the key in public-key: ${await mismatch(hsm, key, pinned, signal)}`);
  }
  if (pinned.fingerprint && format !== "bare") {
    const { fingerprint } = readCertificate(await key.openPgpCertificate({ signal }));
    if (fingerprint !== pinned.fingerprint) {
      throw new Error(`${name} has the fingerprint ${fingerprint}, but public-key has ${pinned.fingerprint}`);
    }
  }
  return key;
}

async function requestSignatures(
  hsm: Client, key: Key, files: ReleaseFile[], options: SignFilesOptions, signal: AbortSignal,
): Promise<Buffer[]> {
  // A call that is under way when the job is cancelled gets some time, because only its answer names the request to withdraw.
  const later = new AbortController();
  signal.throwIfAborted();
  signal.addEventListener("abort", () => setTimeout(() => later.abort(), TO_STOP_MS).unref());
  try {
    return await patiently(() => key.signFiles(files, { ...options, signal: later.signal }), signal);
  } catch (error) {
    if (!(error instanceof ApprovalRequired)) throw error;
    return approved(hsm, error as ApprovalRequired<Buffer[]>, signal);
  }
}

async function sign(hsm: Client, signal: AbortSignal): Promise<void> {
  const pinned = readPinned(required("public-key")), scheme = chooseScheme(pinned), files = chooseFiles(scheme);
  const key = await patiently(() => findKey(hsm, pinned, scheme, signal), signal);
  runner.report("info", `Signing ${files.length === 1 ? "1 file" : `${files.length} files`} with version ${key.version} of ${key.label}.`);
  const options = { ...scheme, hash: HASHES[scheme.hash], purpose: runner.input("purpose") || undefined, timeoutMs: 120_000 };
  const signatures = await requestSignatures(hsm, key, files, options, signal);
  const pairs = files.map((file, i): [ReleaseFile, Buffer] => [file, signatures[i]!]);
  for (const [file, signature] of pairs) {
    await file.verify(pinned, scheme, signature);
    signal.throwIfAborted();
  }
  writeAll(pairs, () => runner.output("signatures", files.map(({ output }) => output).join("\n")));
  for (const { output } of files) runner.report("info", `Wrote ${output}`);
}

const cancel = new AbortController();
for (const name of ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"]) process.on(name, () => cancel.abort());
await step((hsm) => sign(hsm, cancel.signal).catch((error: unknown) => {
  throw cancel.signal.aborted ? new Error("the job was cancelled, and no signature was written") : error;
}));
