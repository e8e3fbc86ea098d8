/** What the logs of one node have in common: one object for thousands of them. */
import type { Compression } from '../../protocol/compression.ts';
import { LogMemory } from './logMemory.ts';

interface LogHostOptions {
  readonly compression?: Compression | undefined;
  readonly memory?: LogMemory | undefined;
  readonly random?: (() => number) | undefined;
}

export class LogHost {
  /** Opens compressed batches where a rule asks for it; without it they pass unopened. */
  readonly compression: Compression | undefined;
  /** Is told what the logs hold; one for all logs of a process. */
  readonly memory: LogMemory;
  /** From 0 to 1, exclusive; without it segments are closed without jitter. */
  readonly random: () => number;
  #now = 0;

  constructor({ compression, memory = new LogMemory(), random = () => 0 }: LogHostOptions = {}) {
    this.compression = compression;
    this.memory = memory;
    this.random = random;
  }

  /**
   * The latest time that any of the logs was told, in milliseconds: for segments whose records carry none.
   */
  get now(): number {
    return this.#now;
  }

  advanceTime(now: number): void {
    this.#now = Math.max(this.#now, now);
  }
}
