// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// The step that signs. action.yml in the project's root describes its inputs.
import { Buffer } from "node:buffer";
import process from "node:process";
import { FILE_FORMATS } from "../src/files.ts";
import type { Client, Key, SignFilesOptions } from "../src/index.ts";
import { approved, patiently, TO_STOP_MS } from "./approval.ts";
import { signWithCommand } from "./command.ts";
import { joinArmored } from "./openpgp.ts";
import { select } from "./patterns.ts";
import { readPins, type Scheme } from "./pinned.ts";
import { ReleaseFile, writeAll } from "./release.ts";
import { required, runner, step } from "./runner.ts";
import { findSigners, type Signer } from "./signers.ts";

const HASHES = { sha256: "SHA-256", sha384: "SHA-384", sha512: "SHA-512" } as const;
// OpenPGP wants a hash that is as long as the curve.
const OPENPGP_HASHES: Record<string, string> = { secp384r1: "sha384", secp521r1: "sha512" };

function choice<T extends string>(name: string, values: readonly T[], usual: string): T {
  const given = runner.input(name) || usual;
  const value = values.find((each) => each === given);
  if (!value) throw new Error(`${name} must be one of ${values.join(", ")}, not ${given}`);
  return value;
}

function lines(input: string): string[] {
  return input.split("\n").map((line) => line.trim()).filter(Boolean);
}

/** A clear signature names one hash, so all keys use the longest that one of them needs. */
function chooseScheme(format: Scheme["format"], signers: Signer[]): Scheme & { hash: keyof typeof HASHES } {
  const needed = format === "bare" ? [] : signers.flatMap(({ pinned }) => OPENPGP_HASHES[pinned.key.asymmetricKeyDetails?.namedCurve ?? ""] ?? []);
  const hash = choice("hash", ["sha256", "sha384", "sha512"], needed.sort().at(-1) ?? "sha256");
  return { format, hash, pss: choice("pss", ["true", "false"], "false") === "true" };
}

function chooseFiles(format: Scheme["format"]): ReleaseFile[] {
  const [folder, output] = [runner.input("directory") || ".", runner.input("output")];
  const names = select(folder, lines(required("files")));
  if (output && names.length > 1) throw new Error(`output names one signature, but files matches ${names.length} files`);
  const suffix = format === "bare" || format === "openpgp-binary" ? ".sig" : ".asc";
  return names.map((name) => new ReleaseFile(folder, name, output || name + suffix));
}

function requestSignatures(key: Key, files: ReleaseFile[], options: SignFilesOptions, signal: AbortSignal): Promise<Buffer[]> {
  // A call that is under way when the job is cancelled gets some time, because only its answer names the request to withdraw.
  const later = new AbortController();
  signal.throwIfAborted();
  signal.addEventListener("abort", () => setTimeout(() => later.abort(), TO_STOP_MS).unref());
  return patiently(() => key.signFiles(files, { ...options, signal: later.signal }), signal);
}

function join({ format }: Scheme, signatures: Buffer[]): Buffer {
  if (signatures.length === 1 || format === "openpgp-binary") return Buffer.concat(signatures);
  return Buffer.from(joinArmored(signatures.map((each) => each.toString("latin1"))), "latin1");
}

async function sign(hsm: Client, signal: AbortSignal): Promise<void> {
  const pins = readPins(required("public-key")), format = choice("format", FILE_FORMATS, "bare"), files = chooseFiles(format);
  if (format === "bare" && pins.length > 1) throw new Error("only OpenPGP has room for the signatures of several keys: use a step for each key");
  const names = lines(runner.input("key") || "release");
  const signers = await patiently(() => findSigners(hsm, names, pins, format !== "bare", signal), signal), scheme = chooseScheme(format, signers);
  const keys = signers.map(({ key }) => `version ${key.version} of ${key.label}`).join(" and ");
  runner.report("info", `Signing ${files.length === 1 ? "1 file" : `${files.length} files`} with ${keys}.`);
  const options = { ...scheme, hash: HASHES[scheme.hash], purpose: runner.input("purpose") || undefined, timeoutMs: 120_000 };
  const signatures = await approved(hsm, signers.map(({ key }) => () => requestSignatures(key, files, options, signal)), signal);
  const pairs: [ReleaseFile, Buffer][] = [];
  for (const [i, file] of files.entries()) {
    const own = signatures.map((each) => each[i]!);
    for (const [k, { pinned }] of signers.entries()) await file.verify(pinned, scheme, own[k]!);
    signal.throwIfAborted();
    pairs.push([file, join(scheme, own)]);
  }
  writeAll(pairs, () => runner.output("signatures", files.map(({ output }) => output).join("\n")));
  for (const { output } of files) runner.report("info", `Wrote ${output}`);
}

const cancel = new AbortController();
for (const name of ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"]) process.on(name, () => cancel.abort());
// The command can be stopped after it has written the signatures, while it adds timestamps.
const [work, outcome] = runner.input("signing-file") ? [signWithCommand, ""] : [sign, ", and no signature was written"];
await step((hsm) => work(hsm, cancel.signal).catch((error: unknown) => {
  throw cancel.signal.aborted ? new Error(`the job was cancelled${outcome}`) : error;
}));
