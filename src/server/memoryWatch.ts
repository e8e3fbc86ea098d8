/**
 * What there is to tell of the cluster's memory: now and then the figures, and one line when something begins
 * or ends that a user wants to know of. Reads no clock and tells nobody itself.
 */
import type { MemoryUsage } from '../broker/memoryLimit.ts';

const mebibyte = 1024 * 1024;
/** Figures are told no more often than this, and only when they differ by a mebibyte. */
const intervalMs = 1_000;

interface MemoryReport {
  /** For the output channel. */
  readonly lines: readonly string[];
}

export class MemoryMonitor {
  #lastReported: MemoryUsage | undefined;
  #nextReportMs = Number.NEGATIVE_INFINITY;

  /** @returns undefined when nothing is new, or when it is too soon to say so */
  check(usage: MemoryUsage, now: number): MemoryReport | undefined {
    const lastReported = this.#lastReported;
    if (now < this.#nextReportMs || (lastReported !== undefined && isUnchanged(usage, lastReported)))
      return undefined;
    this.#nextReportMs = now + intervalMs;
    this.#lastReported = usage;
    const lines: string[] = [];
    const usageText = `${toMebibytes(usage.heldBytes)} of ${toMebibytes(usage.limitBytes)} MiB`;
    if (usage.droppedBytes > 0 && (lastReported?.droppedBytes ?? 0) === 0) {
      lines.push(`memory: ${usageText} in use; the oldest messages are now deleted`);
    }
    if (usage.refusing && lastReported?.refusing !== true) {
      lines.push(`memory: ${usageText} in use and nothing more can be deleted; producers get errors`);
    }
    if (!usage.refusing && lastReported?.refusing === true) {
      lines.push(`memory: ${usageText} in use; producers can publish again`);
    }
    return { lines };
  }
}

function isUnchanged(usage: MemoryUsage, lastReported: MemoryUsage): boolean {
  return (
    usage.refusing === lastReported.refusing &&
    usage.droppedBytes > 0 === lastReported.droppedBytes > 0 &&
    Math.abs(usage.heldBytes - lastReported.heldBytes) < mebibyte &&
    Math.abs(usage.droppedBytes - lastReported.droppedBytes) < mebibyte
  );
}

function toMebibytes(bytes: number): number {
  return Math.round(bytes / mebibyte);
}
