/**
 * Repeats a send at an interval. Sends never overlap: a tick is skipped while the previous send is in flight.
 */

/** The part of a send's result that determines whether the schedule continues. */
export interface ScheduledSend {
  readonly error: { readonly retriable: boolean } | null;
}

export interface ScheduleOptions {
  readonly intervalMs: number;
  /** The number of successful sends that ends the schedule. Default: no limit. */
  readonly stopAfter?: number | null;
  /** The number of consecutive retriable failures that ends the schedule. Default: 5. */
  readonly maxFailures?: number;
  /** A result of undefined, or an error that is not retriable, ends the schedule. */
  send(): Promise<ScheduledSend | undefined>;
  /** Called once, after the last send has finished. */
  ended(): void;
  /** Starts a timer, and returns a function that cancels it. */
  every(intervalMs: number, tick: () => void): () => void;
}

export class PublishSchedule {
  readonly #options: ScheduleOptions;
  #cancelTimer: (() => void) | undefined;
  #sending: Promise<void> | undefined;
  #isBusy = false;
  #isStopped = false;
  #failures = 0;
  #successes = 0;

  constructor(options: ScheduleOptions) {
    this.#options = options;
  }

  /** Resolves when the current send has finished. */
  async idle(): Promise<void> {
    await this.#sending;
  }

  /** Starts the first send immediately. */
  start(): void {
    const tick = (): void => {
      if (!this.#isBusy && !this.#isStopped) this.#sending = this.#send();
    };
    this.#cancelTimer = this.#options.every(this.#options.intervalMs, tick);
    tick();
  }

  /** Starts no more sends. A send that is in flight finishes. */
  stop(): void {
    if (this.#isStopped) return;
    this.#isStopped = true;
    this.#cancelTimer?.();
    if (!this.#isBusy) this.#options.ended();
  }

  async #send(): Promise<void> {
    this.#isBusy = true;
    const result = await this.#options.send();
    this.#isBusy = false;
    if (this.#isStopped) this.#options.ended();
    else if (result === undefined || this.#isLast(result)) this.stop();
  }

  #isLast({ error }: ScheduledSend): boolean {
    const { stopAfter, maxFailures = 5 } = this.#options;
    this.#failures = error === null ? 0 : this.#failures + 1;
    if (error !== null) return !error.retriable || this.#failures >= maxFailures;
    this.#successes += 1;
    return this.#successes === stopAfter;
  }
}
