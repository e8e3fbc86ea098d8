/** The services that all logs of a broker share. */
import type { Compression } from '../../../formats/protocol/compression.ts';
import { LogMemory } from './logMemory.ts';

interface LogHostOptions {
  readonly compression?: Compression | undefined;
  readonly memory?: LogMemory | undefined;
  readonly random?: (() => number) | undefined;
}

export class LogHost {
  /**
   * Decompresses batches for validation, compaction and timestamp search. If undefined, compressed batches
   * are not inspected.
   */
  readonly compression: Compression | undefined;
  /** Tracks the memory of all logs in the process. */
  readonly memory: LogMemory;
  /** Returns a number in [0, 1). The default disables segment jitter. */
  readonly random: () => number;
  #now = 0;

  constructor({ compression, memory = new LogMemory(), random = () => 0 }: LogHostOptions = {}) {
    this.compression = compression;
    this.memory = memory;
    this.random = random;
  }

  /**
   * The latest time passed to any of the logs, in milliseconds. Used for segments whose records have no
   * timestamps.
   */
  get now(): number {
    return this.#now;
  }

  advanceTime(now: number): void {
    this.#now = Math.max(this.#now, now);
  }
}
