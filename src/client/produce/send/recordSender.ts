/**
 * Sends records in rounds. A round has a limited size and contains one batch per partition. Only the batches
 * that failed are retried.
 *
 * With acks=all, the sender is an idempotent producer (KIP-98) if the cluster permits it. Retries then reuse
 * their sequence numbers and never create duplicates.
 */

import { partitionKey } from '../../../base/kafka/topicPartition.ts';
import { monotonicNow } from '../../../base/time/clock.ts';
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { initProducerIdApi } from '../../../formats/protocol/messages/initProducerId.ts';
import { produceApi } from '../../../formats/protocol/messages/produce.ts';
import type { ProduceOptions } from '../../clusterService.ts';
import type { BrokerAddress } from '../../connection/brokerConnection.ts';
import type { ConnectionPool } from '../../connection/connectionPool.ts';
import {
  type ClusterDescription,
  describeCluster,
  findPartitionLeader,
  groupByBroker,
  groupByTopic,
  topicError,
} from '../../connection/metadata.ts';
import { type KafkaError, toKafkaError } from '../../errors.ts';
import type { Acks, ClusterInfo } from '../../model.ts';
import { codecByChoice } from './batchCompression.ts';
import { choosePartitioners, RoundPlanner, type SendInput } from './roundPlanner.ts';
import { type PartitionBatch, rejectedRecordIndex, shrinkBatch } from './sendBatch.ts';
import { runAfter, SendCancellation } from './sendCancellation.ts';
import { SendError } from './sendError.ts';
import { SendProgress } from './sendProgress.ts';

/** A record fails if it cannot be delivered within this time. */
export const deliveryTimeoutMs = 15_000;
/**
 * How long to wait for a topic that does not exist. The metadata request may cause the broker to auto-create
 * it.
 */
const topicCreationTimeoutMs = 4_000;

/** The values of `acks` in a Produce request. */
const acksInRequest: Readonly<Record<Acks, number>> = { all: -1, '1': 1, '0': 0 };

interface AttemptResult {
  readonly failed: readonly PartitionBatch[];
  readonly error: KafkaError | undefined;
  /** The one or two smaller batches that replace each batch that was rejected as too large. */
  readonly replacements: readonly (readonly PartitionBatch[])[];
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

/** The producer ID and the next sequence number for one partition. */
interface PartitionWriter extends ProducerId {
  sequence: number;
}

export class RecordSender {
  readonly #pool: ConnectionPool;
  readonly #planner = new RoundPlanner();
  /**
   * The producer ID and sequence number by partition. The ID for a partition is kept until the partition's
   * leader rejects it, because the broker could not detect duplicates that are sent with a new ID.
   */
  readonly #writers = new Map<string, PartitionWriter>();
  /** The producer ID for partitions that have no writer yet. */
  #producer: ProducerId | undefined;
  #sendQueue: Promise<void> = Promise.resolve();
  readonly #hasMajority: () => boolean;

  /** @param pool must not be shared, because a cancelled send closes its connections */
  constructor(pool: ConnectionPool, hasMajority: () => boolean) {
    this.#pool = pool;
    this.#hasMajority = hasMajority;
  }

  /**
   * Calls run one at a time, so records keep their order within each partition.
   * @throws {SendError} if a record is not acknowledged. Other records of the call may have been written.
   */
  send(input: SendInput, options: ProduceOptions = {}): Promise<SendProgress> {
    const previousSends = this.#sendQueue;
    const sent = runAfter(previousSends, options.signal, () => this.#sendCancellable(input, options));
    // The next call also waits for `previousSends`, in case this call is cancelled while it is queued.
    // The results are dropped, because each would retain all earlier ones.
    this.#sendQueue = Promise.allSettled([previousSends, sent]).then(() => undefined);
    return sent;
  }

  async #sendCancellable(input: SendInput, options: ProduceOptions): Promise<SendProgress> {
    const cancellation = new SendCancellation({
      signal: options.signal,
      hasMajority: this.#hasMajority,
      onCancel: (reason) => this.#pool.disconnect(reason),
    });
    try {
      return await this.#send(input, { ...options, cancellation });
    } finally {
      cancellation.close();
    }
  }

  async #send(input: SendInput, options: SendContext): Promise<SendProgress> {
    const { cancellation, compression = 'none' } = options;
    const cluster = await this.#waitForTopics(input.topics, options);
    const partitioners = await cancellation.race(choosePartitioners(input, cluster, options));
    const codec = compression === 'auto' ? undefined : codecByChoice[compression];
    const progress = new SendProgress(input.messages.count);
    let round: readonly PartitionBatch[] = [];
    try {
      for (let start = 0; start < input.messages.count;) {
        const { batches, next } = this.#planner.nextRound(input, start, cluster, partitioners);
        round = batches.map((batch) => ({ ...batch, codec }));
        await this.#deliver(round, options, cluster, progress);
        start = next;
      }
    } catch (reason) {
      const record = reason instanceof SendError ? reason.record : undefined;
      const sent = progress.listSent();
      const failed = round.filter(({ indexes }) => indexes.some((index) => sent[index] === undefined));
      const partitions = failed.map(({ partition }) => partition).sort((a, b) => a - b);
      throw new SendError(toKafkaError(reason), record, sent, progress.inDoubt, partitions);
    }
    return progress;
  }

  /** Waits until all topics exist. The request auto-creates them if the cluster allows it. */
  async #waitForTopics(topics: readonly string[], options: SendContext): Promise<ClusterInfo> {
    let deadline: number | undefined;
    for (let attempt = 0; ; attempt++) {
      const { cluster, errors } = await this.#describeTopics(topics, options);
      const [failed] = errors;
      if (failed === undefined) {
        return cluster;
      }
      const [name, error] = failed;
      deadline ??= monotonicNow() + topicCreationTimeoutMs;
      if (!error.retriable || monotonicNow() > deadline) {
        throw topicError(error, name, 'Write');
      }
      await options.cancellation.pause(Math.min(10 * 2 ** attempt, 100));
    }
  }

  async #describeTopics(topics: readonly string[], options: SendContext): Promise<ClusterDescription> {
    const { awaitsRecovery, cancellation, onRetry } = options;
    const deadline = monotonicNow() + deliveryTimeoutMs;
    for (let attempt = 0; ; attempt++) {
      cancellation.throwIfCancelled();
      try {
        return await describeCluster(this.#pool, topics, true);
      } catch (thrown) {
        const error = toKafkaError(thrown);
        if (!error.retriable) throw error;
        // If the broker has closed an idle connection, the next request on it fails.
        if (attempt === 0) continue;
        const hasResponded = this.#pool.brokers.length > 0;
        if (!awaitsRecovery || !hasResponded || monotonicNow() > deadline) throw error;
        onRetry?.(error);
        await cancellation.pause(backoffMs(attempt - 1));
      }
    }
  }

  /** Retries until all batches are acknowledged, one fails permanently, or the delivery timeout expires. */
  async #deliver(
    batches: readonly PartitionBatch[],
    options: SendContext,
    initialCluster: ClusterInfo,
    progress: SendProgress,
  ): Promise<void> {
    const { onRetry, cancellation } = options;
    const deadline = monotonicNow() + deliveryTimeoutMs;
    const topics = [...new Set(batches.map(({ topic }) => topic))];
    let cluster = initialCluster;
    let pending = batches;
    let hasRenewedProducer = false;
    for (let attempt = 0; ; attempt++) {
      const { failed, error, replacements } = await this.#attempt(pending, options, cluster, progress);
      await this.#deliverReplacements(replacements, options, cluster, progress).catch((reason: unknown) => {
        throw this.#abandon([...failed, ...replacements.flat()], toKafkaError(reason));
      });
      if (error === undefined) {
        return;
      }
      const isFinal = cancellation.reason !== undefined || !error.retriable || monotonicNow() > deadline;
      if (producerStateErrors.has(error.name) && !hasRenewedProducer) hasRenewedProducer = true;
      else if (isFinal) throw this.#abandon(failed, error);
      onRetry?.(error);
      pending = failed;
      await cancellation.pause(backoffMs(attempt));
      if (cancellation.reason === undefined) cluster = await this.#refreshMetadata(topics, cluster);
      if (cancellation.reason !== undefined) throw this.#abandon(failed, cancellation.reason);
    }
  }

  /** Delivers all first halves before the second halves, which retains the order in each partition. */
  async #deliverReplacements(
    replacements: AttemptResult['replacements'],
    options: SendContext,
    cluster: ClusterInfo,
    progress: SendProgress,
  ): Promise<void> {
    for (const position of [0, 1]) {
      const smaller = replacements.flatMap((parts) => parts[position] ?? []);
      if (smaller.length > 0) await this.#deliver(smaller, options, cluster, progress);
    }
  }

  /** Returns fresh metadata, or the previous metadata if no broker responds. */
  async #refreshMetadata(topics: readonly string[], previous: ClusterInfo): Promise<ClusterInfo> {
    return await describeCluster(this.#pool, topics).then(
      ({ cluster }) => cluster,
      () => previous,
    );
  }

  /**
   * Gives up on the batches and returns `reason`. They may have been written, so their sequence numbers must
   * not be reused.
   */
  #abandon(batches: readonly PartitionBatch[], reason: KafkaError): KafkaError {
    for (const batch of batches) this.#forgetWriter(batch);
    return reason;
  }

  async #attempt(
    batches: readonly PartitionBatch[],
    { acks = 'all', compression }: SendContext,
    cluster: ClusterInfo,
    progress: SendProgress,
  ): Promise<AttemptResult> {
    const failed: PartitionBatch[] = [];
    const replacements: (readonly PartitionBatch[])[] = [];
    let error: KafkaError | undefined;
    const fail = (batch: PartitionBatch, reason: KafkaError): void => {
      const smaller = tooLargeErrors.has(reason.code) ? shrinkBatch(batch, compression) : [];
      if (smaller.length > 0) {
        replacements.push(smaller);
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
      fail(batch, this.#pool.error(5) as KafkaError);
    }
    const requests = byLeader.map(({ broker, items }) =>
      this.#request(broker, items, acks, cluster, progress, fail).catch((reason: unknown) => {
        for (const batch of items) {
          fail(batch, toKafkaError(reason));
        }
      }),
    );
    await Promise.all(requests);
    return { failed, error, replacements };
  }

  async #request(
    broker: BrokerAddress,
    batches: readonly PartitionBatch[],
    acks: Acks,
    cluster: ClusterInfo,
    progress: SendProgress,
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
    // Connects first, because a batch that never left the client is not in doubt.
    await this.#pool.version(produceApi, broker);
    for (const batch of batches) progress.attempt(batch);
    if (acks === '0') {
      await this.#pool.sendWithoutResponse(produceApi, broker, body);
      for (const batch of batches) progress.acknowledge(batch, -1, cluster);
      return;
    }
    const { responses: topics } = await this.#pool.request(produceApi, broker, body);
    for (const batch of batches) {
      const results = topics.find((topic) => topic.name === batch.topic)?.partitionResponses;
      const result = results?.find((partition) => partition.index === batch.partition);
      const detail = result?.recordErrors[0]?.batchIndexErrorMessage ?? result?.errorMessage;
      const permission = { operation: 'Write', topic: batch.topic } as const;
      const error = this.#pool.error(result?.errorCode ?? -1, detail, permission);
      if (error !== undefined) {
        progress.reject(batch, error.code);
        const record = rejectedRecordIndex(batch, error.code, result?.recordErrors[0]?.batchIndex);
        fail(batch, new SendError(error, record));
        continue;
      }
      const writer = writers.get(batch);
      if (writer !== undefined) writer.sequence += batch.indexes.length;
      progress.acknowledge(batch, result?.baseOffset ?? -1, cluster);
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
      const response = await this.#pool.request(initProducerIdApi, 'any', {
        transactionalId: null,
        transactionTimeoutMs: 60_000,
      });
      const { errorCode, producerId: id, producerEpoch: epoch } = response;
      // Without IDEMPOTENT_WRITE, fall back to a non-idempotent producer. A missing Write permission is
      // reported by Produce.
      const isForbidden = errorCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED;
      if (!isForbidden) this.#pool.check(errorCode);
      this.#producer ??= isForbidden ? noProducerId : { id, epoch };
    }
    return this.#producer;
  }
}

/** The ID of a non-idempotent producer. Idempotence requires acks=all and the permission for it. */
const noProducerId: ProducerId = { id: -1, epoch: -1 };

/**
 * These errors mean that the broker has lost the producer's state. A retry with a new producer ID can
 * succeed.
 */
const producerStateErrors = new Set([
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
  'UNKNOWN_PRODUCER_ID',
  'INVALID_PRODUCER_EPOCH',
]);

function backoffMs(attempt: number): number {
  return Math.min(100 * 2 ** attempt, 1_000);
}

function encode(
  { source, indexes, createdAtMs, codec }: PartitionBatch,
  writer: PartitionWriter | undefined,
): Buffer {
  if (writer === undefined || writer.id === noProducerId.id)
    return source.encodeBatch(indexes, createdAtMs, { codec });
  const { id: producerId, epoch: producerEpoch, sequence: baseSequence } = writer;
  return source.encodeBatch(indexes, createdAtMs, { producerId, producerEpoch, baseSequence, codec });
}
