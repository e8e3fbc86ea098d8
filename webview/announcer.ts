/**
 * Says state changes to a screen reader, at most one each five seconds: what comes faster replaces what
 * waits. It must never be given numbers that tick.
 */
import { type ReadonlySignal, signal } from '@preact/signals-core';

const minIntervalMs = 5_000;

export class Announcer {
  readonly #text = signal('');
  #pending: string | undefined;
  #quietUntil = 0;
  readonly #now: () => number;

  constructor(now: () => number = () => Date.now()) {
    this.#now = now;
  }

  /** What the live region holds. */
  get text(): ReadonlySignal<string> {
    return this.#text;
  }

  announce(text: string): void {
    const waitMs = this.#quietUntil - this.#now();
    if (waitMs <= 0) {
      this.#publish(text);
      return;
    }
    const isFirst = this.#pending === undefined;
    this.#pending = text;
    if (isFirst) {
      setTimeout(() => this.#publishPending(), waitMs);
    }
  }

  #publishPending(): void {
    const pending = this.#pending;
    this.#pending = undefined;
    if (pending !== undefined) {
      this.#publish(pending);
    }
  }

  #publish(text: string): void {
    this.#quietUntil = this.#now() + minIntervalMs;
    this.#text.value = text;
  }
}
