/** Shows the progress of a long task in one line of a terminal. */

/** The time before the line first appears, so that a short task shows no progress. */
const delayMs = 1_000;
const intervalMs = 100;
const eraseLine = '\r\u001b[K';

export class ProgressLine {
  readonly #write: (text: string) => void;
  readonly #now: () => number;
  #nextUpdateMs: number;
  #isShown = false;

  constructor(write: (text: string) => void, now = () => performance.now()) {
    this.#write = write;
    this.#now = now;
    this.#nextUpdateMs = now() + delayMs;
  }

  /** @param format is called only if the line is due */
  update(format: () => string): void {
    if (this.#now() < this.#nextUpdateMs) return;
    this.#nextUpdateMs = this.#now() + intervalMs;
    this.#isShown = true;
    this.#write(`${eraseLine}${format()}`);
  }

  /** Erases the line before other output. It appears again when that output pauses. */
  postpone(): void {
    this.clear();
    this.#nextUpdateMs = this.#now() + delayMs;
  }

  clear(): void {
    if (this.#isShown) this.#write(eraseLine);
    this.#isShown = false;
  }
}
