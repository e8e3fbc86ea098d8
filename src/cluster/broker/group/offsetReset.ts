/** Moves committed offsets past the messages that a reset has removed, so that they do not count as lag. */
import type { CommittedOffset } from './offsetStore.ts';
import { offsetCommitRecord } from './records.ts';
import type { ShardState } from './shardState.ts';

/**
 * Returns the offset itself, unless it is before the partition's reset offset. A consumer that has not
 * fetched since the reset still commits its old position.
 */
export function skipResetMessages(
  { topics }: ShardState,
  topic: string,
  partition: number,
  committed: CommittedOffset,
): CommittedOffset {
  const offset = topics.resetOffset(topic, partition);
  const isRemoved = committed.offset >= 0 && committed.offset < offset;
  return isRemoved ? { ...committed, offset, leaderEpoch: -1 } : committed;
}

/**
 * Moves the offsets of all groups. They take effect before their records are committed, because a coordinator
 * that replays the older records moves them in the same way. The records are for a restart of the cluster.
 */
export function advanceCommittedOffsets(shard: ShardState): void {
  for (const groupId of shard.offsets.groupIds()) {
    for (const [topic, partitions] of shard.offsets.getGroupOffsets(groupId)) {
      const records = [...partitions].flatMap(([partition, committed]) => {
        const advanced = skipResetMessages(shard, topic, partition, committed);
        if (advanced === committed) return [];
        shard.offsets.set(groupId, topic, partition, advanced);
        return [offsetCommitRecord(groupId, topic, partition, advanced)];
      });
      shard.log.append(records, () => {});
    }
  }
}
