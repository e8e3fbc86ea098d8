/**
 * Polls while it is active. The interval starts when the previous poll ends, so polls never overlap. It backs
 * off exponentially while polls fail.
 */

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
   * @param poll resolves to true on success, and must not reject
   * @param getIntervalMs is called after each poll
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

  /**
   * Polls immediately, even while inactive. Resolves when a poll that started after this call has finished.
   */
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
