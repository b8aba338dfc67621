// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0

/** The time and the pauses between repeats, in milliseconds. Tests can pass a client their own. */
export interface Clock {
  /** From some start, for deadlines and the circuit breaker. */
  monotonic(): number;
  /** Since 1970, for the life of a JWT. */
  now(): number;
  /** Rejects with the signal's reason when it is aborted. */
  sleep(milliseconds: number, signal?: AbortSignal): Promise<void>;
}

export const SYSTEM_CLOCK: Clock = {
  monotonic: () => performance.now(),
  now: () => Date.now(),
  sleep: (milliseconds, signal) => within(new Promise<undefined>(() => undefined), milliseconds, signal),
};

// Beyond this, setTimeout fires at once.
const LONGEST_TIMER = 2 ** 31 - 1;

/** The promise's value, or undefined when the time is up. It leaves neither a timer nor a listener behind. */
export async function within<T>(promise: Promise<T>, milliseconds: number, signal?: AbortSignal): Promise<T | undefined> {
  const { promise: ended, resolve } = Promise.withResolvers<undefined>();
  const end = (): void => resolve(undefined);
  const timer = setTimeout(end, signal?.aborted ? 0 : Math.min(Math.max(milliseconds, 0), LONGEST_TIMER));
  signal?.addEventListener("abort", end);
  try {
    const value = await Promise.race([promise, ended]);
    signal?.throwIfAborted();
    return value;
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", end);
  }
}
