/** Derives the history of messages from committed offsets alone. It sends no requests. */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { formatPartition, isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import type {
  DeliveryState,
  GroupDelivery,
  MessageHistory,
} from '../../cluster/diagnosis/history/messageHistory.ts';
import { readsTopic } from '../groups/groupsOfTopic.ts';
import type { GroupDetail, PartitionOffset } from '../model.ts';

interface GroupPosition {
  readonly group: GroupDetail;
  readonly committed: number | undefined;
  /** False if the group has only an old offset, so that later messages do not wait for it. */
  readonly isCurrent: boolean;
}

export function inferHistories(
  groups: readonly GroupDetail[],
  positions: readonly PartitionOffset[],
): readonly MessageHistory[] {
  const readersByPartition = new Map<string, readonly GroupPosition[]>();
  return positions.map((position) => {
    const key = formatPartition(position);
    const readers = readersByPartition.get(key) ?? listReaders(groups, position);
    readersByPartition.set(key, readers);
    const deliveries = readers
      .filter(({ isCurrent, committed = 0 }) => isCurrent || position.offset < committed)
      .map((reader) => toDelivery(reader, position.offset));
    return { publisher: undefined, deliveries };
  });
}

/**
 * Returns the committed offset, or the start offset of a share group. An offset beyond the end belongs to an
 * earlier log, so it proves nothing.
 */
export function findCommittedOffset(group: GroupDetail, partition: TopicPartition): number | undefined {
  const offsets = group.partitions.find((item) => isSamePartition(item, partition));
  const offset = offsets?.committed ?? offsets?.startOffset;
  if (offset === undefined || offset > (offsets?.end ?? offset)) return undefined;
  return offset;
}

function listReaders(groups: readonly GroupDetail[], partition: TopicPartition): readonly GroupPosition[] {
  return groups
    .filter((group) => mayRead(group, partition))
    .sort((a, b) => (a.groupId < b.groupId ? -1 : 1))
    .map((group) => ({
      group,
      committed: findCommittedOffset(group, partition),
      isCurrent: group.failure !== undefined || readsTopic(group, partition.topic),
    }));
}

/** A group that could not be described may read any partition. */
function mayRead({ failure, partitions, members }: GroupDetail, partition: TopicPartition): boolean {
  return (
    failure !== undefined ||
    partitions.some((item) => isSamePartition(item, partition)) ||
    members.some(({ subscribedTopics }) => subscribedTopics?.includes(partition.topic))
  );
}

function toDelivery(reader: GroupPosition, offset: number): GroupDelivery {
  const state = inferState(reader, offset);
  return { group: reader.group.groupId, state, count: undefined, isExceptional: false, gap: 'notRecorded' };
}

function inferState({ group, committed }: GroupPosition, offset: number): DeliveryState {
  if (committed === undefined) return 'unknown';
  if (offset < committed) return 'committed';
  // A share group acknowledges messages individually, also after its start offset.
  return group.type === 'share' ? 'unknown' : 'waiting';
}
