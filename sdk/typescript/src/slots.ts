// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
import { within } from "./clock.ts";

/** Lets a number of calls be in progress, and the others wait in the order of their arrival. */
export class Slots {
  readonly limit: number;
  readonly #waiting = new Set<() => void>();
  #free: number;

  constructor(limit: number) {
    this.limit = limit;
    this.#free = limit;
  }

  /** False if the time is up first. */
  async acquire(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    if (this.#free > 0) {
      this.#free--;
      return true;
    }
    const { promise: admitted, resolve: admit } = Promise.withResolvers<void>();
    this.#waiting.add(admit);
    try {
      await within(admitted, timeoutMs, signal);
    } catch (error) {
      if (!this.#waiting.delete(admit)) this.release();
      throw error;
    }
    return !this.#waiting.delete(admit);
  }

  release(): void {
    const [next] = this.#waiting;
    if (next) {
      this.#waiting.delete(next);
      next();
    } else {
      this.#free++;
    }
  }
}
