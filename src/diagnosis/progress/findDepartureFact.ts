/** Relates the departure of a partition's consumer to the message that it did not commit. */
import type { DepartureFact } from './groupProgress.ts';
import { maxCommitDelayMs } from './judgePartition.ts';
import type { Measurement, PartitionView } from './measurePartition.ts';
import type { Departure } from './memberIndex.ts';

export function findDepartureFact(
  view: PartitionView,
  { waiting }: Measurement,
  departure: Departure,
): DepartureFact {
  const fact = { type: 'departed', cause: departure.cause, at: departure.at } as const;
  const offset = waiting?.first?.offset;
  const receivedAt = offset === undefined ? undefined : findLastDeliveryTime(view, offset, departure);
  if (receivedAt === undefined) return fact;
  if (fact.cause === 'left' && fact.at - receivedAt <= maxCommitDelayMs)
    return { ...fact, cause: 'left-uncommitted', offset };
  return { ...fact, offset };
}

/** Returns undefined unless the departed member has provably received the message. */
function findLastDeliveryTime(
  { history, readers }: PartitionView,
  offset: number,
  { endedAt }: Departure,
): number | undefined {
  // Eddy's own consumers stop in the middle of a batch on request.
  if (history.consumer?.family === 'eddy') return undefined;
  // After an offset reset, the next message is no longer the one at which the consumer stopped.
  if (history.nonMemberCommitAt > endedAt) return undefined;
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
