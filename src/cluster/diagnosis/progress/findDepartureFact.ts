/** Relates the departure of a partition's consumer to the last messages that it received. */
import type { CloseReason } from '../../../base/closureIndex.ts';
import type { DepartureFact, Disconnect } from './groupProgress.ts';
import { maxCommitDelayMs } from './judgePartition.ts';
import { findDeliveryTime } from './listRedeliveries.ts';
import type { Measurement, PartitionView } from './measurePartition.ts';
import type { Departure } from './memberIndex.ts';
import type { Membership } from './membership.ts';

/** The time that a client needs to commit and close after its handler has failed. */
const maxCloseDelayMs = 5_000;

export function findDepartureFact(
  membership: Membership,
  view: PartitionView,
  measurement: Measurement,
  departure: Departure,
): DepartureFact {
  const { cause, at } = departure;
  const next = measurement.waiting?.first?.offset;
  const receivedAt =
    next === undefined
      ? undefined
      : findLastDeliveryTime(view, next, view.history.wait?.receivedAt, departure);
  const offset = receivedAt === undefined ? undefined : next;
  const fact = { type: 'departed', cause, at, offset } as const;
  if (cause === 'disconnected') {
    const unfinished = offset === undefined ? undefined : view;
    return { ...fact, ...judgeDisconnect(departure.closeReason, unfinished) };
  }
  if (cause !== 'left') return fact;
  const isPrompt = receivedAt !== undefined && at - receivedAt <= maxCommitDelayMs;
  if (isPrompt && hasFailed(membership, view, measurement)) return { ...fact, cause: 'left-uncommitted' };
  return { ...fact, lastCommitted: findLastCommitted(view, departure) };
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
  { redeliveries, from = 0 }: Measurement,
): boolean {
  const hasStoppedAlone = owner === undefined && group.members.length > 0;
  const hasRetried = redeliveries.some(({ offset, reason }) => offset >= from && reason === 'seek');
  const hasRejectedCommit = (history.commits.findOffsetAt(now) ?? 0) > from;
  if (hasStoppedAlone || hasRetried || hasRejectedCommit) return true;
  // The previous member has stopped at the same message, and this one has made no progress in any partition.
  const assignedAt = history.takeover?.at ?? 0;
  const wasReceivedBefore = (history.wait?.receivedAt ?? now) < assignedAt;
  return history.previousConsumer !== undefined && wasReceivedBefore && advancedAt <= assignedAt;
}

/** With automatic commits, `close()` also commits the message on which the handler has failed. */
function findLastCommitted(view: PartitionView, departure: Departure): DepartureFact['lastCommitted'] {
  const { source, history, readers } = view;
  if (history.committed === undefined) return undefined;
  // KafkaJS commits a message only after its handler has returned.
  if (history.consumer?.family === 'kafkajs') return undefined;
  const offset = history.committed - 1;
  const receivedAt = findLastDeliveryTime(view, offset, findDeliveryTime(readers, offset), departure);
  if (receivedAt === undefined || departure.at - receivedAt > maxCloseDelayMs) return undefined;
  // The offset can belong to a transaction marker.
  if (source.countMessages(history, offset).first?.offset !== offset) return undefined;
  return { offset, elapsedMs: departure.at - receivedAt };
}

/** Returns undefined unless the departed member has provably received the message. */
function findLastDeliveryTime(
  { history, readers }: PartitionView,
  offset: number,
  firstAt: number | undefined,
  { endedAt }: Departure,
): number | undefined {
  // Eddy's own consumers stop in the middle of a batch on request.
  if (history.consumer?.family === 'eddy') return undefined;
  // After an offset reset, the next message is no longer the one at which the consumer stopped.
  if (history.nonMemberCommitAt > endedAt) return undefined;
  // A pending fetch can complete after the member has left.
  if (firstAt === undefined || firstAt > endedAt) return undefined;
  const assignedAt = history.takeover?.at ?? 0;
  const delivery = readers.findLast(
    (reader) => reader.connection.groupIds.length === 1 && reader.hasReceived(offset),
  )?.delivery;
  if (delivery === undefined || delivery.at < assignedAt) return undefined;
  return delivery.offset <= offset ? delivery.at : Math.max(firstAt, assignedAt);
}
