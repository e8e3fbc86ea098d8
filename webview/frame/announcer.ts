/**
 * Announces state changes to a screen reader, at most once every five seconds. A newer text replaces a
 * pending one. Do not use it for numbers that change continuously.
 */
import { type ReadonlySignal, signal } from '@preact/signals-core';

const minIntervalMs = 5_000;

export class Announcer {
  readonly #text = signal('');
  #pending: string | undefined;
  #quietUntil = 0;
  readonly #now: () => number;

  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  /** The content of the ARIA live region. */
  get text(): ReadonlySignal<string> {
    return this.#text;
  }

  announce(text: string): void {
    const waitMs = this.#quietUntil - this.#now();
    if (waitMs <= 0) {
      this.#speak(text);
      return;
    }
    const isFirst = this.#pending === undefined;
    this.#pending = text;
    if (isFirst) {
      setTimeout(() => this.#speakPending(), waitMs);
    }
  }

  #speakPending(): void {
    const pending = this.#pending;
    this.#pending = undefined;
    if (pending !== undefined) {
      this.#speak(pending);
    }
  }

  #speak(text: string): void {
    this.#quietUntil = this.#now() + minIntervalMs;
    this.#text.value = text;
  }
}
