/** Finds the offsets of the exceptional messages, or of those that a group has yet to commit. */

import { toPartitionKey } from '../../../../base/kafka/topicPartition.ts';
import { toRanges } from '../../../../client/consume/partitionSpans.ts';
import type { BoundedRange } from '../../../../client/consume/readRanges.ts';
import { KafkaError } from '../../../../client/errors.ts';
import { readsTopic } from '../../../../client/groups/groupsOfTopic.ts';
import { HistoryReader, type HistoryService } from '../../../../client/history/historyReader.ts';
import { listUncommittedRanges } from '../../../../client/history/uncommittedRanges.ts';
import type { GroupDetail } from '../../../../client/model.ts';
import type { PartitionBounds } from '../partitionBounds.ts';
import type { SubsetGap } from './deliveriesProtocol.ts';
import { RangeSet } from './rangeSet.ts';

export interface Subset {
  readonly offsets: RangeSet;
  readonly gap: SubsetGap | null;
}

export async function findExceptional(
  service: HistoryService,
  allBounds: readonly PartitionBounds[],
): Promise<Subset> {
  const exceptions = await new HistoryReader(service).listExceptions(allBounds.map(({ topic }) => topic));
  if (exceptions === undefined) return { offsets: new RangeSet(), gap: 'notRecorded' };
  const unknown = exceptions.map(({ topic, partition, completeFrom }) => ({
    topic,
    partition,
    offset: 0,
    until: completeFrom,
  }));
  return {
    offsets: clip(toRanges(exceptions), allBounds),
    gap: clip(unknown, allBounds).size > 0 ? 'beyondHistory' : null,
  };
}

/** @throws {KafkaError} if the group could not be described */
export function findPending(group: GroupDetail | undefined, allBounds: readonly PartitionBounds[]): Subset {
  if (group?.failure !== undefined) throw new KafkaError({ ...group.failure, code: -1 });
  const readBounds = allBounds.filter(({ topic }) => group !== undefined && readsTopic(group, topic));
  if (group === undefined || readBounds.length === 0) return { offsets: new RangeSet(), gap: 'unknownGroup' };
  return { offsets: clip(listUncommittedRanges(group, readBounds), readBounds), gap: null };
}

/** Keeps only the offsets that can be read now. */
function clip(ranges: readonly BoundedRange[], allBounds: readonly PartitionBounds[]): RangeSet {
  const byPartition = new Map(allBounds.map((bounds) => [toPartitionKey(bounds), bounds]));
  const clipped = ranges.flatMap((range) => {
    const bounds = byPartition.get(toPartitionKey(range));
    if (bounds === undefined) return [];
    return { ...range, offset: Math.max(range.offset, bounds.low), until: Math.min(range.until, bounds.end) };
  });
  return new RangeSet(clipped);
}
