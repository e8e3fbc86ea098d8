/** Measures the topics across all nodes of the process, including the stopped ones. */
import { addTo } from '../../../base/collections/multimap.ts';
import type { Broker } from '../broker.ts';
import type { TopicImage } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';
import type { Log } from '../log/log.ts';
import { partitionKey } from '../partitionKey.ts';
import type { Partition } from '../replica/partition.ts';

/** A node's disk, and its broker if it is running. */
export interface StorageNode {
  readonly disk: Disk;
  readonly broker: Broker | undefined;
}

export interface StoredPartition {
  readonly topic: string;
  readonly topicId: string;
  readonly index: number;
  /** Undefined while the partition is offline. */
  readonly leader: Partition | undefined;
  /** The leader's log, or else the largest one. It represents the partition, so replicas count once. */
  readonly log: Log;
  readonly replicaLogs: readonly Log[];
}

export class StoredTopics {
  readonly #nodes: () => Iterable<StorageNode>;
  /** The deleted topics of which a node may still have a copy, because it is down or isolated. */
  readonly #deleted = new Map<string, TopicImage>();

  constructor(nodes: () => Iterable<StorageNode>) {
    this.#nodes = nodes;
  }

  get runningBrokers(): readonly Broker[] {
    return [...this.#nodes()].flatMap(({ broker }) => broker ?? []);
  }

  /** Visits every log. The result omits empty partitions and deleted topics. */
  listPartitions(): readonly StoredPartition[] {
    const replicasByKey = new Map<
      string,
      { topic: string; topicId: string; partition: number; log: Log }[]
    >();
    for (const { disk } of this.#nodes()) {
      for (const stored of disk.partitions) {
        if (stored.log.sizeBytes > 0 && !this.#deleted.has(stored.topicId))
          addTo(replicasByKey, partitionKey(stored.topicId, stored.partition), stored);
      }
    }
    return Array.from(replicasByKey.values(), (replicas) => {
      const largest = replicas.reduce((left, right) =>
        right.log.sizeBytes > left.log.sizeBytes ? right : left,
      );
      const { topic, topicId, partition: index } = largest;
      const leader = this.#findLeader(topicId, index);
      const replicaLogs = replicas.map(({ log }) => log);
      return { topic, topicId, index, leader, log: leader?.log ?? largest.log, replicaLogs };
    });
  }

  /** Returns the logs of a partition on the running nodes. */
  listReplicaLogs(topicId: string, index: number): readonly Log[] {
    return this.runningBrokers.flatMap(({ replicas }) => replicas.find(topicId, index)?.log ?? []);
  }

  /** Returns the logs of a partition that stopped nodes hold in memory. No cleaner compacts them. */
  listStoppedLogs(topicId: string, index: number): readonly Log[] {
    return [...this.#nodes()]
      .filter(({ broker }) => broker === undefined)
      .flatMap(({ disk }) => disk.log(topicId, index) ?? [])
      .filter(({ sizeBytes, fileBytes }) => sizeBytes > fileBytes);
  }

  /** Called by each broker that has removed its replicas of a deleted topic. */
  markDeleted(topic: TopicImage): void {
    if (this.#hasRecords(topic)) this.#deleted.set(topic.id, topic);
    else this.#deleted.delete(topic.id);
  }

  /** Frees the records that only remain because a node has missed their deletion. */
  releaseStaleCopies(): void {
    for (const topic of this.#deleted.values()) {
      for (const index of topic.partitions.keys()) this.#dropOnAllNodes(topic.id, index, Infinity);
      this.markDeleted(topic);
    }
    for (const { topicId, index, leader } of this.listPartitions())
      if (leader !== undefined) this.#dropOnAllNodes(topicId, index, leader.log.logStartOffset);
  }

  /**
   * Includes stopped nodes, because their logs use the same buffers. After a restart, they would move to the
   * leader's log start offset anyway.
   */
  #dropOnAllNodes(topicId: string, index: number, endOffset: number): void {
    for (const { disk, broker } of this.#nodes()) {
      const replica = broker?.replicas.find(topicId, index);
      const log = disk.log(topicId, index);
      if (replica !== undefined) replica.dropBefore(endOffset);
      else log?.advanceLogStartOffset(Math.min(endOffset, log.logEndOffset));
    }
  }

  #hasRecords({ id, partitions }: TopicImage): boolean {
    return [...this.#nodes()].some(({ disk }) =>
      partitions.some((_, index) => (disk.log(id, index)?.sizeBytes ?? 0) > 0),
    );
  }

  /** An isolated node can still act as the leader of an older epoch. */
  #findLeader(topicId: string, index: number): Partition | undefined {
    let leader: Partition | undefined;
    for (const { broker } of this.#nodes()) {
      const replica = broker?.replicas.find(topicId, index);
      if (replica?.role === 'leader' && replica.leaderEpoch > (leader?.leaderEpoch ?? -1)) leader = replica;
    }
    return leader;
  }
}
