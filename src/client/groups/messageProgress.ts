/** Determines how far one consumer group is with published messages. It sends no requests. */
import type { GroupDetail, GroupPartition, PartitionOffset } from '../model.ts';
import { isBeyondEnd, nextOffset } from './lag.ts';
import { isStreamsApplication } from './members.ts';
import type { Stall } from './stallDetector.ts';

/** The messages of one send. */
export interface PublishedMessages {
  readonly topic: string;
  /** The first and last offset in each partition. */
  readonly partitions: readonly {
    readonly partition: number;
    readonly first: number;
    readonly last: number;
  }[];
  /** The time of the acknowledgement, in milliseconds since the epoch. */
  readonly at: number;
}

export interface MessageProgress {
  readonly groupId: string;
  /** Determines the normal commit interval, and whether the group commits offsets at all. */
  readonly kind: 'consumer' | 'streams' | 'share';
  /**
   * `stuck` is on one of the published messages, and `stuckEarlier` is on a message before them. `noOffset`
   * is an active group whose position is unknown. `stopped` is a group without members.
   */
  readonly state: 'committed' | 'skipped' | 'waiting' | 'noOffset' | 'stopped' | 'stuck' | 'stuckEarlier';
  /**
   * The time from the acknowledgement to the observation of this state. Kafka does not report the time of a
   * commit, so for `committed` it is an upper bound.
   */
  readonly elapsedMs: number;
  /** The message that a stuck group is on, or the published message that a stopped group reads next. */
  readonly next?: PartitionOffset | undefined;
}

/** Returns true if the group has an offset, an assignment or a subscription for the topic. */
export function readsTopic({ partitions, members }: GroupDetail, topic: string): boolean {
  return (
    partitions.some((item) => item.topic === topic) ||
    members.some(({ subscribedTopics }) => subscribedTopics?.includes(topic))
  );
}

/** @param stalls the stuck partitions of any groups */
export function getMessageProgress(
  group: GroupDetail,
  { topic, partitions, at }: PublishedMessages,
  stalls: readonly Stall[],
  now: number,
): MessageProgress {
  const { groupId } = group;
  const kind = group.type === 'share' ? 'share' : isStreamsApplication(group) ? 'streams' : 'consumer';
  const common = { groupId, kind, elapsedMs: now - at } as const;
  const pending = partitions
    .map((range) => ({
      ...range,
      item: group.partitions.find((item) => item.topic === topic && item.partition === range.partition),
    }))
    .filter(({ item, last }) => item === undefined || !hasPassed(item, last));
  if (pending.length === 0) return { ...common, state: 'committed' };
  const findStalledOffset = (partition: number): number | undefined =>
    stalls.find(
      (stall) => stall.groupId === groupId && stall.topic === topic && stall.partition === partition,
    )?.offset;
  if (group.members.length === 0) {
    const [next] = pending.flatMap(({ item, partition, first, last }) => {
      const offset = findStalledOffset(partition) ?? (item && nextOffset(item)) ?? item?.start ?? 0;
      return kind !== 'share' && offset >= first && offset <= last ? [{ topic, partition, offset }] : [];
    });
    return { ...common, state: 'stopped', next };
  }
  for (const { partition, first, last } of pending) {
    const offset = findStalledOffset(partition);
    if (offset === undefined || offset > last) continue;
    return {
      ...common,
      state: offset < first ? 'stuckEarlier' : 'stuck',
      next: { topic, partition, offset },
    };
  }
  const hasNoOffset = kind !== 'share' && pending.every(({ item }) => item?.committed === undefined);
  return { ...common, state: hasNoOffset ? 'noOffset' : 'waiting' };
}

function hasPassed(item: GroupPartition, offset: number): boolean {
  return !isBeyondEnd(item) && (item.committed ?? item.startOffset ?? 0) > offset;
}
