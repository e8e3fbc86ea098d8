/**
 * Decides when to report the cluster's memory usage. It adds a log line when records start being deleted, and
 * when writes start or stop being rejected. It does no I/O and reads no clock.
 */
import type { MemoryUsage } from '../../broker/memoryLimit.ts';

const mebibyte = 1024 * 1024;
/** The minimum time between two reports. Changes of less than 1 MiB are not reported. */
const intervalMs = 1_000;

interface MemoryReport {
  /** The lines for the output channel. */
  readonly lines: readonly string[];
}

export class MemoryMonitor {
  #lastReported: MemoryUsage | undefined;
  #nextReportMs = Number.NEGATIVE_INFINITY;

  /** Returns undefined if nothing has changed or the last report is too recent. */
  check(usage: MemoryUsage, now: number): MemoryReport | undefined {
    const lastReported = this.#lastReported;
    if (now < this.#nextReportMs || (lastReported !== undefined && isUnchanged(usage, lastReported)))
      return undefined;
    this.#nextReportMs = now + intervalMs;
    this.#lastReported = usage;
    const lines: string[] = [];
    const place = usage.limitCause === undefined ? 'memory' : 'disk';
    const reason = usage.limitCause === 'freeSpace' ? ' (the disk is almost full)' : '';
    const usageText = `${place}: ${toMebibytes(usage.heldBytes)} of ${toMebibytes(usage.limitBytes)} MiB${reason}`;
    if (usage.droppedBytes > 0 && (lastReported?.droppedBytes ?? 0) === 0) {
      lines.push(
        `${usageText} in use; the oldest messages are now deleted, first from ${usage.trimmedTopic}`,
      );
    }
    if (usage.refusing && lastReported?.refusing !== true) {
      lines.push(`${usageText} in use and nothing more can be deleted; producers get errors`);
    }
    if (!usage.refusing && lastReported?.refusing === true) {
      lines.push(`${usageText} in use; producers can publish again`);
    }
    return { lines };
  }
}

function isUnchanged(usage: MemoryUsage, lastReported: MemoryUsage): boolean {
  return (
    usage.limitBytes === lastReported.limitBytes &&
    usage.refusing === lastReported.refusing &&
    usage.droppedBytes > 0 === lastReported.droppedBytes > 0 &&
    Math.abs(usage.heldBytes - lastReported.heldBytes) < mebibyte &&
    Math.abs(usage.droppedBytes - lastReported.droppedBytes) < mebibyte
  );
}

function toMebibytes(bytes: number): number {
  return Math.round(bytes / mebibyte);
}
