/**
 * Reads the groups and logs of a running cluster directly. It sends no request, so it needs no permission and
 * is not affected by injected faults. It never modifies the cluster.
 */
import type { Compression } from '../protocol/compression.ts';
import { isControl, isTransactional, readLastOffset, readProducerId } from '../protocol/recordBatch.ts';
import { type DecodedRecord, decodeRecords } from '../protocol/records.ts';
import type { Broker } from './broker.ts';
import type { Cluster } from './cluster.ts';
import type { GroupSnapshot, NamedPartition } from './group/groupSnapshot.ts';
import { isInternalTopic } from './internalTopics.ts';
import type { Partition } from './replica/partition.ts';

interface OpenTransaction {
  readonly transactionalId: string;
  readonly startedAt: number;
  readonly partitions: readonly NamedPartition[];
}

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

  /** Omits Kafka's internal topics. */
  listTopics(): readonly { readonly name: string; readonly id: string; readonly partitionCount: number }[] {
    return [...(this.#listBrokers().at(-1)?.image.topicsByName.values() ?? [])]
      .filter(({ name }) => !isInternalTopic(name))
      .map(({ name, id, partitions }) => ({ name, id, partitionCount: partitions.length }));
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

/**
 * Returns whether a consumer at `offset` has a message to read. Markers and aborted messages do not count.
 */
export function hasMessagesFrom(partition: Partition, offset: number): boolean {
  return readMessageBatches(partition, offset, partition.highWatermark).next().done !== true;
}

/**
 * Yields the records that a `read_committed` consumer receives, from the start of the batch with `offset`.
 * @throws RecordError if a batch is malformed
 */
export function* readCommittedRecords(
  partition: Partition,
  offset: number,
  compression: Compression,
): Generator<DecodedRecord> {
  for (const batch of readMessageBatches(partition, offset, partition.lastStableOffset))
    yield* decodeRecords(batch, compression);
}

/** Skips transaction markers and aborted transactions. */
function* readMessageBatches({ log }: Partition, offset: number, upperBound: number): Generator<Buffer> {
  for (let next = Math.max(offset, log.logStartOffset); next < upperBound; ) {
    const [batch] = log.read(next, 1, upperBound, true).records;
    if (batch === undefined) return;
    const lastOffset = readLastOffset(batch, 0);
    const isAborted =
      isTransactional(batch, 0) &&
      log.producers
        .abortedTransactions(lastOffset, lastOffset + 1)
        .some(
          ({ producerId, firstOffset }) =>
            producerId === readProducerId(batch, 0) && firstOffset <= lastOffset,
        );
    if (!isControl(batch, 0) && !isAborted) yield batch;
    next = lastOffset + 1;
  }
}
