/** Shows the progress of a long scan in one line of a terminal. */
import type { ScanProgress } from '../../workspace/folderScan.ts';

/** The time before the line first appears, so that a short scan shows no progress. */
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

  update({ finished, total }: ScanProgress): void {
    if (this.#now() < this.#nextUpdateMs) return;
    this.#nextUpdateMs = this.#now() + intervalMs;
    this.#isShown = true;
    const count = [finished, total].flatMap((number) => number?.toLocaleString('en') ?? []).join(' of ');
    this.#write(`${eraseLine}Searching for topic names: ${count} files`);
  }

  clear(): void {
    if (this.#isShown) this.#write(eraseLine);
    this.#isShown = false;
  }
}
