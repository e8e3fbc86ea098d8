/**
 * Reads the groups and logs of a running cluster directly. It sends no request, so it needs no permission and
 * is not affected by injected faults. It never modifies the cluster.
 */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import {
  isControl,
  isTransactional,
  readLastOffset,
  readProducerId,
} from '../../formats/protocol/recordBatch.ts';
import type { Broker } from './broker.ts';
import type { Cluster } from './cluster.ts';
import type { GroupSnapshot } from './group/groupSnapshot.ts';
import { isInternalTopic } from './internalTopics.ts';
import type { Log } from './log/log.ts';
import type { Partition } from './replica/partition.ts';
import type { PartitionReplicas } from './replica/partitionReplicas.ts';

const maxReplicaPartitions = 100;

interface OpenTransaction {
  readonly transactionalId: string;
  readonly startedAt: number;
  readonly partitions: readonly TopicPartition[];
}

export class ClusterInspector {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Omits the groups whose coordinator is down or still loading. */
  listGroups(): readonly GroupSnapshot[] {
    // An isolated broker can still have a shard that has moved to another broker.
    const groups = new Map<string, GroupSnapshot>();
    for (const broker of this.#listBrokers())
      for (const shard of broker.groups.shards())
        for (const group of shard.snapshotGroups()) groups.set(group.groupId, group);
    return [...groups.values()];
  }

  /** Returns false while the group's coordinator is down or still loading. */
  hasMember(groupId: string, memberId: string): boolean {
    // An isolated broker can still have a shard that has moved to another broker.
    const shards = this.#listBrokers().flatMap(({ groups }) => groups.find(groupId).shard ?? []);
    return shards.at(-1)?.hasMember(groupId, memberId) === true;
  }

  /** Omits Kafka's internal topics. */
  listTopics(): readonly { readonly name: string; readonly id: string; readonly partitionCount: number }[] {
    return [...(this.#listBrokers().at(-1)?.image.topicsByName.values() ?? [])]
      .filter(({ name }) => !isInternalTopic(name))
      .map(({ name, id, partitions }) => ({ name, id, partitionCount: partitions.length }));
  }

  /** Changes with the metadata and the controller of any node. Undefined unless all nodes are ready. */
  get metadataVersion(): string | undefined {
    const { runningBrokers, nodeIds, isReady } = this.#cluster;
    if (!isReady || runningBrokers.length < nodeIds.length) return undefined;
    return runningBrokers.map(({ image, quorum }) => `${image.offset}:${quorum.leaderId}`).join();
  }

  get hasAuthorizer(): boolean {
    return this.#listBrokers().some(({ authorizer }) => authorizer !== undefined);
  }

  countPartitions(topic: string): number {
    return this.#listBrokers().at(-1)?.image.topicsByName.get(topic)?.partitions.length ?? 0;
  }

  findTopicName(topicId: string): string | undefined {
    for (const nodeId of this.#cluster.nodeIds) {
      const topic = this.#cluster.broker(nodeId)?.image.topicsById.get(topicId);
      if (topic !== undefined) return topic.name;
    }
    return undefined;
  }

  listOpenTransactions(): readonly OpenTransaction[] {
    return this.#listBrokers()
      .flatMap(({ transactions }) => [...transactions.shards()].flatMap((shard) => [...shard.transactions]))
      .filter(({ state }) => state === 'Ongoing')
      .map(({ transactionalId, startedAt, partitions }) => ({
        transactionalId,
        startedAt,
        partitions: [...partitions].flatMap(([topic, indexes]) =>
          Array.from(indexes, (partition) => ({ topic, partition })),
        ),
      }));
  }

  /** Returns the replica that leads the partition, or undefined if no running broker leads it. */
  findLeader({ topic, partition }: TopicPartition): Partition | undefined {
    for (const { image, replicas } of this.#listBrokers().toReversed()) {
      const replica = replicas.find(image.topicsByName.get(topic)?.id ?? '', partition);
      if (replica?.role === 'leader') return replica;
    }
    return undefined;
  }

  /**
   * Reads the offsets from the nodes' disks, so it needs no running broker and no quorum.
   * @throws RangeError if there are too many partitions
   */
  readReplicas(topicName: string, partitions: readonly number[]): readonly PartitionReplicas[] {
    if (partitions.length > maxReplicaPartitions)
      throw new RangeError(`readReplicas accepts at most ${maxReplicaPartitions} partitions.`);
    const topic = this.#cluster.newestImage?.topicsByName.get(topicName);
    if (topic === undefined) return [];
    return partitions.flatMap((partition) => {
      const registration = topic.partitions[partition];
      if (registration === undefined) return [];
      // Use the topic ID, because a broker with old metadata can still have a deleted topic of this name.
      const replicas = registration.replicas.map((nodeId) => ({
        nodeId,
        endOffset: this.#cluster.disk(nodeId).log(topic.id, partition)?.logEndOffset ?? null,
        isLeading: this.#cluster.broker(nodeId)?.replicas.find(topic.id, partition)?.role === 'leader',
      }));
      return { partition, leader: registration.leader, isr: registration.isr, replicas };
    });
  }

  /** Returns a number that changes when these topics' leaders or readable messages change. */
  hashLogPositions(topics: readonly string[]): number {
    let hash = 0;
    for (const { image, replicas } of this.#listBrokers()) {
      const topicIds = topics.map((topic) => image.topicsByName.get(topic)?.id ?? '');
      for (const replica of replicas.ofTopics(topicIds)) {
        if (replica.role !== 'leader') continue;
        const { log, highWatermark, lastStableOffset } = replica;
        hash = (hash * 31 + log.logStartOffset + highWatermark + lastStableOffset + 1) | 0;
        hash = (hash * 31 + log.sizeBytes) | 0;
      }
    }
    return hash;
  }

  /** Returns the running brokers. The one with the newest metadata is last. */
  #listBrokers(): readonly Broker[] {
    return this.#cluster.nodeIds
      .flatMap((nodeId) => this.#cluster.broker(nodeId) ?? [])
      .sort((a, b) => a.image.offset - b.image.offset);
  }
}

/** Returns false for a transaction marker, and for a batch of an aborted transaction. */
export function isMessageBatch({ producers }: Log, bytes: Buffer, position: number): boolean {
  if (!isTransactional(bytes, position)) return true;
  if (isControl(bytes, position)) return false;
  const lastOffset = readLastOffset(bytes, position);
  return !producers
    .abortedTransactions(lastOffset, lastOffset + 1)
    .some(({ producerId }) => producerId === readProducerId(bytes, position));
}
