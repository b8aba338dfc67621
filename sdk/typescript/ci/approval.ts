// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import { setTimeout as sleep } from "node:timers/promises";
import { ApprovalRequired, type Client, Conflict, DeadlineExceeded, FerroHsmError, Rejected } from "../src/index.ts";
import { describe, IssuerFailed, runner } from "./runner.ts";

const PATIENCE_MS = 120_000;
const PAUSE_MS = 2000;
const BETWEEN_REPORTS_MS = 30_000;
// As in RequestLink.java.
const MOST_IN_LINK = 20;
// GitHub kills a step ten seconds after it has asked it to stop.
export const TO_STOP_MS = 4000;
const ENDS = new Map([
  ["denied", "is denied"], ["revoked", "is revoked"], ["expired", "has expired"],
  ["superseded", "was withdrawn, or closed by a change of its key or the policy"],
]);

function mayPass(error: unknown): boolean {
  return error instanceof DeadlineExceeded || (error instanceof FerroHsmError && (error.retry || error.cause instanceof IssuerFailed));
}

/** Repeats a call for as long as a restart of the service may take. */
export async function patiently<T>(call: () => Promise<T>, signal: AbortSignal): Promise<T> {
  for (let end; ;) {
    try {
      return await call();
    } catch (error) {
      if (!mayPass(error) || performance.now() > (end ?? Infinity)) throw error;
      if (!end) runner.report("info", `Trying again for two minutes: ${describe(error)}`);
      end ??= performance.now() + PATIENCE_MS;
    }
    await sleep(PAUSE_MS, undefined, { signal });
  }
}

/** Returns each call's result. It opens all requests before it waits, and withdraws those that are still open if the job fails. */
export async function approved<T>(hsm: Client, calls: (() => Promise<T>)[], signal: AbortSignal): Promise<T[]> {
  const open = new Set<string>(), answers: (T | ApprovalRequired<T>)[] = [], results: T[] = [];
  try {
    for (const call of calls) answers.push(await ask(call, open));
    const first = answers.find((answer) => answer instanceof ApprovalRequired);
    if (first) announce(first.page, [...open]);
    for (const [index, answer] of answers.entries()) {
      const later = answers.slice(index + 1).filter((other) => other instanceof ApprovalRequired);
      results.push(answer instanceof ApprovalRequired ? await decided(answer, later, open, signal) : answer);
    }
    return results;
  } finally {
    await withdrawAll(hsm, open).catch((failure) => runner.report("error", describe(failure)));
  }
}

/** Sets the output `request`, and prints one link for all requests. `page` is any link to requests, and gives the service's address. */
export function announce(page: string, requests: string[]): void {
  const start = page.slice(0, page.lastIndexOf("/") + 1);
  runner.output("request", requests.join("\n"));
  for (let at = 0; at < requests.length; at += MOST_IN_LINK) {
    runner.report("notice", `Waiting for approval: ${start}${requests.slice(at, at + MOST_IN_LINK).join(",")}`);
  }
}

async function ask<T>(call: () => Promise<T>, open: Set<string>): Promise<T | ApprovalRequired<T>> {
  try {
    return await call();
  } catch (error) {
    if (!(error instanceof ApprovalRequired)) throw error;
    runner.remember([...open.add(error.request)].join(" "));
    return error as ApprovalRequired<T>;
  }
}

async function decided<T>(pending: ApprovalRequired<T>, later: ApprovalRequired[], open: Set<string>, signal: AbortSignal): Promise<T> {
  try {
    const result = await wait(pending, later, signal);
    forget(open, pending.request);
    return result;
  } catch (error) {
    if (error instanceof Rejected) forget(open, pending.request);
    throw error;
  }
}

function forget(open: Set<string>, request: string): void {
  open.delete(request);
  runner.remember([...open].join(" "));
}

async function wait<T>(pending: ApprovalRequired<T>, later: ApprovalRequired[], signal: AbortSignal): Promise<T> {
  const deadline = runner.deadline();
  for (let reported = ""; Date.now() < deadline;) {
    let news;
    try {
      return await pending.result({ timeoutMs: Math.max(0, Math.min(BETWEEN_REPORTS_MS, deadline - Date.now())), signal });
    } catch (error) {
      if (!(error instanceof ApprovalRequired) && !mayPass(error)) throw error;
      news = await progress(pending, signal);
    }
    for (const other of later) await requireNotStopped(other, signal);
    if (news !== reported) runner.report("info", reported = news);
    await sleep(PAUSE_MS / 4, undefined, { signal });
  }
  throw new Error("the job's time is nearly up, and the request has not been approved: give the job a longer timeout");
}

/** Fails if a later request has ended without approval. A link is approved whole or not at all, so the job would wait in vain. */
async function requireNotStopped(pending: ApprovalRequired, signal: AbortSignal): Promise<void> {
  const state = await pending.status({ signal }).then(({ state }) => state, () => "unknown");
  const end = ENDS.get(state);
  if (end) throw new Error(`the request ${pending.request} ${end}, so nothing is signed`);
}

async function progress(pending: ApprovalRequired, signal: AbortSignal): Promise<string> {
  try {
    const { quorum, votes } = await pending.status({ signal });
    const approvers = votes.filter(({ verdict }) => verdict === "approve").map(({ approver }) => approver);
    return `It needs ${quorum}. So far approved by ${approvers.join(", ") || "nobody"}.`;
  } catch (error) {
    signal.throwIfAborted();
    return `Still waiting, although: ${describe(error)}`;
  }
}

export async function withdrawAll(hsm: Client, open: Set<string>): Promise<void> {
  for (const request of open) {
    try {
      await hsm.withdraw(request);
      runner.report("info", `Withdrew the request ${request}.`);
    } catch (cause) {
      const isClosed = cause instanceof Conflict;
      if (!isClosed) throw new Error(`the request ${request} could not be withdrawn: ask an approver to deny it`, { cause });
    }
    forget(open, request);
  }
}
