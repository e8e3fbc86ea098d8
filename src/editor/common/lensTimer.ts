/**
 * Follows VS Code's lens timer for one document, to find the time at which a change event does no harm.
 *
 * All extensions share that timer (`codelensController.ts`). Each event or edit restarts it, and losing the
 * focus cancels it. When it expires, VS Code cancels the previous request, and requests the lenses of every
 * provider. Its delay is the recent response time, but only completed requests count. Frequent events can
 * therefore cancel a slow provider forever, while the delay stays short.
 */

/** The first wait for a request or for its display. It doubles with each wait that times out. */
const initialTimeoutMs = 1_500;
const maxDisplayTimeoutMs = 30_000;
/** After this many events without a request, the editor has lenses turned off, as a diff editor does. */
const maxIgnoredEvents = 4;
/** The time for other providers if their speed is unknown, and the change is not urgent. */
const unobservedResponseMs = 5_000;

export class LensTimer {
  /** Set while a request is expected. */
  #startedAt: number | undefined;
  #delayMs = 0;
  #ignoredEvents = 0;
  #requestedAt = Number.NEGATIVE_INFINITY;
  /** True if VS Code has sent a request for its own reason since the last event, such as a new provider. */
  #hasUnexpectedRequest = false;
  #display: 'unobservable' | 'expected' | 'done' = 'done';
  #missedDisplays = 0;
  #respondedAt = 0;
  /** The last time from a response to its display. VS Code's next delay can be that long. */
  #displayMs = 0;

  get isIgnored(): boolean {
    return this.#ignoredEvents >= maxIgnoredEvents;
  }

  recordEvent(now: number): void {
    if (this.#startedAt !== undefined) this.#ignoredEvents++;
    else if (this.#display === 'expected') this.#missedDisplays++;
    this.#hasUnexpectedRequest = false;
    this.#startedAt = now;
  }

  recordEdit(now: number): void {
    this.#startedAt = now;
  }

  /** A new editor starts its own timer. It can have lenses even if the previous editor had none. */
  recordNewEditor(now: number): void {
    this.#startedAt = now;
    this.#ignoredEvents = 0;
  }

  recordRequest(now: number): void {
    if (this.#startedAt !== undefined && !this.isReady(now, false)) {
      this.#delayMs = now - this.#startedAt;
      this.#requestedAt = now;
    } else if (!this.#hasUnexpectedRequest) {
      // Only the first one counts, so that another extension's events cannot postpone ours forever.
      this.#hasUnexpectedRequest = true;
      this.#requestedAt = now;
    }
    this.#startedAt = undefined;
    this.#ignoredEvents = 0;
    this.#display = 'unobservable';
  }

  /** Records that the response has an unresolved lens in the viewport. */
  expectDisplay(now: number): void {
    this.#respondedAt = now;
    this.#display = 'expected';
  }

  /** Records that VS Code has resolved a lens, which it does only after all providers have responded. */
  recordDisplay(now: number): void {
    if (this.#display === 'expected')
      this.#displayMs = Math.min(now - this.#respondedAt, unobservedResponseMs);
    this.#display = 'done';
    this.#missedDisplays = 0;
  }

  /** @param canWait true for a change that is not urgent */
  isReady(now: number, canWait: boolean): boolean {
    if (this.isIgnored) return true;
    if (this.#startedAt === undefined) return now - this.#requestedAt >= this.#getResponseTimeMs(canWait);
    const timeoutMs =
      Math.max(initialTimeoutMs, 2 * this.#delayMs, 2 * this.#displayMs) * 2 ** this.#ignoredEvents;
    return now - this.#startedAt >= timeoutMs;
  }

  #getResponseTimeMs(canWait: boolean): number {
    if (this.#display === 'done') return 0;
    if (this.#display === 'expected') {
      const timeoutMs = Math.min(initialTimeoutMs * 2 ** this.#missedDisplays, maxDisplayTimeoutMs);
      return Math.max(this.#delayMs, timeoutMs, canWait ? unobservedResponseMs : 0);
    }
    if (canWait && this.#hasUnexpectedRequest) return Math.max(this.#delayMs, unobservedResponseMs);
    return this.#delayMs;
  }
}
