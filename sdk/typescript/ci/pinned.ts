// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import { Buffer } from "node:buffer";
import { constants, createHash, createPublicKey, createVerify, type KeyObject, verify } from "node:crypto";
import { readFileSync } from "node:fs";
import { buffer } from "node:stream/consumers";
import type { FileFormat } from "../src/index.ts";
import { rawKey, startMu } from "../src/mu.ts";
import { verifyMu } from "./mldsa.ts";
import { canonical, type Certificate, certificatesIn, dearmor, type Member, readCertificate, readClear, readSignature, type Signature } from "./openpgp.ts";

/** What the repository trusts: some keys, an OpenPGP fingerprint, or both. */
export interface Pin {
  keys: PinnedKey[];
  fingerprint?: string;
}

/** A key that a signature must verify with. It has a fingerprint if it is from an OpenPGP certificate. */
export interface PinnedKey {
  key: KeyObject;
  fingerprint?: string;
}

export interface Scheme {
  format: FileFormat;
  /** As node:crypto names it. */
  hash: string;
  pss: boolean;
}

// The headers of a public or secret key's packet.
const BINARY_STARTS = [0x94, 0x95, 0x98, 0x99, 0xc5, 0xc6];

type Parts = AsyncIterable<Buffer> | Buffer[];

/** Takes a path or a fingerprint on each line, or the text of a key or of several OpenPGP certificates. */
export function readPins(input: string): Pin[] {
  if (input.includes("-----BEGIN ")) return usable("this text", () => pinsIn(input));
  return input.split("\n").map((line) => line.trim()).filter(Boolean).flatMap((line) => {
    const fingerprint = /^(?:0x)?([0-9a-f]{40})$/i.exec(line.replaceAll(" ", ""))?.[1];
    return fingerprint ? [{ keys: [], fingerprint: fingerprint.toUpperCase() }] : usable(line, () => [pinInFile(readFileSync(line))]);
  });
}

function usable(name: string, read: () => Pin[]): Pin[] {
  try {
    return read();
  } catch (cause) {
    throw new Error(`public-key: cannot use ${name}. Commit the output of \`ferrohsm key export\``, { cause });
  }
}

function pinInFile(content: Buffer): Pin {
  if (BINARY_STARTS.includes(content[0] ?? 0)) return pinOf(content);
  // What is read is ASCII, which UTF-16 only pads with zeros.
  const [pin, second] = pinsIn(content.toString("latin1").replaceAll("\0", ""));
  if (second) throw new Error("it has several certificates: give each in a file of its own");
  return pin!;
}

function pinsIn(text: string): Pin[] {
  if (text.includes("PRIVATE KEY")) throw new Error("it is a private key");
  const certificates = certificatesIn(text), start = text.indexOf("-----BEGIN ");
  if (start < 0) throw new Error("it is neither PEM nor an OpenPGP certificate");
  return certificates.length ? certificates.map(pinOf) : [{ keys: [{ key: createPublicKey(text.slice(start)) }] }];
}

function pinOf(packets: Buffer): Pin {
  const { fingerprint, members } = readCertificate(packets);
  return { keys: members, fingerprint };
}

/** Whether a key is the certificate's primary key, or a subkey that the primary key has signed. */
export async function belongs({ fingerprint, members: [primary] }: Certificate, { binding }: Member): Promise<boolean> {
  if (!binding) return true;
  if (primary?.fingerprint !== fingerprint) return false;
  for (const packet of binding.packets) {
    try {
      if (await verifyOpenPgp({ key: primary.key }, [binding.signed], readSignature(packet))) return true;
    } catch {
      // An early binding can have SHA-1, and a later one a better hash.
    }
  }
  return false;
}

/** Throws the reason unless `signed` is what a signature file for the content should hold. */
export async function check(pinned: PinnedKey, { format, hash, pss }: Scheme, content: Parts, signed: Buffer): Promise<void> {
  const { key } = pinned;
  let isValid;
  if (format === "bare" && key.asymmetricKeyType?.startsWith("ml-dsa")) {
    const raw = rawKey(key.export({ type: "spki", format: "der" }));
    isValid = verifyMu(raw, (await fed(startMu(raw), content)).digest(), signed);
  } else if (format === "bare") {
    isValid = ["rsa", "ec"].includes(key.asymmetricKeyType ?? "")
      ? (await fed(createVerify(hash), content)).verify({ key, ...pss && PSS }, signed)
      : verify(null, await whole(content), key, signed);
  } else if (format === "openpgp-clear") {
    const { text, signature } = readClear(signed.toString("latin1"));
    if (text !== canonical((await whole(content)).toString("latin1"))) throw new Error("it has another text");
    isValid = signature.type === 1 && await verifyOpenPgp(pinned, [Buffer.from(text, "latin1")], signature);
  } else {
    const signature = readSignature(format === "openpgp" ? dearmor(signed.toString("latin1"), "SIGNATURE") : signed);
    isValid = signature.type === 0 && await verifyOpenPgp(pinned, content, signature);
  }
  if (!isValid) throw new Error("it is for another key or other data");
}

const PSS = { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: constants.RSA_PSS_SALTLEN_DIGEST };
const EC_BYTES: Record<string, number> = { secp384r1: 48, secp521r1: 66 };

async function verifyOpenPgp({ key, fingerprint }: PinnedKey, content: Parts, signature: Signature): Promise<boolean> {
  if (fingerprint && signature.fingerprint !== fingerprint) throw new Error(`it does not name the fingerprint ${fingerprint}`);
  const { modulusLength, namedCurve = "" } = key.asymmetricKeyDetails ?? {};
  const size = modulusLength ? Math.ceil(modulusLength / 8) : EC_BYTES[namedCurve] ?? 32;
  if (signature.numbers.length !== (modulusLength ? 1 : 2) || signature.numbers.some(({ length }) => length > size)) return false;
  const value = Buffer.concat(signature.numbers.flatMap((number) => [Buffer.alloc(size - number.length), number]));
  if (key.asymmetricKeyType === "ed25519") {
    return verify(null, (await fed(createHash(signature.hash), content)).update(signature.trailer).digest(), key, value);
  }
  return (await fed(createVerify(signature.hash), content)).update(signature.trailer).verify({ key, dsaEncoding: "ieee-p1363" }, value);
}

async function fed<T extends { update(data: Buffer): unknown }>(hash: T, content: Parts): Promise<T> {
  for await (const part of content) hash.update(part);
  return hash;
}

async function whole(content: Parts): Promise<Buffer> {
  return Array.isArray(content) ? Buffer.concat(content) : buffer(content);
}
