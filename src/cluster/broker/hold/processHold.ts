/**
 * The hold for one process that may have a debugger. The debugger's state is unknown, so the process
 * counts as paused only if all its connections are silent. An active process times out as in Kafka.
 */
import { maxReconnectMs, minMemberSilenceMs } from '../../../base/kafka/closureIndex.ts';
import type { Timers } from '../timers.ts';

/** The times are those of `Timers.activeMs`, because a sleep or a leap of the clock is not a pause. */
export class ProcessHold {
  readonly #timers: Timers;
  #heldUntilMs = -Infinity;
  #requestAtMs: number;
  /** The end of the last silence. */
  #returnedAtMs = -Infinity;
  #hasExited = false;

  constructor(timers: Timers) {
    this.#timers = timers;
    this.#requestAtMs = timers.activeMs;
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  /** A process resumes when its debugger detaches, so it has time to reconnect after the hold. */
  set(isHeld: boolean): void {
    if (isHeld) this.#heldUntilMs = Infinity;
    else this.#heldUntilMs = Math.min(this.#heldUntilMs, this.#timers.activeMs + maxReconnectMs);
  }

  onRequest(): void {
    const { activeMs } = this.#timers;
    if (activeMs - this.#requestAtMs >= minMemberSilenceMs) this.#returnedAtMs = activeMs;
    this.#requestAtMs = activeMs;
  }

  onExited(): void {
    this.#hasExited = true;
  }

  /** Returns true if the process is held, and was silent at some time in the last `spanMs`. */
  wasPaused(spanMs: number): boolean {
    const { activeMs } = this.#timers;
    if (activeMs >= this.#heldUntilMs) return false;
    const isSilent = activeMs - this.#requestAtMs >= Math.min(spanMs / 2, minMemberSilenceMs);
    return isSilent || activeMs - this.#returnedAtMs < spanMs;
  }
}
