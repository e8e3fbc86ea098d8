/**
 * Reads the groups and logs of a running cluster directly. It sends no request, so it needs no permission and
 * is not affected by injected faults. It never modifies the cluster.
 */
import { isControl, readLastOffset } from '../protocol/recordBatch.ts';
import type { Broker } from './broker.ts';
import type { Cluster } from './cluster.ts';
import type { GroupSnapshot, NamedPartition } from './group/groupSnapshot.ts';
import type { Partition } from './replica/partition.ts';

export class ClusterInspector {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Omits the groups whose coordinator is down or still loading. */
  listGroups(): readonly GroupSnapshot[] {
    const shards = this.#listBrokers().flatMap(({ groups }) => [...groups.shards()]);
    // An isolated broker can still have a shard that has moved to another broker.
    const groups = shards.flatMap((shard) => shard.snapshotGroups());
    return [...new Map(groups.map((group) => [group.groupId, group])).values()];
  }

  /** Returns the replica that leads the partition, or undefined if no running broker leads it. */
  findLeader({ topic, partition }: NamedPartition): Partition | undefined {
    for (const { image, replicas } of this.#listBrokers().toReversed()) {
      const replica = replicas.find(image.topicsByName.get(topic)?.id ?? '', partition);
      if (replica?.role === 'leader') return replica;
    }
    return undefined;
  }

  /** Returns the running brokers. The one with the newest metadata is last. */
  #listBrokers(): readonly Broker[] {
    return this.#cluster.nodeIds
      .flatMap((nodeId) => this.#cluster.broker(nodeId) ?? [])
      .sort((a, b) => a.image.offset - b.image.offset);
  }
}

/** Returns whether a consumer at `offset` has a message to read. Transaction markers do not count. */
export function hasMessagesFrom({ log, highWatermark }: Partition, offset: number): boolean {
  for (let next = Math.max(offset, log.logStartOffset); next < highWatermark; ) {
    const [batch] = log.read(next, 1, highWatermark, true).records;
    if (batch === undefined) return false;
    if (!isControl(batch, 0)) return true;
    next = readLastOffset(batch, 0) + 1;
  }
  return false;
}
