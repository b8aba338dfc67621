// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Finds the versions that the repository has pinned. Nobody should be asked to approve signatures that will be thrown away.
import { Buffer } from "node:buffer";
import { type Client, type Key, NotFound } from "../src/index.ts";
import { type Certificate, certificatesIn, readCertificate } from "./openpgp.ts";
import { belongs, type Pin, type PinnedKey } from "./pinned.ts";

/** A version, and the key that its signatures must verify with. */
export interface Signer {
  key: Key;
  pinned: PinnedKey;
}

interface Version {
  /** As in the input `key`. */
  name: string;
  label: string;
  version: number;
  state: string;
}

/** One version for each pin: the newest active one that matches. */
export async function findSigners(hsm: Client, names: string[], pins: Pin[], isOpenPgp: boolean, signal: AbortSignal): Promise<Signer[]> {
  const versions: Version[] = [], found = new Map<Version, Signer>();
  for (const name of names) versions.push(...await versionsOf(hsm, name, signal));
  for (const pin of pins) found.set(...await findPinned(hsm, versions, pin, isOpenPgp, signal));
  const unpinned = names.find((name) => ![...found.keys()].some((each) => each.name === name));
  if (unpinned) throw new Error(`no line of public-key is the key ${unpinned}: give one for each key`);
  return [...found.values()];
}

/** Newest first. */
async function versionsOf(hsm: Client, name: string, signal: AbortSignal): Promise<Version[]> {
  const [, family, number] = /^(.+)@([1-9]\d*)$/.exec(name) ?? [];
  const numbered = family ? await hsm.keyInfo(family, { signal }).catch(unlessMissing) : undefined;
  const { label, versions } = numbered ?? await hsm.keyInfo(name, { signal });
  const wanted = versions.filter(({ version }) => !numbered || version === Number(number));
  if (!wanted.length) throw new Error(`the key ${label} has no version ${number ?? ""}`);
  return wanted.map(({ version, state }) => ({ name, label, version, state })).reverse();
}

function unlessMissing(error: unknown): undefined {
  if (!(error instanceof NotFound)) throw error;
}

/** The pin is the job's last guard against a swapped key, so only a rotation is a reason to change it. */
async function findPinned(hsm: Client, versions: Version[], pin: Pin, isOpenPgp: boolean, signal: AbortSignal): Promise<[Version, Signer]> {
  let cause;
  for (const each of [...versions.filter(isActive), ...versions.filter((other) => !isActive(other))]) {
    const key = await hsm.key(each.label, { version: each.version, signal }), pinned = await match(key, pin, signal);
    if (!pinned) continue;
    if (!isActive(each)) {
      cause ??= each.state === "retired" && each !== versions[0]
        ? `that is version ${each.version}, so the key was rotated. Once its administrators confirm that, commit the new public key`
        : `that is version ${each.version}, which is ${each.state}. Ask the key's administrators`;
    } else if (!isOpenPgp || !pin.keys.length || await isStillMember(key, pin, signal)) {
      return [each, { key, pinned }];
    } else {
      cause ??= `that is version ${each.version}, which is revoked. Once the key's administrators confirm that, commit the new certificate`;
    }
  }
  cause ??= "that matches no version, so the key was replaced, or this is the wrong key or service. "
    + "Keep public-key as it is, and tell the key's administrators";
  throw new Error(`no active version of ${[...new Set(versions.map(({ name }) => name))].join(" or ")} is the key in public-key: ${cause}`);
}

function isActive({ state }: Version): boolean {
  return state === "active";
}

async function certificateOf(key: Key, signal: AbortSignal): Promise<Certificate> {
  return readCertificate(Buffer.concat(certificatesIn(await key.openPgpCertificate({ signal }))));
}

/** With only a fingerprint, the service's certificate is believed as far as the key with that fingerprint has signed it. */
async function match(key: Key, pin: Pin, signal: AbortSignal): Promise<PinnedKey | undefined> {
  if (pin.keys.length) return pin.keys.find((each) => each.key.equals(key.publicKey));
  const served = await certificateOf(key, signal).catch(unlessMissing), own = served?.members.find((each) => each.key.equals(key.publicKey));
  if (!served || !own) return undefined;
  return own.fingerprint === pin.fingerprint || (served.fingerprint === pin.fingerprint && await belongs(served, own)) ? own : undefined;
}

/** A pinned certificate also pins the fingerprint, and can be older than the revocation of a subkey. */
async function isStillMember(key: Key, pin: Pin, signal: AbortSignal): Promise<boolean> {
  const { fingerprint, members } = await certificateOf(key, signal);
  if (pin.fingerprint && fingerprint !== pin.fingerprint) {
    throw new Error(`version ${key.version} of the key ${key.label} has the fingerprint ${fingerprint}, but public-key has ${pin.fingerprint}`);
  }
  return members.some((each) => each.key.equals(key.publicKey));
}
