// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import { Buffer } from "node:buffer";
import { createHash } from "node:crypto";
import { schemeOf, type SignOptions } from "./algorithms.ts";
import { InvalidArgument } from "./errors.ts";
import { bytes, type Data, encode } from "./json.ts";
import { rawKey, startMu } from "./mu.ts";
import { unfinishedHash } from "./sha2.ts";
import type { Source } from "./streams.ts";

// The service's limits, which are checked here before anything more is read.
const MOST_FILES = 1000;
const MOST_DATA = 2 * 1024 * 1024;

/** The formats of `Key.signFiles`. "openpgp" is detached and armored, and "openpgp-clear" is the text with its signature. */
export const FILE_FORMATS = ["bare", "openpgp", "openpgp-binary", "openpgp-clear"] as const;
export type FileFormat = (typeof FILE_FORMATS)[number];

/** A file, with the name that approvers see. A function is called when it is the file's turn, so only one is open at a time. */
export interface FileToSign {
  name: string;
  content: Data | (() => Source);
}

/** The options of `Key.signFiles`. A bare ECDSA signature is in DER. */
export interface SignFilesOptions extends Omit<SignOptions, "format"> {
  /** The default is "bare". */
  format?: FileFormat;
}

/** Reads the files, and keeps of each only what the service needs. */
export async function filesBody(
  key: { type: string; publicPem: string }, files: readonly FileToSign[], { format = "bare", hash: chosen, pss, signal }: SignFilesOptions,
): Promise<Record<string, unknown>> {
  if (!FILE_FORMATS.includes(format)) throw new InvalidArgument(`format must be one of ${FILE_FORMATS.join(", ")}`);
  if (!files.length || files.length > MOST_FILES) throw new InvalidArgument(`a set has 1 to ${MOST_FILES} files, not ${files.length}`);
  // Even where the key needs no hash, approvers compare checksums.
  const { type } = key, { hash = "sha256" } = schemeOf(type.startsWith("ec:") ? type : "rsa", { hash: chosen });
  if (format === "bare" && type.startsWith("ml-dsa:")) return { format, hash, pss, ...await forMlDsa(rawKey(key.publicPem), files, signal) };
  const isWhole = format === "openpgp-clear" || (format === "bare" && !/^(ec|rsa):/.test(type));
  const described = [];
  let size = 0;
  for (const { name, content } of files) {
    const parts = read(content, signal);
    if (isWhole) {
      const data = [];
      for await (const part of parts) {
        if ((size += part.length) > MOST_DATA) {
          throw new InvalidArgument(`with this key and format, the files are sent whole and can have 2 MiB together, and ${name} is ` +
            "beyond that. Sign a file of their checksums, or make detached OpenPGP signatures");
        }
        data.push(Buffer.from(part));
      }
      described.push({ name, data: encode(Buffer.concat(data)) });
    } else if (format === "bare") {
      const digest = createHash(hash);
      for await (const part of parts) digest.update(part);
      described.push({ name, digest: digest.digest("base64") });
    } else {
      described.push({ name, state: encode(await unfinishedHash(hash, parts)) });
    }
  }
  return { format, hash, pss, files: described };
}

/** Files that fit are sent whole, because approvers can then compare ordinary checksums. Otherwise each is sent as its mu. */
async function forMlDsa(publicKey: Buffer, files: readonly FileToSign[], signal?: AbortSignal): Promise<Record<string, unknown>> {
  const kept = [];
  let size = 0;
  for (const { name, content } of files) {
    const mu = startMu(publicKey), data = [];
    for await (const part of read(content, signal)) {
      mu.update(part);
      if ((size += part.length) <= MOST_DATA) data.push(Buffer.from(part));
    }
    kept.push({ name, digest: mu.digest("base64"), data });
  }
  return size > MOST_DATA
    ? { hash: "mu", files: kept.map(({ name, digest }) => ({ name, digest })) }
    : { files: kept.map(({ name, data }) => ({ name, data: encode(Buffer.concat(data)) })) };
}

async function* read(content: FileToSign["content"], signal?: AbortSignal): AsyncGenerator<Buffer, void> {
  for await (const part of typeof content === "function" ? content() : [content]) {
    signal?.throwIfAborted();
    yield bytes(part, "a file's content");
  }
}
