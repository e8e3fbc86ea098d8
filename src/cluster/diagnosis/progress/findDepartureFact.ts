/** Relates the departure of a partition's consumer to the last messages that it received. */
import type { CloseReason } from '../../../base/kafka/closureIndex.ts';
import type { DepartureFact, Disconnect } from './groupProgress.ts';
import { maxCommitDelayMs } from './judgePartition.ts';
import type { Measurement, PartitionView } from './measurePartition.ts';
import type { Departure } from './memberIndex.ts';
import type { Membership } from './membership.ts';

export function findDepartureFact(
  membership: Membership,
  view: PartitionView,
  measurement: Measurement,
  departure: Departure,
): DepartureFact {
  const { cause, at } = departure;
  const next = measurement.waiting?.first?.offset;
  const receivedAt = next === undefined ? undefined : findLastDeliveryTime(membership, view, next, departure);
  const offset = receivedAt === undefined ? undefined : next;
  const count = offset === undefined || hasRetried(measurement) ? undefined : countBatch(membership, view);
  const fact = { type: 'departed', cause, at, offset, count } as const;
  if (cause === 'disconnected') {
    const unfinished = offset === undefined ? undefined : view;
    return { ...fact, ...judgeDisconnect(departure.closeReason, unfinished) };
  }
  if (cause !== 'left') return fact;
  const isPrompt = receivedAt !== undefined && at - receivedAt <= maxCommitDelayMs;
  if (isPrompt && hasFailed(membership, view, measurement)) return { ...fact, cause: 'left-uncommitted' };
  return fact;
}

/** Returns the uncommitted deliveries in all partitions of the consumer, if there are several. */
function countBatch({ partitions }: Membership, { history }: PartitionView): number | undefined {
  const own = partitions.filter(({ view }) => view.history.consumer?.memberId === history.consumer?.memberId);
  const count = own.reduce((sum, { measurement }) => sum + measurement.receivedCount, 0);
  return count > 1 ? count : undefined;
}

export function hasRetried({ redeliveries, from = 0 }: Measurement): boolean {
  return redeliveries.some(({ offset, reason }) => offset >= from && reason === 'seek');
}

/** @param unfinished a partition in which the consumer has not committed all that it received */
export function judgeDisconnect(
  closeReason: CloseReason | undefined,
  unfinished?: PartitionView,
): Disconnect {
  if (closeReason !== 'shutdown' && closeReason !== 'unknown') return { closeReason };
  const isOrderly =
    unfinished === undefined ||
    unfinished.readers.some(({ recorder }) => recorder?.hasStoppedWithoutLeaving(unfinished.source.now));
  return isOrderly ? { closeReason, isOrderly } : { closeReason };
}

/** Clients fetch ahead, so an uncommitted message alone does not show that a handler has seen it. */
function hasFailed(
  { group, now, advancedAt }: Membership,
  { history, owner }: PartitionView,
  measurement: Measurement,
): boolean {
  const hasStoppedAlone = owner === undefined && group.members.length > 0;
  const hasRejectedCommit = (history.commits.findOffsetAt(now) ?? 0) > (measurement.from ?? 0);
  if (hasStoppedAlone || hasRetried(measurement) || hasRejectedCommit) return true;
  // The previous member has stopped at the same message, and this one has made no progress in any partition.
  const assignedAt = history.takeover?.at ?? 0;
  const wasReceivedBefore = (history.wait?.receivedAt ?? now) < assignedAt;
  return history.previousConsumer !== undefined && wasReceivedBefore && advancedAt <= assignedAt;
}

/** Returns undefined unless the departed member has provably received the message. */
function findLastDeliveryTime(
  membership: Membership,
  { history, readers }: PartitionView,
  offset: number,
  { endedAt }: Departure,
): number | undefined {
  // Eddy's own consumers stop in the middle of a batch on request.
  if (history.consumer?.family === 'eddy') return undefined;
  // An offset reset in any partition can have skipped the cause. Only an empty group can be reset.
  const { nonMemberCommitAt } = membership.group.members.length === 0 ? membership : history;
  if (nonMemberCommitAt > endedAt) return undefined;
  const firstAt = history.wait?.receivedAt;
  // A pending fetch can complete after the member has left.
  if (firstAt === undefined || firstAt > endedAt) return undefined;
  const assignedAt = history.takeover?.at ?? 0;
  const delivery = readers.findLast(
    (reader) => reader.connection.groupIds.length === 1 && reader.hasReceived(offset),
  )?.delivery;
  if (delivery === undefined || delivery.at < assignedAt) return undefined;
  return delivery.offset <= offset ? delivery.at : Math.max(firstAt, assignedAt);
}
