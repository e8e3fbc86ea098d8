/**
 * Produces, one batch per partition and round; only the partitions that failed are sent again. With acks=all
 * it is an idempotent producer (KIP-98), where the cluster lets it: old sequence numbers see to it that a
 * retry never doubles a record.
 */
import type { RecordToSend } from '../../messages/message.ts';
import { zeroUuid } from '../../protocol/bytes.ts';
import { errorCodes } from '../../protocol/errors.ts';
import { initProducerIdApi } from '../../protocol/messages/initProducerId.ts';
import { produceApi } from '../../protocol/messages/produce.ts';
import { encodeBatch } from '../../protocol/records.ts';
import type { ProduceOptions } from '../clusterService.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import {
  describeCluster,
  findPartitionInfo,
  findPartitionLeader,
  groupByBroker,
  groupByTopic,
  partitionKey,
  topicError,
} from '../connection/metadata.ts';
import type { Wire } from '../connection/wire.ts';
import { brokerError, type KafkaError, toKafkaError } from '../errors.ts';
import type { Acks, ClusterInfo, SentRecord } from '../model.ts';
import { partitionForKey, StickyPartition } from './partitioner.ts';
import { firstHalf, type PartitionBatch, rejectedRecordIndex, secondHalf, toNewRecord } from './sendBatch.ts';
import { SendError } from './sendError.ts';
import { runAfter, SendCancellation } from './sendPatience.ts';

/** A record that cannot be delivered in this time (ms) fails. */
const deliveryTimeoutMs = 15_000;
/** A topic that does not exist is waited for so long (ms), since the cluster may create it by being asked. */
const topicCreationTimeoutMs = 4_000;
/** Under Kafka's default `message.max.bytes` of 1 MB even when a round's records all go to one partition. */
const maxRoundBytes = 512 * 1024;
const recordOverheadBytes = 70;

/** As the Produce request writes them. */
const acksInRequest: Readonly<Record<Acks, number>> = { all: -1, '1': 1, '0': 0 };

interface AttemptResult {
  readonly failed: readonly PartitionBatch[];
  readonly error: KafkaError | undefined;
  /** Refused for their size, with more than one record: in halves they may pass. */
  readonly tooLarge: readonly PartitionBatch[];
}

const tooLargeErrors: ReadonlySet<number> = new Set([
  errorCodes.MESSAGE_TOO_LARGE,
  errorCodes.RECORD_LIST_TOO_LARGE,
]);

interface SendContext extends ProduceOptions {
  readonly cancellation: SendCancellation;
}

interface ProducerId {
  readonly id: number;
  readonly epoch: number;
}

/** As whom we write to one partition, and the next sequence number there. */
interface PartitionWriter extends ProducerId {
  sequence: number;
}

export class RecordSender {
  readonly #wire: Wire;
  readonly #sticky = new Map<string, StickyPartition>();
  /**
   * Each keeps its identity until its own partition does not take it any more: another one would hide what
   * was written before.
   */
  readonly #writers = new Map<string, PartitionWriter>();
  /** For partitions that have no writer. */
  #producer: ProducerId | undefined;
  #tail: Promise<unknown> = Promise.resolve();
  readonly #hasMajority: () => boolean;

  /** @param wire for nothing else: a send that is given up ends its connections */
  constructor(wire: Wire, hasMajority: () => boolean) {
    this.#wire = wire;
    this.#hasMajority = hasMajority;
  }

  /**
   * Calls are served one after another, so records keep their order per partition.
   * @throws {SendError} when a record was not acknowledged; others of the same call may have been written
   */
  send(records: readonly RecordToSend[], options: ProduceOptions = {}): Promise<readonly SentRecord[]> {
    const before = this.#tail;
    const sent = runAfter(before, options.signal, () => this.#sendCancellable(records, options));
    // One that is cancelled before its turn lets nobody else go first.
    this.#tail = Promise.allSettled([before, sent]);
    return sent;
  }

  async #sendCancellable(
    records: readonly RecordToSend[],
    options: ProduceOptions,
  ): Promise<readonly SentRecord[]> {
    const cancellation = new SendCancellation({
      signal: options.signal,
      hasMajority: this.#hasMajority,
      onCancel: (reason) => this.#wire.disconnect(reason),
    });
    try {
      return await this.#send(records, { ...options, cancellation });
    } finally {
      cancellation.close();
    }
  }

  async #send(records: readonly RecordToSend[], options: SendContext): Promise<readonly SentRecord[]> {
    const names = [...new Set(records.map((record) => record.topic))];
    const cluster = await this.#waitForTopics(names, options.cancellation);
    const sent: SentRecord[] = new Array(records.length);
    try {
      for (let start = 0; start < records.length; ) {
        const { batches, next } = this.#nextRound(records, start, cluster);
        await this.#deliver(batches, options, cluster, sent);
        start = next;
      }
    } catch (reason) {
      const record = reason instanceof SendError ? reason.record : undefined;
      throw new SendError(toKafkaError(reason), record, sent);
    }
    return sent;
  }

  /** Waits until every topic exists; asking creates it where the cluster allows that. */
  async #waitForTopics(topics: readonly string[], cancellation: SendCancellation): Promise<ClusterInfo> {
    const deadline = Date.now() + topicCreationTimeoutMs;
    let hasRetried = false;
    for (;;) {
      cancellation.throwIfCancelled();
      const described = await describeCluster(this.#wire, topics, true).catch((error: unknown) => {
        // A connection that the broker has closed meanwhile fails the next request, and that only.
        if (hasRetried || !toKafkaError(error).retriable) throw error;
        hasRetried = true;
      });
      if (described === undefined) continue;
      const { cluster, errors } = described;
      const [failed] = errors;
      if (failed === undefined) {
        return cluster;
      }
      const [name, error] = failed;
      if (!error.retriable || Date.now() > deadline) {
        throw topicError(error, name, 'Write');
      }
      await cancellation.pause(100);
    }
  }

  /** The next records that fit into one round, placed in partitions. */
  #nextRound(
    records: readonly RecordToSend[],
    start: number,
    cluster: ClusterInfo,
  ): { readonly batches: readonly PartitionBatch[]; readonly next: number } {
    const batches: PartitionBatch[] = [];
    const batchesByTopic = new Map<string, PartitionBatch[]>();
    let bytes = 0;
    let index = start;
    for (; index < records.length; index++) {
      const record = records[index] as RecordToSend;
      const size = recordOverheadBytes + (record.key?.length ?? 0) + (record.value?.length ?? 0);
      if (bytes > 0 && bytes + size > maxRoundBytes) {
        break;
      }
      bytes += size;
      const partition = this.#choosePartition(record, index, size, cluster);
      const partitions = batchesByTopic.get(record.topic) ?? [];
      batchesByTopic.set(record.topic, partitions);
      let batch = partitions[partition];
      if (batch === undefined) {
        batch = { topic: record.topic, partition, indexes: [], messages: [] };
        partitions[partition] = batch;
        batches.push(batch);
      }
      batch.indexes.push(index);
      batch.messages.push(toNewRecord(record));
    }
    for (const sticky of this.#sticky.values()) {
      sticky.endBatch();
    }
    return { batches, next: index };
  }

  #choosePartition(record: RecordToSend, index: number, size: number, cluster: ClusterInfo): number {
    const count = cluster.topics.find((topic) => topic.name === record.topic)?.partitions.length ?? 0;
    if (record.partition !== undefined) {
      if (record.partition < 0 || record.partition >= count || !Number.isInteger(record.partition)) {
        const detail = `Topic ${record.topic} has no partition ${record.partition}. It has ${count} partitions, numbered from 0.`;
        throw new SendError(brokerError(errorCodes.UNKNOWN_TOPIC_OR_PARTITION, detail), index);
      }
      return record.partition;
    }
    if (record.key !== undefined) {
      return partitionForKey(record.key, count);
    }
    const sticky = this.#sticky.get(record.topic) ?? new StickyPartition(Math.random);
    this.#sticky.set(record.topic, sticky);
    return sticky.next(size, count);
  }

  /** Sends until every batch is acknowledged as `acks` asks, one fails for good, or time is up. */
  async #deliver(
    batches: readonly PartitionBatch[],
    options: SendContext,
    initialCluster: ClusterInfo,
    sent: SentRecord[],
  ): Promise<void> {
    const { acks = 'all', onRetry, cancellation } = options;
    const deadline = Date.now() + deliveryTimeoutMs;
    const topics = [...new Set(batches.map(({ topic }) => topic))];
    let cluster = initialCluster;
    let pending = batches;
    let hasRenewedProducer = false;
    for (let attempt = 0; ; attempt++) {
      const { failed, error, tooLarge } = await this.#attempt(pending, acks, cluster, sent);
      for (const half of tooLarge.length === 0 ? [] : [firstHalf, secondHalf]) {
        await this.#deliver(tooLarge.map(half), options, cluster, sent);
      }
      if (error === undefined) {
        return;
      }
      const isFinal = cancellation.reason !== undefined || !error.retriable || Date.now() > deadline;
      if (producerStateErrors.has(error.name) && !hasRenewedProducer) hasRenewedProducer = true;
      else if (isFinal) throw this.#abandon(failed, error);
      onRetry?.(error);
      pending = failed;
      await cancellation.pause(Math.min(100 * 2 ** attempt, 1_000));
      if (cancellation.reason === undefined) cluster = await this.#refreshMetadata(topics, cluster);
      if (cancellation.reason !== undefined) throw this.#abandon(failed, cancellation.reason);
    }
  }

  /** As it is now, or as it was when nobody answers. */
  async #refreshMetadata(topics: readonly string[], before: ClusterInfo): Promise<ClusterInfo> {
    return await describeCluster(this.#wire, topics).then(
      ({ cluster }) => cluster,
      () => before,
    );
  }

  /** What became of them is unknown: their numbers must not be used again. */
  #abandon(batches: readonly PartitionBatch[], reason: KafkaError): KafkaError {
    for (const batch of batches) this.#forgetWriter(batch);
    return reason;
  }

  async #attempt(
    batches: readonly PartitionBatch[],
    acks: Acks,
    cluster: ClusterInfo,
    sent: SentRecord[],
  ): Promise<AttemptResult> {
    const failed: PartitionBatch[] = [];
    const tooLarge: PartitionBatch[] = [];
    let error: KafkaError | undefined;
    const fail = (batch: PartitionBatch, reason: KafkaError): void => {
      if (tooLargeErrors.has(reason.code) && batch.messages.length > 1) {
        tooLarge.push(batch);
        return;
      }
      failed.push(batch);
      if (producerStateErrors.has(reason.name)) this.#forgetWriter(batch);
      error = error === undefined || error.retriable ? reason : error;
    };
    const byLeader = groupByBroker(batches, (batch) =>
      findPartitionLeader(cluster, batch.topic, batch.partition),
    );
    const withLeader = new Set(byLeader.flatMap((group) => group.items));
    for (const batch of batches.filter((candidate) => !withLeader.has(candidate))) {
      fail(batch, this.#wire.error(5) as KafkaError);
    }
    const acknowledge = (batch: PartitionBatch, baseOffset: number): void => {
      const { topic, partition } = batch;
      const info = findPartitionInfo(cluster, topic, partition);
      const inSync = info?.isr.length ?? 0;
      const replicas = info?.replicas.length ?? 0;
      for (const [batchIndex, index] of batch.indexes.entries()) {
        sent[index] = {
          topic,
          partition,
          offset: baseOffset < 0 ? -1 : baseOffset + batchIndex,
          inSync,
          replicas,
        };
      }
    };
    const requests = byLeader.map(({ broker, items }) =>
      this.#request(broker, items, acks, acknowledge, fail).catch((reason: unknown) => {
        for (const batch of items) {
          fail(batch, toKafkaError(reason));
        }
      }),
    );
    await Promise.all(requests);
    return { failed, error, tooLarge };
  }

  async #request(
    broker: BrokerAddress,
    batches: readonly PartitionBatch[],
    acks: Acks,
    acknowledge: (batch: PartitionBatch, baseOffset: number) => void,
    fail: (batch: PartitionBatch, reason: KafkaError) => void,
  ): Promise<void> {
    const writers = new Map<PartitionBatch, PartitionWriter>();
    for (const batch of acks === 'all' ? batches : []) writers.set(batch, await this.#getWriter(batch));
    const body = {
      acks: acksInRequest[acks],
      timeoutMs: deliveryTimeoutMs,
      topicData: groupByTopic(batches).map(({ topic, items }) => ({
        name: topic,
        topicId: zeroUuid,
        partitionData: items.map((batch) => ({
          index: batch.partition,
          records: encode(batch, writers.get(batch)),
        })),
      })),
    };
    if (acks === '0') {
      await this.#wire.sendWithoutResponse(produceApi, broker, body);
      for (const batch of batches) acknowledge(batch, -1);
      return;
    }
    const { responses: topics } = await this.#wire.request(produceApi, broker, body);
    for (const batch of batches) {
      const results = topics.find((topic) => topic.name === batch.topic)?.partitionResponses;
      const result = results?.find((partition) => partition.index === batch.partition);
      const detail = result?.recordErrors[0]?.batchIndexErrorMessage ?? result?.errorMessage;
      const permission = { operation: 'Write', topic: batch.topic } as const;
      const error = this.#wire.error(result?.errorCode ?? -1, detail, permission);
      if (error !== undefined) {
        fail(batch, new SendError(error, rejectedRecordIndex(batch, result?.recordErrors[0]?.batchIndex)));
        continue;
      }
      const writer = writers.get(batch);
      if (writer !== undefined) writer.sequence += batch.messages.length;
      acknowledge(batch, result?.baseOffset ?? -1);
    }
  }

  async #getWriter({ topic, partition }: PartitionBatch): Promise<PartitionWriter> {
    const key = partitionKey(topic, partition);
    const writer = this.#writers.get(key) ?? { ...(await this.#producerId()), sequence: 0 };
    this.#writers.set(key, writer);
    return writer;
  }

  #forgetWriter({ topic, partition }: PartitionBatch): void {
    this.#writers.delete(partitionKey(topic, partition));
    this.#producer = undefined;
  }

  async #producerId(): Promise<ProducerId> {
    if (this.#producer === undefined) {
      const response = await this.#wire.request(initProducerIdApi, 'any', {
        transactionalId: null,
        transactionTimeoutMs: 60_000,
      });
      const { errorCode, producerId: id, producerEpoch: epoch } = response;
      // Who may write to the topic may do so without an identity, too; who may not is told so then.
      const isForbidden = errorCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED;
      if (!isForbidden) this.#wire.check(errorCode);
      this.#producer ??= isForbidden ? noProducerId : { id, epoch };
    }
    return this.#producer;
  }
}

/**
 * A producer without an identity, as brokers know it: idempotence is for acks=all only, and for who may have
 * it.
 */
const noProducerId: ProducerId = { id: -1, epoch: -1 };

/** The broker no longer knows the producer: a new identity may try again. */
const producerStateErrors = new Set([
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
  'UNKNOWN_PRODUCER_ID',
  'INVALID_PRODUCER_EPOCH',
]);

function encode({ messages: records }: PartitionBatch, writer: PartitionWriter | undefined): Buffer {
  if (writer === undefined || writer.id === noProducerId.id) return encodeBatch({ records });
  const { id: producerId, epoch: producerEpoch, sequence: baseSequence } = writer;
  return encodeBatch({ records, producerId, producerEpoch, baseSequence });
}
