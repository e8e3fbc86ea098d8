/** Reads the repeats and delivery times of a group's readers from the history. */

import { type DeliveryLog, minRetryAttempts, type Repeat } from '../history/deliveryLog.ts';
import type { TimedOffset } from '../history/findPassedOver.ts';
import type { OffsetSpan } from '../history/messageHistory.ts';
import type { Reader } from '../history/reader.ts';
import { clipSpans, findSpan, listGaps, mergeSpans } from '../history/spans.ts';
import { isTimeout, type Redelivery } from './groupProgress.ts';

const maxRedeliveries = 10;
/** Every update reads the repeats, so it reads only those with the highest offsets and the current one. */
const maxRepeatsPerLog = 32;

/**
 * Returns the messages that the group has received at least three times, oldest first. A restart counts for
 * the message at which the consumer stopped. Fetching ahead, the wait on a retry topic and the repeats that
 * an outage explains do not count.
 * @param rewoundAt the time of the latest offset reset
 * @param next the offset of the oldest waiting message
 */
export function listRedeliveries(
  readers: readonly Reader[],
  rewoundAt: number,
  next: number | undefined,
): readonly Redelivery[] {
  if (readers.length === 0) return [];
  const offsets = new Set(listSeeks(readers).map(({ offset }) => offset));
  if (next !== undefined) offsets.add(next);
  return [...offsets]
    .map((offset) => countDeliveries(listLogs(readers), offset, rewoundAt))
    .filter(({ count, reason }) => count >= minRetryAttempts && reason !== 'backoff')
    .filter(({ offset }) => !wasSkipped(readers, offset))
    .sort((a, b) => a.at - b.at)
    .slice(-maxRedeliveries);
}

/** Returns the latest messages to which a consumer has moved back, oldest first. */
export function listSeeks(readers: readonly Reader[]): readonly Redelivery[] {
  return listRepeats(readers)
    .filter(({ hasSeek }) => hasSeek)
    .map(toRedelivery);
}

/**
 * Returns the first message that the group has received again after its latest timeout. Returns undefined
 * after a restart of the consumer that received it, because the timeout does not explain the new run.
 * @param takenOverAt the time at which the latest member took over the partition
 */
export function findTimeoutRepeat(readers: readonly Reader[], takenOverAt = 0): Redelivery | undefined {
  const repeats = listRepeats(readers).filter(
    ({ reason, wasInterrupted, failedBroker }) =>
      wasInterrupted && isTimeout(reason) && failedBroker === undefined,
  );
  const first = repeats.find(({ at }) => at === repeats.at(-1)?.at);
  if (first === undefined) return undefined;
  const isConnected = readers.some(
    ({ connection, startedAt }) => !connection.isClosed && startedAt <= first.at,
  );
  return isConnected || takenOverAt <= first.at ? toRedelivery(first) : undefined;
}

/** Returns the latest message that the group may have handled twice because its coordinator has failed. */
export function findOutageRepeat(readers: readonly Reader[]): Redelivery | undefined {
  const repeat = listRepeats(readers).findLast(
    ({ wasInterrupted, failedBroker }) => wasInterrupted && failedBroker !== undefined,
  );
  return repeat && { ...toRedelivery(repeat), count: repeat.count, failedBroker: repeat.failedBroker };
}

/** Returns true if an offset reset has passed the message, instead of the consumer's commit. */
export function wasSkipped(readers: readonly Reader[], offset: number): boolean {
  return listLogs(readers).some(({ skips, committed = 0 }) => offset < committed && findSpan(skips, offset));
}

/** Returns the latest overdue message that only a later one's commit has passed, and that commit's time. */
export function findLatestPassedOver(readers: readonly Reader[]): TimedOffset | undefined {
  return listLogs(readers).flatMap(({ passedOver, commits }) =>
    passedOver.slice(-1).map(({ start }) => ({ offset: start, at: findSpan(commits, start)?.at ?? 0 })),
  )[0];
}

/** Returns the parts of a range for which the history has no delivery to these readers' group. */
export function listUnreceived(readers: readonly Reader[], range: OffsetSpan): readonly OffsetSpan[] {
  const received = listLogs(readers).flatMap((log) => clipSpans(log.received, range));
  return listGaps(mergeSpans(received), range);
}

/**
 * Returns the time of the first delivery, or of the one after an offset reset or an orderly handover. It can
 * be an upper bound.
 */
export function findDeliveryTime(readers: readonly Reader[], offset: number): number | undefined {
  const log = listLogs(readers).find((item) => !item.isAwaited(offset) && findSpan(item.received, offset));
  if (log === undefined) return undefined;
  const repeat = findSpan(log.repeats, offset);
  const wasReset = repeat !== undefined && repeat.attempts < repeat.count;
  return wasReset ? repeat.at : findSpan(log.received, offset)?.at;
}

/**
 * Returns the offset after the messages that these readers' group has received.
 * @param groupLog also covers earlier consumers with other client IDs, such as replaced Streams threads
 */
export function findReceivedEnd(readers: readonly Reader[], groupLog: DeliveryLog | undefined): number {
  return Math.max(groupLog?.end ?? 0, ...listLogs(readers).map(({ end }) => end));
}

/** The readers share one log, unless their group is unknown. */
function listLogs(readers: readonly Reader[]): readonly DeliveryLog[] {
  return [...new Set(readers.flatMap(({ recorder }) => recorder?.log ?? []))];
}

function listRepeats(readers: readonly Reader[]): readonly Repeat[] {
  if (!readers.some(({ recorder }) => recorder?.log.repeats.length)) return [];
  const current = readers.flatMap(({ recorder }) => recorder?.currentRepeat ?? []);
  const highest = listLogs(readers).flatMap(({ repeats }) => repeats.slice(-maxRepeatsPerLog));
  return [...new Set([...highest, ...current])].sort((a, b) => a.at - b.at);
}

function countDeliveries(logs: readonly DeliveryLog[], offset: number, rewoundAt: number): Redelivery {
  let total: Redelivery = { offset, count: 0, at: 0 };
  for (const log of logs) {
    const repeat = findSpan(log.repeats, offset);
    const at = (repeat ?? findSpan(log.received, offset))?.at;
    if (at === undefined || at < rewoundAt) continue;
    const count = total.count + (repeat?.attempts ?? 1);
    total = { offset, count, at: Math.max(total.at, at), reason: repeat?.reason };
    if (repeat?.hasSeek) total = { ...total, hasSeek: true };
    if (repeat?.isBatchRetry) total = { ...total, isBatchRetry: true };
    if (repeat?.isShared) total = { ...total, isShared: true };
  }
  return total;
}

function toRedelivery({ start, attempts, at, reason }: Repeat): Redelivery {
  return { offset: start, count: attempts, at, reason };
}
