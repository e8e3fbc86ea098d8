/**
 * Looks again and again while somebody watches: some time after the last look ended, later and later while
 * looking fails, and never twice at once. It knows no VS Code.
 */

/** Milliseconds. */
export const defaultPollIntervalMs = 1_000;
const maxPollIntervalMs = 10_000;

export class Poller {
  readonly #poll: () => Promise<boolean>;
  readonly #getIntervalMs: () => number;
  #active = false;
  #timer: NodeJS.Timeout | undefined;
  #running: Promise<void> | undefined;
  #isPollRequested = false;
  #failures = 0;

  /**
   * `look` resolves to whether it succeeded, and never rejects; `interval` in milliseconds, asked after each
   * look.
   */
  constructor(poll: () => Promise<boolean>, getIntervalMs = () => defaultPollIntervalMs) {
    this.#poll = poll;
    this.#getIntervalMs = getIntervalMs;
  }

  setActive(active: boolean): void {
    this.#active = active;
    clearTimeout(this.#timer);
    if (active) {
      void this.pollNow();
    }
  }

  /** Looks at once, also while nobody watches; resolves when a look that began after this call has ended. */
  async pollNow(): Promise<void> {
    clearTimeout(this.#timer);
    this.#isPollRequested = true;
    this.#running ??= this.#run().finally(() => {
      this.#running = undefined;
    });
    await this.#running;
  }

  dispose(): void {
    this.#active = false;
    clearTimeout(this.#timer);
  }

  async #run(): Promise<void> {
    while (this.#isPollRequested) {
      this.#isPollRequested = false;
      this.#failures = (await this.#poll()) ? 0 : this.#failures + 1;
    }
    if (this.#active) {
      const delayMs = Math.min(this.#getIntervalMs() * 2 ** this.#failures, maxPollIntervalMs);
      this.#timer = setTimeout(() => void this.pollNow(), delayMs);
    }
  }
}
