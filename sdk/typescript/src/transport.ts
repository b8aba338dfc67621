// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import { Buffer } from "node:buffer";
import http from "node:http";
import https from "node:https";
import process from "node:process";
import { type SecureContext, TLSSocket } from "node:tls";
import { ConnectionFailed, FerroHsmError, InvalidSettings, UnexpectedAnswer } from "./errors.ts";
import { codeOf, type Settings } from "./settings.ts";
import { secureContexts } from "./tls.ts";

const CONNECT_MS = 5000;
// More than the largest plaintext in base64.
const LARGEST_ANSWER = 96 * 1024 * 1024;
// Idle connections are given up before the service does so, after 30 seconds.
const POOL = { keepAlive: true, timeout: 20_000 };

export interface Message {
  method: string;
  target: string;
  headers: Record<string, string>;
  body?: Buffer;
}

export class Answer {
  readonly status: number;
  readonly header: (name: string) => string;
  readonly body: Buffer;

  constructor(status: number, header: (name: string) => string, body: Buffer) {
    this.status = status;
    this.header = header;
    this.body = body;
  }

  read<T>(reader: (text: string) => T): T {
    try {
      return reader(this.body.toString());
    } catch {
      // Without its cause, which can quote the body.
      throw this.unexpected("is not what FerroHSM's API describes");
    }
  }

  json<T>(reader: (json: unknown) => T): T {
    return this.read((text) => reader(JSON.parse(text)));
  }

  unexpected(how: string, retry = false): UnexpectedAnswer {
    return new UnexpectedAnswer(`the answer, with status ${this.status}, ${how}. Check the address, and any proxy in front of it`,
      { statusCode: this.status, effect: "unknown", retry });
  }
}

/** A request on its way. `answer` never rejects. */
export interface Flight {
  answer: Promise<Answer | FerroHsmError>;
  abort(): void;
}

export interface Transport {
  send(address: string, message: Message): Flight;
  close(): void;
}

export function chooseTransport(settings: Settings): Transport {
  // An older Node.js would ignore the option.
  if (settings.proxyEnv && (settings.fetch ?? !process.allowedNodeEnvironmentFlags.has("--use-env-proxy"))) {
    throw new InvalidSettings("proxyEnv needs Node.js 24.5 or later, and does not apply to a fetch function");
  }
  if (!settings.fetch) return new NodeTransport(secureContexts(settings), settings.proxyEnv);
  if (settings.caFile ?? settings.clientCert ?? settings.clientKey) {
    throw new InvalidSettings("a fetch function sets up TLS itself: leave out caFile, clientCert and clientKey, and their variables");
  }
  return fetchTransport(settings.fetch);
}

async function collect(parts: AsyncIterable<Uint8Array> | null, statusCode: number): Promise<Buffer> {
  const all: Uint8Array[] = [];
  let size = 0;
  for await (const part of parts ?? []) {
    if ((size += part.length) > LARGEST_ANSWER) {
      throw new UnexpectedAnswer("the answer is larger than any that FerroHSM gives", { statusCode, effect: "unknown" });
    }
    all.push(part);
  }
  return Buffer.concat(all, size);
}

function failure(address: string, error: unknown, mayBeSent: boolean): FerroHsmError {
  if (error instanceof FerroHsmError) return error;
  const code = codeOf(error);
  if (mayBeSent) return new ConnectionFailed(`${address} gave no complete answer: ${code}`, { effect: "unknown", retry: true });
  const advice = /CERT|VERIFY/.test(code) ? ". Give the service's CA as caFile or FERROHSM_CA_FILE, and use a name of its certificate" : "";
  return new ConnectionFailed(`cannot connect to ${address}: ${code}${advice}`, { retry: true });
}

class NodeTransport implements Transport {
  readonly #plain = new http.Agent(POOL);
  readonly #context: () => SecureContext;
  readonly #options: https.AgentOptions;
  #secure: { context: SecureContext; agent: https.Agent }[] = [];

  constructor(context: () => SecureContext, proxyEnv: Settings["proxyEnv"]) {
    this.#context = context;
    this.#options = { ...POOL, proxyEnv, rejectUnauthorized: true };
  }

  send(address: string, { method, target, headers, body }: Message): Flight {
    const isSecure = address.startsWith("https:");
    const request = (isSecure ? https : http).request(address + target, { method, headers, agent: isSecure ? this.#agent() : this.#plain });
    let isConnected = false;
    request.once("socket", (socket) => {
      // A socket that leads through a proxy can arrive after its handshake.
      isConnected = request.reusedSocket || (socket instanceof TLSSocket && socket.authorized);
      if (isConnected) return;
      const timer = setTimeout(() => request.destroy(Object.assign(new Error(), { code: "ETIMEDOUT" })), CONNECT_MS);
      socket.once("close", () => clearTimeout(timer));
      socket.once(isSecure ? "secureConnect" : "connect", () => {
        isConnected = true;
        clearTimeout(timer);
      });
    });
    const answer = new Promise<http.IncomingMessage>((resolve, reject) => request.on("response", resolve).on("error", reject).end(body))
      .then(async (response) => {
        const { statusCode = 0, headers: received } = response;
        return new Answer(statusCode, (name) => String(received[name] ?? ""), await collect(response, statusCode));
      })
      .catch((error: unknown) => failure(address, error, isConnected));
    return { answer, abort: () => request.destroy() };
  }

  close(): void {
    this.#plain.destroy();
    for (const { agent } of this.#secure) agent.destroy();
  }

  /** A renewed certificate needs new connections. The previous agent can still have calls under way. */
  #agent(): https.Agent {
    const context = this.#context();
    let [newest] = this.#secure;
    if (newest?.context !== context) {
      newest = { context, agent: new https.Agent({ ...this.#options, secureContext: context }) };
      this.#secure.unshift(newest);
      for (const { agent } of this.#secure.splice(2)) agent.destroy();
    }
    return newest.agent;
  }
}

function fetchTransport(fetch: NonNullable<Settings["fetch"]>): Transport {
  const open = new Set<AbortController>();
  async function ask(address: string, { target, ...init }: Message, controller: AbortController): Promise<Answer | FerroHsmError> {
    open.add(controller);
    try {
      const { status, headers, body } = await fetch(address + target, { ...init, redirect: "manual", signal: controller.signal });
      return new Answer(status, (name) => headers.get(name) ?? "", await collect(body, status));
    } catch (error) {
      return failure(address, error, true);
    } finally {
      open.delete(controller);
    }
  }
  return {
    send(address, message) {
      const controller = new AbortController();
      return { answer: ask(address, message, controller), abort: () => controller.abort() };
    },
    close: () => open.forEach((controller) => controller.abort()),
  };
}
