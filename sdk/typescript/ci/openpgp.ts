// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Reads as much of OpenPGP (RFC 9580) as it takes to check version 4 signatures with the keys of a known certificate.
import { Buffer } from "node:buffer";
import { createHash, createPublicKey, type JsonWebKey, type KeyObject } from "node:crypto";

const SIGNATURE = 2, PUBLIC_KEY = 6, SUBKEY = 14, SECRET_KEYS = [5, 7];
const SUBKEY_BINDING = 0x18, SUBKEY_REVOCATION = 0x28;
const MOST_CERTIFICATE_BYTES = 1 << 20;
const RSA = [1, 3], ECDSA = 19, EDDSA = 22;
const ISSUER_FINGERPRINT = 33;
const HASHES: Record<number, string> = { 8: "sha256", 9: "sha384", 10: "sha512" };
// By the bytes of their object identifiers.
const CURVES: Record<string, string> = {
  "2a8648ce3d030107": "P-256", "2b81040022": "P-384", "2b81040023": "P-521", "2b06010401da470f01": "Ed25519",
};

/** The primary key of a certificate, or a subkey. */
export interface Member {
  key: KeyObject;
  fingerprint: string;
  /** For a subkey: what its binding signatures cover, and their packets. */
  binding?: { signed: Buffer; packets: Buffer[] };
}

export interface Certificate {
  fingerprint: string;
  /** The primary key comes first. Subkeys that are revoked, and keys of other types than the token's, are left out. */
  members: Member[];
}

export interface Signature {
  /** 0 for a binary document, and 1 for a text. */
  type: number;
  hash: string;
  fingerprint?: string;
  /** What is hashed after the document. */
  trailer: Buffer;
  /** One number for RSA, and otherwise two. */
  numbers: Buffer[];
}

class Reader {
  #rest: Buffer;

  constructor(data: Buffer) {
    this.#rest = data;
  }

  get remaining(): number {
    return this.#rest.length;
  }

  bytes(count: number): Buffer {
    if (count > this.remaining) throw new Error("it is cut short");
    const taken = this.#rest.subarray(0, count);
    this.#rest = this.#rest.subarray(count);
    return taken;
  }

  number(size = 1): number {
    return this.bytes(size).readUIntBE(0, size);
  }

  /** Section 3.2. */
  integer(): Buffer {
    return this.bytes(Math.ceil(this.number(2) / 8));
  }

  /** The bytes after a length in the form of section 4.2.1. */
  sized(): Buffer {
    const first = this.number();
    return this.bytes(first < 192 ? first : first < 255 ? (first - 192) * 256 + this.number() + 192 : this.number(4));
  }

  /** Section 4.2. `whole` includes the header. */
  packet(): { tag: number; body: Buffer; whole: Buffer } {
    const start = this.#rest, header = this.number(), isNew = header & 0x40;
    if (header < 0x80) throw new Error("it has something else than a packet");
    const body = isNew ? this.sized() : this.bytes(this.number(Math.min(1 << (header & 3), 4)));
    return { tag: isNew ? header & 0x3f : (header >> 2) & 0xf, body, whole: start.subarray(0, start.length - this.remaining) };
  }

  /** The body of the next packet, which must be of this kind. */
  expect(tag: number): Buffer {
    const packet = this.packet();
    if (SECRET_KEYS.includes(packet.tag)) throw new Error("it is a private key");
    if (packet.tag !== tag) throw new Error("it has another kind of packet");
    if (packet.body[0] !== 4) throw new Error("it is not of version 4");
    return packet.body;
  }
}

/** The text must be one block and nothing else, because whatever surrounds it would be published unsigned. */
export function dearmor(text: string, kind: string): Buffer {
  const [first, ...lines] = text.trim().split(/[ \t\r]*\n/);
  const body = lines.slice(lines.indexOf("") + 1, -1).filter((line) => !line.startsWith("=") || line.length < 5).join("");
  const hasHeaders = lines.includes("") && lines.slice(0, lines.indexOf("")).every((line) => /^\w+: /.test(line));
  if (first !== `-----BEGIN PGP ${kind}-----` || lines.at(-1) !== `-----END PGP ${kind}-----` || !hasHeaders || /[^\w+/=]/.test(body)) {
    throw new Error(`it is not one PGP ${kind}`);
  }
  return Buffer.from(body, "base64");
}

/** Section 6.2. */
function armor(packets: Buffer): string {
  let crc = 0xb704ce;
  for (const byte of packets) {
    crc ^= byte << 16;
    for (let bit = 0; bit < 8; bit++) crc = crc & 0x800000 ? (crc << 1) ^ 0x1864cfb : crc << 1;
  }
  const lines = packets.toString("base64").replace(/.{1,64}/g, "$&\n"), sum = Buffer.of(crc >> 16, crc >> 8, crc).toString("base64");
  return `-----BEGIN PGP SIGNATURE-----\n\n${lines}=${sum}\n-----END PGP SIGNATURE-----\n`;
}

/** The packets of each certificate's block. Unlike a signature, a certificate can have text beside it, as in a file named KEYS. */
export function certificatesIn(text: string): Buffer[] {
  const kind = "PUBLIC KEY BLOCK", begin = `-----BEGIN PGP ${kind}-----`, end = `-----END PGP ${kind}-----`;
  return text.split(begin).slice(1).map((rest) => {
    if (!rest.includes(end)) throw new Error("it is cut short");
    const lines = rest.slice(0, rest.indexOf(end)).split(/[\r\n]/).map((line) => line.trim()).filter((line) => line && !line.includes(":"));
    return dearmor([begin, "", ...lines, end].join("\n"), kind);
  });
}

/** Section 10.1. It verifies no signature. */
export function readCertificate(packets: Buffer): Certificate {
  if (packets.length > MOST_CERTIFICATE_BYTES) throw new Error("it has more than 1 MiB");
  const reader = new Reader(packets), primary = reader.expect(PUBLIC_KEY), subkeys: { body: Buffer; packets: Buffer[]; isRevoked: boolean }[] = [];
  while (reader.remaining) {
    const { tag, body, whole } = reader.packet(), subkey = subkeys.at(-1);
    if (tag === PUBLIC_KEY) throw new Error("it has several certificates: give each in a file of its own");
    if (tag === SUBKEY) subkeys.push({ body, packets: [], isRevoked: false });
    if (tag !== SIGNATURE || !subkey || body[0] !== 4) continue;
    if (body[1] === SUBKEY_BINDING) subkey.packets.push(whole);
    subkey.isRevoked ||= body[1] === SUBKEY_REVOCATION;
  }
  const members = [...member(primary), ...subkeys.filter(({ isRevoked }) => !isRevoked)
    .flatMap(({ body, packets }) => member(body, { signed: Buffer.concat([hashed(primary), hashed(body)]), packets }))];
  if (!members.length) throw new Error("none of its keys is RSA, Ed25519 or on a NIST curve");
  return { fingerprint: fingerprintOf(primary), members };
}

/** A key as a signature covers it. */
function hashed(body: Buffer): Buffer {
  return Buffer.concat([Buffer.of(0x99, body.length >> 8, body.length), body]);
}

function fingerprintOf(body: Buffer): string {
  return createHash("sha1").update(hashed(body)).digest("hex").toUpperCase();
}

function member(body: Buffer, binding?: Member["binding"]): Member[] {
  const key = body[0] === 4 && readKey(new Reader(body.subarray(5)));
  return key ? [{ key: createPublicKey({ format: "jwk", key }), fingerprint: fingerprintOf(body), binding }] : [];
}

function readKey(reader: Reader): JsonWebKey | undefined {
  const algorithm = reader.number(), encode = (part: Buffer): string => part.toString("base64url");
  if (RSA.includes(algorithm)) return { kty: "RSA", n: encode(reader.integer()), e: encode(reader.integer()) };
  const crv = [ECDSA, EDDSA].includes(algorithm) && CURVES[reader.bytes(reader.number()).toString("hex")];
  if (!crv) return undefined;
  const point = reader.integer().subarray(1), half = point.length / 2;
  if (algorithm === EDDSA) return { kty: "OKP", crv, x: encode(point) };
  return { kty: "EC", crv, x: encode(point.subarray(0, half)), y: encode(point.subarray(half)) };
}

/** Section 5.2.3. The data must be one packet. */
export function readSignature(data: Buffer): Signature {
  const packets = new Reader(data), body = packets.expect(SIGNATURE), reader = new Reader(body.subarray(1));
  const [type, algorithm, hash] = [reader.number(), reader.number(), HASHES[reader.number()]];
  if (!hash) throw new Error("its hash is not SHA-256, SHA-384 or SHA-512");
  let fingerprint;
  for (const subpackets = new Reader(reader.bytes(reader.number(2))); subpackets.remaining;) {
    const subpacket = subpackets.sized();
    if (((subpacket[0] ?? 0) & 0x7f) === ISSUER_FINGERPRINT) fingerprint = subpacket.subarray(2).toString("hex").toUpperCase();
  }
  const covered = body.subarray(0, body.length - reader.remaining), end = Buffer.of(4, 0xff, 0, 0, 0, 0);
  end.writeUInt32BE(covered.length, 2);
  reader.bytes(reader.number(2) + 2); // What is not hashed, and the digest's first two bytes.
  const numbers = RSA.includes(algorithm) ? [reader.integer()] : [reader.integer(), reader.integer()];
  if (reader.remaining || packets.remaining) throw new Error("more data follows it");
  return { type, hash, fingerprint, trailer: Buffer.concat([covered, end]), numbers };
}

/** Section 7: the text of a clear-signed document as it is hashed, and its signature. Each character is a byte. */
export function readClear(document: string): { text: string; signature: Signature } {
  const head = /^-----BEGIN PGP SIGNED MESSAGE-----\r?\nHash: (SHA\d+)\r?\n\r?\n/.exec(document);
  const end = document.indexOf("\n-----BEGIN PGP SIGNATURE-----") + 1;
  if (!head || end < head[0].length) throw new Error("it is not a clear-signed document");
  const signature = readSignature(dearmor(document.slice(end), "SIGNATURE"));
  if (head[1] !== signature.hash.toUpperCase()) throw new Error("its header names another hash");
  const lines = document.slice(head[0].length, end).split("\n");
  return { text: canonical(lines.map((line) => line.replace(/^- /, "")).join("\n")), signature };
}

/** Joins armored or clear signatures of one file with one hash. They share one block of armor, because apt takes no second. */
export function joinArmored(documents: string[]): string {
  const starts = documents.map((each) => each.lastIndexOf("-----BEGIN PGP SIGNATURE-----"));
  return (documents[0] ?? "").slice(0, starts[0]) + armor(Buffer.concat(documents.map((each, i) => dearmor(each.slice(starts[i]), "SIGNATURE"))));
}

/** Lines lose their trailing white space and end with CRLF, except for the last. */
export function canonical(text: string): string {
  return text.replace(/\n$/, "").split("\n").map((line) => {
    let end = line.length;
    while (end && " \t\r".includes(line.charAt(end - 1))) end--;
    return line.slice(0, end);
  }).join("\r\n");
}
