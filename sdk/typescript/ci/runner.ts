// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// What differs between GitHub Actions and GitLab CI.
import { Buffer } from "node:buffer";
import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { appendFileSync, existsSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { tmpdir } from "node:os";
import { join, sep } from "node:path";
import process, { env } from "node:process";
import { json } from "node:stream/consumers";
import { Client, Unauthenticated } from "../src/index.ts";
import { number, object, text } from "../src/json.ts";

export interface Runner {
  /** Empty if it is not set. */
  input(name: string): string;
  credential(audience: string): () => string | Promise<string>;
  /** The options and variables that give the command `ferrohsm` the job's identity. */
  lendIdentity(audience: string): { options: string[]; variables?: Record<string, string> };
  /** Deletes what `lendIdentity` has written. */
  cleanUp(): void;
  /** Makes sure that files which were signed in place are among the job's artifacts. With no files, it checks that it could. */
  keep(files: string[]): void;
  /** When to stop waiting, in milliseconds since 1970. */
  deadline(): number;
  report(level: "info" | "notice" | "error", message: string): void;
  output(name: string, value: string): void;
  /** Keeps the open requests' ids for the step that runs after this one was killed. An empty text forgets them. */
  remember(request: string): void;
  remembered(): string;
}

/** The runner's issuer has failed, but may answer the next time. */
export class IssuerFailed extends Error {}

const ISSUER_MS = 10_000;
// Those that a client's identity usually has conditions on.
const SHOWN_CLAIMS = "iss aud sub repository repository_owner_id repository_id project_path ref ref_protected environment".split(" ");
const proxyEnv = env.HTTPS_PROXY || env.https_proxy ? env : undefined;

/** Names of files and the service's words must not be taken for commands to the runner, or to a terminal. */
function print(line: string): void {
  process.stdout.write(line.replace(/\p{Cc}/gu, " ").replaceAll("##[", "## [") + "\n");
}

function append(variable: string, name: string, value: string): void {
  const file = env[variable], end = randomUUID();
  if (file) appendFileSync(file, `${name}<<${end}\n${value}\n${end}\n`);
}

function claimsOf(jwt: string): Record<string, unknown> {
  try {
    return object(JSON.parse(Buffer.from(jwt.split(".")[1] ?? "", "base64url").toString()));
  } catch {
    return {};
  }
}

const GITHUB: Runner = {
  input: (name) => env[`INPUT_${name.toUpperCase()}`]?.trim() ?? "",
  credential(audience) {
    const { ACTIONS_ID_TOKEN_REQUEST_URL: address, ACTIONS_ID_TOKEN_REQUEST_TOKEN: token } = env;
    if (!address || !token) throw new Error("the job cannot get a JWT: give it `permissions: {id-token: write}`");
    const url = new URL(address);
    url.searchParams.set("audience", audience);
    return () => requestJwt(url, token);
  },
  lendIdentity: (audience) => ({ options: ["--identity=github", `--audience=${audience}`] }),
  cleanUp: () => undefined,
  keep: () => undefined,
  deadline: () => Infinity,
  report: (level, message) => print(level === "info" ? message : `::${level} title=FerroHSM::${message.replaceAll("%", "%25")}`),
  output: (name, value) => append("GITHUB_OUTPUT", name, value),
  remember: (request) => append("GITHUB_STATE", "request", request),
  remembered: () => env.STATE_request ?? "",
};

async function requestJwt(url: URL, token: string): Promise<string> {
  const options = { headers: { authorization: `Bearer ${token}` }, signal: AbortSignal.timeout(ISSUER_MS) };
  let status = 0;
  try {
    const answer = await new Promise<http.IncomingMessage>((resolve, reject) => {
      const request = url.protocol === "https:"
        ? https.get(url, { ...options, agent: new https.Agent({ proxyEnv }) })
        : http.get(url, options);
      request.on("response", resolve).on("error", reject);
    });
    status = answer.statusCode ?? 0;
    if (status === 200) return text(object(await json(answer)).value);
    answer.resume();
  } catch (cause) {
    // The error of a parser could quote the JWT.
    throw new IssuerFailed(status ? "GitHub's answer has no JWT" : "cannot reach GitHub for a JWT", status ? {} : { cause });
  }
  throw new (status >= 500 || status === 429 ? IssuerFailed : Error)(`GitHub did not give the job a JWT: status ${status}`);
}

// Only the project's folder is shared with after_script by every executor.
const REQUEST_FILE = `.ferrohsm-request-${env.CI_JOB_ID ?? ""}`;
// It is outside the project's folder, whose untracked files become artifacts.
const JWT_FILE = join(tmpdir(), `ferrohsm-jwt-${env.CI_JOB_ID ?? ""}`);
const TO_WITHDRAW_SECONDS = 60;

const GITLAB: Runner = {
  input: (name) => env[`INPUT_${name.toUpperCase().replaceAll("-", "_")}`]?.trim() ?? "",
  credential() {
    const jwt = env.FERROHSM_JWT;
    if (!jwt) throw new Error("the job has no JWT: it needs FERROHSM_JWT under `id_tokens`");
    return () => jwt;
  },
  lendIdentity() {
    writeFileSync(JWT_FILE, env.FERROHSM_JWT ?? "", { flag: "wx", mode: 0o600 });
    return { options: [], variables: { FERROHSM_CREDENTIAL_FILE: JWT_FILE } };
  },
  cleanUp: () => rmSync(JWT_FILE, { force: true }),
  // Takes the files out of git's index, because the component's artifacts are the untracked files.
  keep(files) {
    if (!existsSync(".git")) return;
    const project = realpathSync("."), inside = files.map((file) => realpathSync(file)).filter((file) => file.startsWith(project + sep));
    try {
      // The checkout can belong to another user than the image's.
      execFileSync("git", ["-c", `safe.directory=${project}`, "update-index", "--force-remove", "-z", "--stdin"],
        { input: inside.map((file) => `${file}\0`).join(""), stdio: "pipe" });
    } catch (cause) {
      throw new Error("files that are signed in place need git to become artifacts: use an image in which git works", { cause });
    }
  },
  // GitLab's JWT cannot be renewed. It expires when the job times out, and nothing can withdraw the request after that.
  deadline() {
    const { iat, exp } = claimsOf(env.FERROHSM_JWT ?? "");
    return 1000 * (number(exp) - Math.min(TO_WITHDRAW_SECONDS, (number(exp) - number(iat)) / 2));
  },
  report: (level, message) => print(level === "error" ? `ERROR: ${message}` : message),
  output: () => undefined,
  remember: (request) => (request ? writeFileSync(REQUEST_FILE, request) : rmSync(REQUEST_FILE, { force: true })),
  remembered: () => (existsSync(REQUEST_FILE) ? readFileSync(REQUEST_FILE, "utf8") : ""),
};

export const runner = !env.GITHUB_ACTIONS && (env.GITLAB_CI || env.FERROHSM_JWT) ? GITLAB : GITHUB;

export function required(name: string): string {
  const value = runner.input(name);
  if (!value) throw new Error(`the input ${name} is missing`);
  return value;
}

export function audience(): string {
  return runner.input("audience") || required("url").replace(/\/*([\s,].*)?$/s, "");
}

export function describe(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause ? `${error.message} (${describe(error.cause)})` : error.message;
}

/** Runs a step, and reports its failure as the runner expects. */
export async function step(work: (hsm: Client) => Promise<void>): Promise<void> {
  let hsm, jwt = "";
  try {
    const url = required("url"), caFile = runner.input("ca-file") || undefined;
    const issue = runner.credential(audience());
    // Without the breaker, a service that has been restarted is noticed at once.
    hsm = new Client({ url, credential: async () => (jwt = await issue()), caFile, proxyEnv, breaker: false });
    await work(hsm);
  } catch (error) {
    runner.report("error", describe(error));
    if (error instanceof Unauthenticated) runner.report("info", `The job's JWT has ${JSON.stringify(claimsOf(jwt), SHOWN_CLAIMS)}`);
    process.exitCode = 1;
  } finally {
    hsm?.close();
  }
}
