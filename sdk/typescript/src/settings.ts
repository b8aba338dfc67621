// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import { statSync } from "node:fs";
import process from "node:process";
import type { Clock } from "./clock.ts";
import { InvalidArgument, InvalidSettings } from "./errors.ts";

/** What a client and each of its calls can be told. A call's options replace the client's. */
export interface Options {
  /** The time for a request with its repeats. The default is 30 seconds. */
  timeoutMs?: number;
  /** How long a call waits for approval before it throws `ApprovalRequired`. The default is 0, and it can be `Infinity`. */
  approvalWaitMs?: number;
  /** Is told the request's page when a call begins to wait, so that it can pass the link on. */
  onApprovalRequired?: (waiting: { request: string; page: string }) => void | Promise<void>;
  /** Tells approvers what the call is for. */
  purpose?: string;
}

/** The options of one call. */
export interface CallOptions extends Options {
  /** Ends the call at once, which then throws the signal's reason. */
  signal?: AbortSignal;
}

/** Where the service is, and who the client is. */
export interface Settings extends Options {
  /** The service's address, or several that serve the same store. Plain HTTP works with loopback only. */
  url: string | readonly string[];
  /** An API token or a JWT, or a function that is called again after three quarters of a JWT's life, and after a refusal. */
  credential?: string | (() => string | Promise<string>);
  /** A file with an API token or a JWT, which is read again when it changes. */
  credentialFile?: string;
  /** The service's CA or its self-signed certificate, in place of Node's CAs. It is read again when it changes. */
  caFile?: string;
  /** A file with a certificate to authenticate with, at the address of `serve.listen-mtls`. It is read again when it changes. */
  clientCert?: string;
  /** The file with its key, unless that is the same one. */
  clientKey?: string;
  /** Sends the requests in place of `node:https`. TLS is then this function's business. */
  fetch?: (url: string, init: RequestInit) => Promise<Response>;
  /** Variables that name a proxy for https:// addresses, such as `process.env` with HTTPS_PROXY and NO_PROXY. */
  proxyEnv?: Record<string, string | undefined>;
  /** How many calls can be in progress. Others wait for their turn, within their time. The default is 32. */
  maxConcurrentCalls?: number;
  /** Whether to skip an address for a while after five failures in a row. The default is true. */
  breaker?: boolean;
  /** Replaces the time, in tests. */
  clock?: Clock;
}

export function fromEnvironment(overrides: Partial<Settings>): Settings {
  const variable = (name: string): string | undefined => process.env[`FERROHSM_${name}`] || undefined;
  return {
    ...overrides,
    url: overrides.url ?? variable("URL") ?? "",
    caFile: overrides.caFile ?? variable("CA_FILE"),
    credentialFile: overrides.credentialFile ?? (overrides.credential === undefined ? variable("CREDENTIAL_FILE") : undefined),
    clientCert: overrides.clientCert ?? variable("CLIENT_CERT"),
    clientKey: overrides.clientKey ?? variable("CLIENT_KEY"),
  };
}

export type Resolved = CallOptions & { timeoutMs: number; approvalWaitMs: number };

export function resolve(options: CallOptions, usual: Options): Resolved {
  const timeoutMs = options.timeoutMs ?? usual.timeoutMs ?? 30_000;
  const approvalWaitMs = options.approvalWaitMs ?? usual.approvalWaitMs ?? 0;
  const purpose = options.purpose ?? usual.purpose;
  if (!Number.isFinite(timeoutMs) || timeoutMs <= 0) throw new InvalidSettings("timeoutMs must be a positive number");
  if (typeof approvalWaitMs !== "number" || !(approvalWaitMs >= 0)) throw new InvalidSettings("approvalWaitMs must be 0 or more");
  if (purpose && Array.from(purpose).length > 200) throw new InvalidArgument("a purpose can have at most 200 characters");
  const onApprovalRequired = options.onApprovalRequired ?? usual.onApprovalRequired;
  return { timeoutMs, approvalWaitMs, purpose, onApprovalRequired, signal: options.signal };
}

export function addresses(urls: Settings["url"] | undefined): string[] {
  const texts = typeof urls === "string" ? urls.split(/[\s,]+/).filter(Boolean) : urls;
  if (!texts?.length) throw new InvalidSettings("the service's address is missing: pass url, or set FERROHSM_URL and use fromEnv");
  return [...new Set(texts.map(address))];
}

function address(text: string): string {
  const url = /^https?:\/\//i.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  if (!url || url.username || url.password || url.search || url.hash || url.port === "0") {
    // The text is not quoted, because a mixed-up setting can put a credential here.
    throw new InvalidSettings("an address must look like https://hsm.example.org:8443, without a user, a query or a fragment");
  }
  if (url.protocol === "http:" && !/^(localhost|127(\.\d+){3}|\[::1\])$/.test(url.hostname)) {
    throw new InvalidSettings(`plain HTTP would show the credential to the network: use https:// for ${url.hostname}`);
  }
  return url.origin + url.pathname.replace(/\/+$/, "");
}

/** Changes when the file is written or replaced. */
export function stamp(file: string): string {
  const { ino, size, mtimeMs, ctimeMs } = statSync(file);
  return `${ino} ${size} ${mtimeMs} ${ctimeMs}`;
}

/** Such as ENOENT. A message could quote a file or an answer. */
export function codeOf(error: unknown): string {
  if (!(error instanceof Error)) return "unknown cause";
  if ("code" in error && typeof error.code === "string") return error.code;
  return error.cause ? codeOf(error.cause) : error.name;
}
