/**
 * Decides when to report the cluster's memory usage. It adds a log line for low disk space, for each trimmed
 * topic, and when writes are slowed or rejected. It does no I/O and reads no clock.
 */
import { isDeepStrictEqual } from 'node:util';
import type { TrimmedTopic } from '../../../base/kafka/limitStatus.ts';
import type { MemoryUsage } from '../../broker/memoryUsage.ts';

const mebibyte = 1024 * 1024;
/** The minimum time between two reports. Changes of less than 1 MiB are not reported. */
const intervalMs = 1_000;
/** The time between two checks while nothing changes. */
const idleIntervalMs = 100;

interface MemoryReport {
  /** The lines for the output channel. */
  readonly lines: readonly string[];
}

export class MemoryMonitor {
  #lastReported: MemoryUsage | undefined;
  #nextReportMs = Number.NEGATIVE_INFINITY;

  /** Lets the caller avoid reading the usage for every request. */
  isDue(now: number): boolean {
    return now >= this.#nextReportMs;
  }

  /** Returns undefined if nothing has changed or the last report is too recent. */
  check(usage: MemoryUsage, now: number): MemoryReport | undefined {
    const lastReported = this.#lastReported;
    if (!this.isDue(now)) return undefined;
    this.#nextReportMs = now + idleIntervalMs;
    const lines = [...describeFreeSpace(usage, lastReported), ...describeEffects(usage, lastReported)];
    if (lines.length === 0 && lastReported !== undefined && isUnchanged(usage, lastReported))
      return undefined;
    this.#nextReportMs = now + intervalMs;
    this.#lastReported = usage;
    return { lines };
  }
}

function* describeFreeSpace(usage: MemoryUsage, last: MemoryUsage | undefined): Generator<string> {
  if (usage.lowFreeBytes === undefined) return;
  if (last?.lowFreeBytes !== undefined && usage.limitCause === last.limitCause) return;
  const when = usage.limitCause === 'freeSpace' ? 'from now on' : 'when the disk is almost full';
  const effect = 'a large topic that grows replaces its oldest messages, or rejects writes';
  yield `disk: only ${toMebibytes(usage.lowFreeBytes)} MiB free; ${when}, ${effect}`;
}

function* describeEffects(usage: MemoryUsage, last: MemoryUsage | undefined): Generator<string> {
  const place = usage.limitCause === undefined ? 'memory' : 'disk';
  const usageText = `${place}: ${toMebibytes(usage.heldBytes)} of ${toMebibytes(usage.limitBytes)} MiB in use`;
  // The usage is measured after the trimming, so it does not explain the deletion.
  const limitText = `${place}: near the limit of ${toMebibytes(usage.limitBytes)} MiB`;
  for (const { name, cause } of listNewlyTrimmed(usage, last)) {
    const reason = cause === 'freeSpace' ? 'disk: almost full' : limitText;
    yield `${reason}; the oldest messages are now deleted from ${name}`;
  }
  for (const { name, groupId, rejectionReason } of usage.throttledTopics ?? []) {
    if (rejectionReason !== undefined || last?.throttledTopics?.some((topic) => topic.name === name))
      continue;
    const cause = groupId === undefined ? 'a group coordinator is available' : `the group ${groupId} commits`;
    yield `${usageText}; writes to ${name} are slowed until ${cause}`;
  }
  for (const reason of usage.rejectionReasons ?? []) {
    if (!last?.rejectionReasons?.includes(reason)) yield `${usageText}; producers get errors: ${reason}`;
  }
  if (!usage.refusing && last?.refusing === true) yield `${usageText}; producers can publish again`;
}

function listNewlyTrimmed(
  { trimmedTopics = [] }: MemoryUsage,
  last: MemoryUsage | undefined,
): TrimmedTopic[] {
  const reported = new Set(last?.trimmedTopics?.map(({ name }) => name));
  return trimmedTopics.filter(({ name }) => !reported.has(name));
}

function isUnchanged(usage: MemoryUsage, lastReported: MemoryUsage): boolean {
  return (
    usage.refusing === lastReported.refusing &&
    isDeepStrictEqual(usage.throttledTopics, lastReported.throttledTopics) &&
    isDeepStrictEqual(countLosses(usage), countLosses(lastReported)) &&
    (usage.lowFreeBytes === undefined) === (lastReported.lowFreeBytes === undefined) &&
    Math.abs(usage.heldBytes - lastReported.heldBytes) < mebibyte &&
    Math.abs(usage.droppedBytes - lastReported.droppedBytes) < mebibyte
  );
}

/** Returns the number of groups with lost messages for each trimmed topic. */
function countLosses({ trimmedTopics = [] }: MemoryUsage): readonly number[] {
  return trimmedTopics.map(({ losses = [] }) => losses.length);
}

function toMebibytes(bytes: number): number {
  return Math.round(bytes / mebibyte);
}
