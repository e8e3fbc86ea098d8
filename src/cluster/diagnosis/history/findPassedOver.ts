/**
 * Finds the overdue messages that only the commit of a later message has passed, as after a missing
 * acknowledgement. A handler that was only slow commits its message before it takes the next one.
 */
import type { ClientFamily } from '../clientFamily.ts';
import type { DeliveryLog } from './deliveryLog.ts';
import type { OffsetSpan } from './messageHistory.ts';
import { clipSpans, findSpan } from './spans.ts';

export interface TimedOffset {
  readonly offset: number;
  readonly at: number;
}

/** These clients fetch no later message while the handler runs. */
const pollingFamilies: readonly (ClientFamily | undefined)[] = ['java', 'kafkajs'];
/** Newer messages can have waited for the default commit interval of 5 s. */
const maxNormalWaitMs = 6_000;

/** @param overdue the first uncommitted message, and the time at which it became overdue */
export function findPassedOver(
  log: DeliveryLog,
  overdue: TimedOffset,
  commit: TimedOffset,
  family: ClientFamily | undefined,
): OffsetSpan | undefined {
  // A consumer that has received it again can have processed it together with the later messages.
  const repeat = findSpan(log.repeats, overdue.offset);
  if (repeat !== undefined && repeat.at >= overdue.at) return undefined;
  const receipts = clipSpans(log.received, { start: overdue.offset, end: commit.offset });
  const latest = receipts.pop();
  if (latest === undefined || latest.at < overdue.at) return undefined;
  const last = receipts.findLast(({ at }) => latest.at - at > maxNormalWaitMs);
  if (last === undefined) return undefined;
  // With other clients, the messages behind the overdue one can have waited for a slow handler.
  return { start: overdue.offset, end: pollingFamilies.includes(family) ? last.end : overdue.offset + 1 };
}
