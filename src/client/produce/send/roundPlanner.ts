/** Divides the messages of a send into rounds, and the messages of a round into one batch per partition. */

import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { ProduceOptions } from '../../clusterService.ts';
import { findTopicInfo } from '../../connection/metadata.ts';
import { brokerError } from '../../errors.ts';
import type { ClusterInfo } from '../../model.ts';
import type { PackedMessages } from './packedMessages.ts';
import { type KeyRouting, routeKey, StickyPartition } from './partitioner.ts';
import type { PartitionBatch } from './sendBatch.ts';
import { SendError } from './sendError.ts';

/** Stays below Kafka's default `message.max.bytes` of 1 MB, even if a whole round goes to one partition. */
const maxRoundBytes = 512 * 1024;
/** The maximum size of a record's length, attributes and deltas. */
const maxRecordPrefixBytes = 21;

export interface SendInput {
  readonly messages: PackedMessages;
  /** The distinct topics of the messages. */
  readonly topics: readonly string[];
  topicAt(index: number): string;
}

/** The state of one topic during a round. */
interface TopicRound {
  readonly topic: string;
  readonly partitionCount: number;
  readonly routing: KeyRouting | undefined;
  readonly sticky: StickyPartition;
  readonly batchByPartition: PartitionBatch[];
}

export class RoundPlanner {
  readonly #stickyPartitions = new Map<string, StickyPartition>();

  /**
   * Assigns partitions to the messages from `start` that fit into one round.
   * @throws {SendError} if a message names a partition that does not exist
   */
  nextRound(
    input: SendInput,
    start: number,
    cluster: ClusterInfo,
    partitioners: ReadonlyMap<string, KeyRouting>,
  ): { readonly batches: readonly PartitionBatch[]; readonly next: number } {
    const { messages: source } = input;
    const createdAtMs = Date.now();
    const batches: PartitionBatch[] = [];
    const rounds = new Map(
      input.topics.map((topic) => [topic, this.#startRound(topic, cluster, partitioners.get(topic))]),
    );
    let bytes = 0;
    let index = start;
    for (; index < source.count; index++) {
      const size = maxRecordPrefixBytes + source.sizeAt(index);
      if (bytes > 0 && bytes + size > maxRoundBytes) break;
      bytes += size;
      const round = rounds.get(input.topicAt(index)) as TopicRound;
      const partition = choosePartition(source, index, size, round);
      let batch = round.batchByPartition[partition];
      if (batch === undefined) {
        batch = { topic: round.topic, partition, source, indexes: [], createdAtMs };
        round.batchByPartition[partition] = batch;
        batches.push(batch);
      }
      batch.indexes.push(index);
    }
    for (const { sticky } of rounds.values()) sticky.endBatch();
    return { batches, next: index };
  }

  #startRound(topic: string, cluster: ClusterInfo, routing: KeyRouting | undefined): TopicRound {
    const sticky = this.#stickyPartitions.get(topic) ?? new StickyPartition(Math.random);
    this.#stickyPartitions.set(topic, sticky);
    const partitionCount = findTopicInfo(cluster, topic)?.partitions.length ?? 0;
    return { topic, partitionCount, routing, sticky, batchByPartition: [] };
  }
}

/** Requests a partitioner only for the topics in which a hash decides, because that can cost a sample. */
export async function choosePartitioners(
  input: SendInput,
  cluster: ClusterInfo,
  { choosePartitioner }: ProduceOptions,
): Promise<ReadonlyMap<string, KeyRouting>> {
  const partitioners = new Map<string, KeyRouting>();
  if (choosePartitioner === undefined) return partitioners;
  for (const { name, partitions } of cluster.topics) {
    if (partitions.length > 1 && hasKeyToHash(input, name))
      partitioners.set(name, await choosePartitioner(name, partitions.length));
  }
  return partitioners;
}

function hasKeyToHash({ messages, topicAt }: SendInput, topic: string): boolean {
  for (let index = 0; index < messages.count; index++) {
    const isHashed = messages.keyHashAt(index) !== undefined && messages.partitionAt(index) === undefined;
    if (isHashed && topicAt(index) === topic) return true;
  }
  return false;
}

function choosePartition(messages: PackedMessages, index: number, size: number, round: TopicRound): number {
  const { topic, partitionCount: count, sticky, routing } = round;
  const partition = messages.partitionAt(index);
  if (partition === undefined) {
    const keyHash = messages.keyHashAt(index);
    if (keyHash === undefined) return sticky.next(size, count);
    const isDefault = routing === undefined || (routing.partitioner === 'murmur2' && !routing.keyPartitions);
    return isDefault ? keyHash % count : routeKey(messages.keyAt(index), count, routing);
  }
  if (Number.isInteger(partition) && partition >= 0 && partition < count) return partition;
  const detail = `Topic ${topic} has no partition ${partition}. It has ${count} ${count === 1 ? 'partition' : 'partitions'}, numbered from 0.`;
  throw new SendError(brokerError(errorCodes.UNKNOWN_TOPIC_OR_PARTITION, detail), index);
}
