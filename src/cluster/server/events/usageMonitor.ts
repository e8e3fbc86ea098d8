/**
 * Decides when to report the cluster's usage of its limits. It adds a log line when the cluster starts to use
 * the disk, when that has little space, and when writes are rejected. It does no I/O and reads no clock.
 */
import { isDeepStrictEqual } from 'node:util';
import { describeFullCluster, type LimitUsage } from '../../../base/kafka/limitStatus.ts';
import { formatSize } from '../../../base/text/formatSize.ts';

const mebibyte = 1024 * 1024;
/** The minimum time between two reports. Changes of less than 1 MiB are not reported. */
const intervalMs = 1_000;
/** The time between two checks while nothing changes. */
const idleIntervalMs = 100;

interface UsageReport {
  /** The lines for the output channel. */
  readonly lines: readonly string[];
}

export class UsageMonitor {
  #lastReported: LimitUsage | undefined;
  #nextReportMs = Number.NEGATIVE_INFINITY;

  /** Lets the caller avoid reading the usage for every request. */
  isDue(now: number): boolean {
    return now >= this.#nextReportMs;
  }

  /** Returns undefined if nothing has changed or the last report is too recent. */
  check(usage: LimitUsage, now: number): UsageReport | undefined {
    const lastReported = this.#lastReported;
    if (!this.isDue(now)) return undefined;
    this.#nextReportMs = now + idleIntervalMs;
    const lines = [...describeChanges(usage, lastReported)];
    if (lines.length === 0 && lastReported !== undefined && isUnchanged(usage, lastReported))
      return undefined;
    this.#nextReportMs = now + intervalMs;
    this.#lastReported = usage;
    return { lines };
  }
}

function* describeChanges(usage: LimitUsage, last: LimitUsage | undefined): Generator<string> {
  const { limitBytes, overflow, lowFreeBytes, full } = usage;
  if (overflow !== undefined && last?.overflow === undefined)
    yield `the memory limit of ${formatSize(limitBytes)} is reached, so new messages go to temporary files, up to ${formatSize(overflow.limitBytes)}`;
  if (lowFreeBytes !== undefined && last?.lowFreeBytes === undefined)
    yield `the disk has only ${formatSize(lowFreeBytes)} free`;
  const isNew = !isDeepStrictEqual(
    [full?.cause, full?.largestTopic],
    [last?.full?.cause, last?.full?.largestTopic],
  );
  if (full !== undefined && isNew) yield describeFullCluster(full, full.startedBy);
  if (full === undefined && last?.full !== undefined) yield 'the cluster accepts writes again';
}

function isUnchanged(usage: LimitUsage, last: LimitUsage): boolean {
  return (
    (usage.lowFreeBytes === undefined) === (last.lowFreeBytes === undefined) &&
    (usage.overflow === undefined) === (last.overflow === undefined) &&
    Math.abs(usage.heldBytes - last.heldBytes) < mebibyte &&
    Math.abs((usage.diskBytes ?? 0) - (last.diskBytes ?? 0)) < mebibyte
  );
}
