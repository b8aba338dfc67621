// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import { Buffer } from "node:buffer";
import { createHash, createPublicKey, KeyObject, randomBytes, X509Certificate } from "node:crypto";
import { encryptOaep, type Scheme, schemeOf, type SignOptions, verifyLocally, wrapRsaAes } from "./algorithms.ts";
import { andThen } from "./approvals.ts";
import { InvalidArgument, InvalidCiphertext, KeyRetired, KeySuspended, NotFound, Unsuitable } from "./errors.ts";
import { filesBody, type FileToSign, type SignFilesOptions } from "./files.ts";
import { boolean, bytes, check, type Data, decode, encode, isBase64, list, object, text } from "./json.ts";
import { type KeyInfo, keyInfo, type KeyVersion } from "./models.ts";
import { type Call, keyPath, type Session } from "./session.ts";
import type { CallOptions } from "./settings.ts";
import * as streams from "./streams.ts";

// Approvers can be shown this much, so longer messages are hashed.
const LONGEST_MESSAGE = 64 * 1024;
// In base64, this still fits a JSON body.
const LONGEST_IN_JSON = 512 * 1024;
const PEM = "application/x-pem-file";

/** The options for encrypting and decrypting. */
export interface EncryptOptions extends CallOptions {
  /** Is neither encrypted nor stored, and is needed again to decrypt. */
  associatedData?: Data;
}

/** The options of `Key.signJwt`. The key's type gives the algorithm, except for the hash of RSA and HMAC. */
export interface JwtOptions extends Omit<SignOptions, "format"> {
  /** Seconds. Adds the claim `exp`, and `iat` unless the claims have one. */
  expiresIn?: number;
  /** More fields for the header, such as `kid`. */
  header?: Record<string, unknown>;
}

/** What a key may do. Each type has a default. */
export type Usage = "sign" | "encrypt" | "unwrap" | "derive" | "decapsulate";

/** One version of a key in the HSM, from `Client.key`. Which methods work depends on its type and usage. */
export class Key {
  /** The key's name. */
  readonly label: string;
  /** Such as "ec:P-256" or "aes:256". */
  readonly type: string;
  /** The version that this object signs with. It never changes. */
  readonly version: number;
  /** The version's id, which tells it from that of another key with the same label. */
  readonly id: string;
  /** The key as it was when this object was made. */
  readonly info: KeyInfo;
  readonly #session: Session;
  readonly #state: string;
  readonly #public?: PublicHalf;

  private constructor(session: Session, info: KeyInfo, version: KeyVersion, publicHalf?: PublicHalf) {
    this.info = info;
    this.label = info.label;
    // The service names only the type of the newest version.
    this.type = (version.id !== info.versions.at(-1)?.id && typeOf(publicHalf?.key)) || info.type;
    ({ version: this.version, id: this.id, state: this.#state } = version);
    this.#session = session;
    this.#public = publicHalf;
  }

  /** @internal */
  static async pin(session: Session, info: KeyInfo, options: CallOptions, number?: number, known?: Key): Promise<Key> {
    const version = info.versions.findLast((each) => number === undefined || each.version === number);
    if (!version) throw new NotFound(`the key ${info.label} has no version ${String(number)}`, { code: "not-found", reason: "not-found" });
    if (known?.id === version.id) return new Key(session, info, version, known.#public);
    if (!/^(ec|rsa|ed25519|x25519|ml-dsa|ml-kem)\b/.test(info.type)) return new Key(session, info, version);
    const query = { version: version.version, id: version.id };
    return session.call({ method: "GET", path: keyPath(info.label, "public"), query, headers: { accept: PEM } }, options,
      (answer) => new Key(session, info, version, answer.read((pem) => publicHalfOf(pem, info.type))));
  }

  /** This version's public key in PEM. */
  get publicPem(): string {
    if (!this.#public) throw new InvalidArgument(`a key of type ${this.type} has no public key`);
    return this.#public.pem;
  }

  /** This version's public key, for `node:crypto` and JWT libraries. ML-DSA needs Node.js 24.6, and ML-KEM 24.7. */
  get publicKey(): KeyObject {
    if (this.#public?.key) return this.#public.key;
    throw new InvalidArgument(this.#public ? `this runtime has no ${this.type}: use publicPem`
      : `a key of type ${this.type} has no public key`);
  }

  /** Returns the newest version of the key that has this label now. */
  async latest(options: CallOptions = {}): Promise<Key> {
    return Key.pin(this.#session, await this.#info(options), options, undefined, this);
  }

  /** Returns the signature of the data, or its HMAC. After a rotation, this throws `KeyRetired`. */
  async sign(data: Data, options: SignOptions = {}): Promise<Buffer> {
    return this.#bytes(this.#message("sign", bytes(data, "the data"), schemeOf(this.type, options)), options, "signature");
  }

  /** Signs a digest that was made with the options' hash. It needs an EC or RSA key. */
  async signDigest(digest: Uint8Array, options: SignOptions = {}): Promise<Buffer> {
    const { hash, ...how } = schemeOf(this.type, options);
    if (!hash) throw new InvalidArgument(`a key of type ${this.type} needs the message: use sign`);
    if (digest.length * 8 !== Number(hash.slice(3))) throw new InvalidArgument(`a ${hash} digest cannot have ${digest.length} bytes`);
    return this.#bytes(this.#post("sign", { digest: encode(digest), ...how, ...this.#pin }), options, "signature");
  }

  /** Signs up to 1,000 files with one approval, or none of them. Returns the content of each one's signature file, in their order. */
  async signFiles(files: readonly FileToSign[], options: SignFilesOptions = {}): Promise<Buffer[]> {
    const body = { ...await filesBody(this, files, options), ...this.#pin };
    return this.#session.json(this.#post("sign-files", body), options, (json) => {
      const signatures = list(object(json).signatures, decode);
      check(signatures.length === files.length);
      return signatures;
    });
  }

  /** Returns this version's armored OpenPGP certificate, or throws `NotFound`. */
  async openPgpCertificate(options: CallOptions = {}): Promise<string> {
    const headers = { accept: "application/pgp-keys" };
    const call = { method: "GET", path: keyPath(this.label, "openpgp"), query: { version: this.version }, headers };
    return this.#session.call(call, options, (answer) => answer.read(openPgpOf));
  }

  /** Makes this version's OpenPGP certificate for a user ID, or stores a published one, and returns it. OpenPGP signatures need it. */
  async setOpenPgpCertificate(
    from: { userId: string } | { certificate: string }, options: CallOptions & { replace?: boolean } = {},
  ): Promise<string> {
    const body = { ...from, replace: options.replace, ...this.#pin };
    return this.#session.json(this.#post("openpgp", body), options, (json) => openPgpOf(object(json).certificate));
  }

  /** Says whether this version made the signature. Only HMAC, and algorithms that the runtime lacks, need the service. */
  async verify(data: Data, signature: Uint8Array, options: SignOptions = {}): Promise<boolean> {
    const [message, scheme, claimed] = [bytes(data, "the data"), schemeOf(this.type, options), bytes(signature, "the signature")];
    if (this.#public?.key) return verifyLocally(this.#public.key, scheme, message, claimed);
    if (!claimed.length || (scheme.algorithm.startsWith("HS") && `HS${claimed.length * 8}` !== scheme.algorithm)) return false;
    return this.#session.json(this.#message("verify", message, scheme, encode(claimed)), options, (json) => boolean(object(json).valid));
  }

  /** Returns a JWT with these claims, which any JWT library verifies with `publicKey`. */
  async signJwt(claims: Record<string, unknown>, { expiresIn, header, ...options }: JwtOptions = {}): Promise<string> {
    const isEc = this.type.startsWith("ec:");
    const { algorithm } = schemeOf(this.type, options);
    if ((isEc && algorithm !== schemeOf(this.type, {}).algorithm) || (header?.alg ?? algorithm) !== algorithm) {
      throw new InvalidArgument(`JWS does not allow this hash or this alg with a key of type ${this.type}`);
    }
    const iat = claims.iat ?? Math.floor(this.#session.now() / 1000);
    if (expiresIn !== undefined && (!Number.isSafeInteger(expiresIn) || expiresIn <= 0 || typeof iat !== "number" || "exp" in claims)) {
      throw new InvalidArgument("expiresIn must be a positive whole number of seconds, for claims without exp");
    }
    const payload = expiresIn ? { ...claims, iat, exp: Number(iat) + expiresIn } : claims;
    const parts = [{ typ: "JWT", ...header, alg: algorithm }, payload];
    const input = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
    return andThen(this.sign(input, { ...options, format: isEc ? "raw" : undefined }), (raw) => `${input}.${raw.toString("base64url")}`);
  }

  /** Encrypts with the newest version, whichever this object has, and returns a string like "fhsm:v1:…". For RSA, it needs no right. */
  async encrypt(plaintext: Data, options: EncryptOptions = {}): Promise<string> {
    const [data, associatedData] = [bytes(plaintext, "the plaintext"), associated(options)];
    if (this.type.startsWith("rsa:")) {
      const newest = await this.latest(options);
      const label = associatedData ? decode(associatedData) : undefined;
      return `fhsm:v${newest.version}:${encode(encryptOaep(newest.#publicKeyFor("encrypt"), data, label))}`;
    }
    const call = data.length > LONGEST_IN_JSON
      ? { ...this.#post("encrypt", data), headers: { "ferrohsm-associated-data": associatedData } }
      : this.#post("encrypt", { plaintext: encode(data), associatedData });
    return this.#session.json(call, options, ciphertextOf);
  }

  /** Decrypts what `encrypt` returned, with the version that it names. An RSA key also takes the bytes of OAEP with SHA-256. */
  async decrypt(ciphertext: string | Uint8Array, options: EncryptOptions = {}): Promise<Buffer> {
    const associatedData = associated(options);
    if (ciphertext instanceof Uint8Array && this.type.startsWith("rsa:")) {
      const body = { ciphertext: `fhsm:v${this.version}:${encode(ciphertext)}`, associatedData, id: this.id };
      return this.#bytes(this.#post("decrypt", body), options, "plaintext");
    }
    const { prefix, base64 } = parse(ciphertext);
    const headers = { "ferrohsm-associated-data": associatedData };
    const call = base64.length > LONGEST_IN_JSON * 1.5
      ? { ...this.#post("decrypt", Buffer.concat([Buffer.from(prefix), decode(base64)])), headers }
      : this.#post("decrypt", { ciphertext: prefix + base64, associatedData });
    return this.#bytes(call, options, "plaintext");
  }

  /** Moves a ciphertext to the newest version, without showing the plaintext. */
  async rewrap(ciphertext: string, options: EncryptOptions = {}): Promise<string> {
    const { prefix, base64 } = parse(ciphertext);
    const body = { ciphertext: prefix + base64, associatedData: associated(options) };
    return this.#session.json(this.#post("rewrap", body), options, ciphertextOf);
  }

  /**
   * Encrypts any amount of data in constant memory, with one use of the key. `ferrohsm key decrypt` reads the result.
   *
   * @example await pipeline(await key.encryptStream(createReadStream("a")), createWriteStream("a.enc"))
   */
  async encryptStream(source: streams.Source, options: EncryptOptions = {}): Promise<AsyncIterableIterator<Buffer>> {
    const [method, reader, fileKey] = [streams.methodOf(this.type), new streams.Reader(source), randomBytes(streams.FILE_KEY)];
    // Reading first catches the error of a file that cannot be opened, which would otherwise end the process.
    return andThen(reader.isAtEnd().then(() => this.encrypt(fileKey, options)), (ciphertext) => {
      const { version, base64 } = parse(ciphertext);
      return streams.seal(reader, fileKey, streams.writeHeader(method, version, decode(base64)), options.signal);
    }, reader.fail);
  }

  /**
   * Decrypts what `encryptStream`, another SDK or `ferrohsm key encrypt` has written. Each part is verified before it is given out,
   * but only the normal end says that the data is complete: discard it after `InvalidCiphertext`.
   */
  async decryptStream(source: streams.Source, options: EncryptOptions = {}): Promise<AsyncIterableIterator<Buffer>> {
    const [method, reader] = [streams.methodOf(this.type), new streams.Reader(source)];
    const header = await streams.readHeader(reader, method).catch(reader.fail);
    const versions = header.version ? [header.version] : await this.#usableVersions(options).catch(reader.fail);
    return andThen(this.#fileKey(versions, header.encryptedKey, options),
      (fileKey) => streams.open(reader, fileKey, header.bytes, options.signal), reader.fail);
  }

  /** Returns the raw shared secret of ECDH or X25519, which needs a KDF. */
  async derive(peer: KeyObject, options: CallOptions = {}): Promise<Buffer> {
    if (!(peer instanceof KeyObject) || peer.type !== "public") throw new InvalidArgument("the peer must be a public KeyObject");
    const publicKey = encode(peer.export({ type: "spki", format: "der" }));
    return this.#bytes(this.#post("derive", { publicKey, ...this.#pin }), options, "secret");
  }

  /** Returns the shared secret of ML-KEM. */
  async decapsulate(ciphertext: Uint8Array, options: CallOptions = {}): Promise<Buffer> {
    return this.#bytes(this.#post("decapsulate", { ciphertext: encode(ciphertext), ...this.#pin }), options, "secret");
  }

  /** Exports the extractable key `label` under this one. For a private key under an RSA key, the algorithm is "RSA-AES-KWP". */
  async wrap(label: string, options: CallOptions & { algorithm?: string } = {}): Promise<Buffer> {
    return this.#bytes(this.#post("wrap", { key: label, algorithm: options.algorithm, id: this.id }), options, "wrapped");
  }

  /** Imports a key that is wrapped under this version. The type has no size: "aes", "ec", "rsa" and so on. */
  async unwrap(
    wrapped: Uint8Array, label: string, type: string, options: CallOptions & { usage?: Usage; algorithm?: string } = {},
  ): Promise<void> {
    const { usage, algorithm } = options;
    return this.#session.change(this.#post("unwrap", { wrapped: encode(wrapped), label, type, usage, algorithm, ...this.#pin }), options);
  }

  /**
   * Imports a private key, or a secret key with its `type`. This must be an RSA key with the usage "unwrap". The new key gets its
   * tags, and can never be exported.
   */
  async importKey(key: KeyObject, label: string, options: CallOptions & { type?: "aes" | "hmac"; usage?: Usage } = {}): Promise<void> {
    const isSecret = key.type === "secret";
    const type = isSecret ? options.type : key.asymmetricKeyType?.replace(/^(ml-...)-\d+$/, "$1");
    if (!type || key.type === "public" || type !== (options.type ?? type)) {
      throw new InvalidArgument('importKey takes a private KeyObject, or a secret one with the type "aes" or "hmac"');
    }
    const material = isSecret ? key.export() : key.export({ type: "pkcs8", format: "der" });
    const wrapped = wrapRsaAes(this.#publicKeyFor("unwrap"), material);
    material.fill(0);
    return this.unwrap(wrapped, label, type, { ...options, algorithm: "RSA-AES-KWP" });
  }

  /** Returns a certificate request in PEM, for a subject such as "CN=example.org,O=Example". */
  async requestCertificate(subject: string, options: CallOptions & { dnsNames?: string[] } = {}): Promise<string> {
    const call = { ...this.#post("csr", { subject, dnsNames: options.dnsNames, id: this.id }), headers: { accept: PEM } };
    return this.#session.call(call, options, (answer) => answer.read((pem) => blocks(pem, "CERTIFICATE REQUEST").join("\n") + "\n"));
  }

  /** Returns this version's certificate, followed by its issuers. */
  async certificates(options: CallOptions = {}): Promise<X509Certificate[]> {
    return this.#session.call({ ...this.#certificate("GET"), headers: { accept: PEM } }, options,
      (answer) => answer.read((pem) => blocks(pem, "CERTIFICATE").map((block) => new X509Certificate(block))));
  }

  /** Stores this version's certificate and its issuers, where PKCS#11 and Java programs find them too. A string is PEM. */
  async setCertificates(chain: string | readonly X509Certificate[], options: CallOptions = {}): Promise<void> {
    const body = Buffer.from(typeof chain === "string" ? chain : chain.join(""));
    return this.#session.change({ ...this.#certificate("PUT"), body, headers: { "content-type": PEM } }, options);
  }

  /** Removes this version's certificate. */
  async removeCertificate(options: CallOptions = {}): Promise<void> {
    return this.#session.change(this.#certificate("DELETE"), options);
  }

  get #pin(): { version: number; id: string } {
    return { version: this.version, id: this.id };
  }

  #post(route: string, body: Call["body"]): Call {
    return { method: "POST", path: keyPath(this.label, route), body };
  }

  #certificate(method: string): Call {
    return { method, path: keyPath(this.label, "certificate"), query: this.#pin };
  }

  #bytes(call: Call, options: CallOptions, field: string): Promise<Buffer> {
    return this.#session.json(call, options, (json) => decode(object(json)[field]));
  }

  #info(options: CallOptions): Promise<KeyInfo> {
    return this.#session.json({ method: "GET", path: keyPath(this.label) }, options, keyInfo);
  }

  #message(route: string, data: Buffer, { hash, ...scheme }: Scheme, signature?: string): Call {
    const how = { ...scheme, ...this.#pin };
    if (data.length <= LONGEST_MESSAGE) return this.#post(route, { data: encode(data), ...how, signature });
    if (hash) return this.#post(route, { digest: createHash(hash).update(data).digest("base64"), ...how, signature });
    return { ...this.#post(route, Buffer.from(data)), query: how, headers: { "ferrohsm-signature": signature } };
  }

  /** What is encrypted here, without the service, must be something that the service will decrypt. */
  #publicKeyFor(usage: Usage): KeyObject {
    const name = `version ${this.version} of the key ${this.label}`;
    if (!this.type.startsWith("rsa:") || !this.info.usage.includes(usage)) {
      throw new InvalidArgument(`${name} is not an RSA key with the usage "${usage}"`);
    }
    if (this.#state === "active") return this.publicKey;
    const Kind = { retired: KeyRetired, suspended: KeySuspended }[this.#state] ?? Unsuitable;
    throw new Kind(`${name} is ${this.#state}`, { code: "unsuitable", reason: `key-${this.#state}` });
  }

  async #usableVersions(options: CallOptions): Promise<number[]> {
    const usable = (await this.#info(options)).versions.filter(({ state }) => state === "active" || state === "retired");
    return [...new Set(usable.map(({ version }) => version))].sort((a, b) => b - a);
  }

  async #fileKey([version, ...older]: number[], encryptedKey: Buffer, options: EncryptOptions): Promise<Buffer> {
    if (!version) throw streams.invalid(`the key ${this.label} has no active or retired version`);
    return andThen(this.decrypt(`fhsm:v${version}:${encode(encryptedKey)}`, options), (fileKey) => fileKey, (error) => {
      if (error instanceof InvalidCiphertext && older.length) return this.#fileKey(older, encryptedKey, options);
      throw error;
    });
  }
}

interface PublicHalf {
  pem: string;
  key?: KeyObject;
}

function typeOf(key?: KeyObject): string | undefined {
  const { modulusLength, namedCurve = key?.asymmetricKeyType ?? "" } = key?.asymmetricKeyDetails ?? {};
  const curves: Record<string, string> = {
    prime256v1: "ec:P-256", secp384r1: "ec:P-384", secp521r1: "ec:P-521", secp256k1: "ec:secp256k1", ed25519: "ed25519",
  };
  return modulusLength ? `rsa:${modulusLength}` : curves[namedCurve];
}

function publicHalfOf(pem: string, type: string): PublicHalf {
  blocks(pem, "PUBLIC KEY");
  try {
    return { pem, key: createPublicKey(pem) };
  } catch {
    check(type.startsWith("ml-"));
    return { pem };
  }
}

function blocks(pem: string, kind: string): string[] {
  const found = pem.match(new RegExp(`-----BEGIN ${kind}-----[^-]+-----END ${kind}-----`, "g"));
  check(found);
  return found;
}

function openPgpOf(armored: unknown): string {
  check(text(armored).startsWith("-----BEGIN PGP PUBLIC KEY BLOCK-----"));
  return text(armored);
}

function associated({ associatedData }: EncryptOptions): string | undefined {
  return associatedData === undefined ? undefined : encode(associatedData, "the associated data") || undefined;
}

function parse(ciphertext: unknown): { prefix: string; version: number; base64: string } {
  if (typeof ciphertext !== "string") throw new InvalidArgument("the ciphertext must be the string that encrypt returned");
  const [, prefix, version, base64] = /^((?:fhsm|vault):v([1-9][0-9]{0,8}):)(.+)$/.exec(ciphertext.trim()) ?? [];
  if (!prefix || !base64 || !isBase64(base64)) throw streams.invalid("a ciphertext must look like fhsm:v1:BASE64");
  return { prefix, version: Number(version), base64 };
}

function ciphertextOf(json: unknown): string {
  const ciphertext = text(object(json).ciphertext);
  parse(ciphertext);
  return ciphertext;
}
