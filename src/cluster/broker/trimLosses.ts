/** Counts the messages that a limit deletes before a group has committed them. A running group loses none. */

import { addTo } from '../../base/collections/multimap.ts';
import type { GroupLoss } from '../../base/kafka/limitStatus.ts';
import type { Broker } from './broker.ts';
import type { Partition } from './replica/partition.ts';

interface Commit {
  readonly groupId: string;
  readonly offset: number;
}

const maxGroupsPerTopic = 100;

/** The commits of all groups at the start of one eviction. */
export class TrimLosses {
  /** By topic name and partition. */
  readonly #commits = new Map<string, Commit[]>();

  constructor(brokers: readonly Broker[]) {
    const groups = brokers
      .flatMap(({ groups }) => [...groups.shards()])
      .flatMap((shard) => shard.snapshotGroups());
    for (const { groupId, offsets } of groups) {
      for (const { topic, partition, offset } of offsets)
        addTo(this.#commits, `${topic} ${partition}`, { groupId, offset });
    }
  }

  /** Returns a topic's losses after one of its partitions was trimmed from `startOffset`. */
  add(
    losses: readonly GroupLoss[],
    { topic, index, log }: Partition,
    startOffset: number,
  ): readonly GroupLoss[] {
    const counts = new Map(losses.map(({ groupId, count }) => [groupId, count]));
    for (const { groupId, offset } of this.#commits.get(`${topic.name} ${index}`) ?? []) {
      const count = log.logStartOffset - Math.max(offset, startOffset);
      if (count > 0) counts.set(groupId, (counts.get(groupId) ?? 0) + count);
    }
    return Array.from(counts, ([groupId, count]) => ({ groupId, count })).slice(0, maxGroupsPerTopic);
  }
}
