/**
 * What there is to tell of the cluster's memory: now and then the figures, and one line when something begins
 * or ends that a user wants to know of. Reads no clock and tells nobody itself.
 */
import type { MemoryUsage } from '../broker/memoryLimit.ts';

const mebibyte = 1024 * 1024;
/** Figures are told no more often than this, and only when they differ by a mebibyte. */
const intervalMs = 1_000;

interface MemoryNews {
  /** For the output channel. */
  readonly lines: readonly string[];
}

export class MemoryWatch {
  #told: MemoryUsage | undefined;
  #nextAt = Number.NEGATIVE_INFINITY;

  /** @returns undefined when nothing is new, or when it is too soon to say so */
  look(use: MemoryUsage, now: number): MemoryNews | undefined {
    const told = this.#told;
    if (now < this.#nextAt || (told !== undefined && isAsTold(use, told))) return undefined;
    this.#nextAt = now + intervalMs;
    this.#told = use;
    const lines: string[] = [];
    const figures = `${toMebibytes(use.heldBytes)} of ${toMebibytes(use.limitBytes)} MiB`;
    if (use.droppedBytes > 0 && (told?.droppedBytes ?? 0) === 0) {
      lines.push(`memory: ${figures} in use; the oldest messages are now deleted`);
    }
    if (use.refusing && told?.refusing !== true) {
      lines.push(`memory: ${figures} in use and nothing more can be deleted; producers get errors`);
    }
    if (!use.refusing && told?.refusing === true) {
      lines.push(`memory: ${figures} in use; producers can publish again`);
    }
    return { lines };
  }
}

function isAsTold(use: MemoryUsage, told: MemoryUsage): boolean {
  return (
    use.refusing === told.refusing &&
    use.droppedBytes > 0 === told.droppedBytes > 0 &&
    Math.abs(use.heldBytes - told.heldBytes) < mebibyte &&
    Math.abs(use.droppedBytes - told.droppedBytes) < mebibyte
  );
}

function toMebibytes(bytes: number): number {
  return Math.round(bytes / mebibyte);
}
