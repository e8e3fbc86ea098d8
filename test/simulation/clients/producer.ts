/**
 * An idempotent producer with acks=all, modelled on Kafka's clients. It keeps a sequence per partition, has
 * several batches in flight, and retries each batch with the same sequence until it is acknowledged.
 */
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import { encodeBatch, type NewRecord } from '../../../src/formats/protocol/records.ts';
import { check } from '../checkers/safetyViolation.ts';
import {
  backoffMs,
  type ClientHost,
  exponentialBackoffMs,
  randomInt,
  requestTimeoutMs,
  schedule,
} from './clientHost.ts';
import { MetadataCache } from './metadataCache.ts';
import { WireClient } from './wireClient.ts';

/** Generates a producer's records and receives their acknowledgements. */
export interface ProducerContent {
  /**
   * Generates records for one partition, with a label for each.
   * @param producer Identifies the producer and partition uniquely in the cluster.
   * @param first The number of the first record. Each partition has its own counter.
   */
  generate(
    producer: string,
    first: number,
    count: number,
  ): { readonly values: readonly string[]; readonly records: readonly NewRecord[] };
  acknowledged(topic: string, partition: number, baseOffset: number, values: readonly string[]): void;
}

export interface ProducerOptions {
  readonly name: string;
  readonly content: ProducerContent;
  readonly topic: string;
  readonly partitions: number;
  /** The maximum time between two batches. */
  readonly intervalMs: number;
  readonly maxBatchRecords: number;
}

interface Batch {
  readonly baseSequence: number;
  readonly values: readonly string[];
  readonly records: Buffer;
  inFlight: boolean;
  /**
   * The leader epoch in which the broker must accept this sequence, because all earlier batches were
   * acknowledged when it was sent. Undefined if one was still pending, or if the batch went to a stale
   * leader.
   */
  inSequenceEpoch: number | undefined;
}

interface PartitionState {
  readonly index: number;
  readonly queue: Batch[];
  nextSequence: number;
  nextNumber: number;
  /** The node that received the in-flight batches. Nothing is sent to another leader until they complete. */
  sentTo: number;
  /** True if a batch must be resent. The retry waits for all in-flight batches to complete. */
  recovering: boolean;
  /** True while the retry waits for the backoff and the metadata refresh. */
  waiting: boolean;
  /** The number of consecutive failures. */
  failures: number;
  /**
   * False until the first batch is acknowledged. Until then a replica may not know the producer, and would
   * accept any sequence.
   */
  hasAcknowledgedBatch: boolean;
  /** The acknowledged batches, each with the offset after its last record. */
  readonly acknowledged: { readonly baseSequence: number; readonly endOffset: number }[];
}

const maxInFlight = 3;
const maxQueuedBatches = 20;
/** Kafka's clients wait 30 s. A shorter timeout causes more retries of requests that succeeded. */
const produceTimeoutMs = 1_500;

/** Errors after which the same batch is sent again. */
const retriableErrors: ReadonlySet<number> = new Set([
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.UNKNOWN_TOPIC_ID,
  errorCodes.LEADER_NOT_AVAILABLE,
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.REQUEST_TIMED_OUT,
  errorCodes.NOT_ENOUGH_REPLICAS,
  errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  // The memory limit was reached and nothing was appended. Real clients give up, but this one retries until
  // there is room.
  errorCodes.POLICY_VIOLATION,
]);

export class Producer {
  readonly #host: ClientHost;
  readonly #options: ProducerOptions;
  readonly #client: WireClient;
  readonly #metadata: MetadataCache;
  readonly #partitions: readonly PartitionState[];
  #producerId = -1;
  #producing = true;
  #closed = false;

  constructor(host: ClientHost, options: ProducerOptions) {
    this.#host = host;
    this.#options = options;
    this.#client = new WireClient(host.network, options.name);
    this.#metadata = new MetadataCache(host, this.#client, [options.topic]);
    this.#partitions = Array.from({ length: options.partitions }, (_, index) => ({
      index,
      queue: [],
      nextSequence: 0,
      nextNumber: 0,
      sentTo: -1,
      recovering: false,
      waiting: false,
      failures: 0,
      hasAcknowledgedBatch: false,
      acknowledged: [],
    }));
  }

  start(): void {
    this.#initialize();
  }

  /** Stops generating records. Queued records are still delivered. */
  finish(): void {
    this.#producing = false;
  }

  /** True if every record was acknowledged. */
  get isIdle(): boolean {
    return this.#partitions.every(({ queue }) => queue.length === 0);
  }

  /** Stops immediately and drops undelivered records. */
  crash(): void {
    this.#closed = true;
    this.#client.close();
  }

  #initialize(): void {
    const body = { transactionalId: null, transactionTimeoutMs: 60_000 };
    const node = this.#host.nodeIds[randomInt(this.#host, this.#host.nodeIds.length)] as number;
    this.#client.request(node, initProducerIdApi, body, requestTimeoutMs, (response) => {
      if (response === undefined || response.errorCode !== errorCodes.NONE) {
        schedule(this.#host, backoffMs, () => this.#unlessClosed(() => this.#initialize()));
        return;
      }
      this.#producerId = response.producerId;
      this.#host.note(`${this.#options.name} is producer ${response.producerId}`);
      this.#scheduleProduce();
    });
  }

  #scheduleProduce(): void {
    schedule(this.#host, 1 + randomInt(this.#host, this.#options.intervalMs), () =>
      this.#unlessClosed(() => {
        if (!this.#producing) return;
        const partition = this.#partitions[randomInt(this.#host, this.#partitions.length)] as PartitionState;
        if (partition.queue.length < maxQueuedBatches) this.#enqueue(partition);
        this.#send(partition);
        this.#scheduleProduce();
      }),
    );
  }

  #enqueue(partition: PartitionState): void {
    const { name, content, maxBatchRecords } = this.#options;
    const timestamp = this.#host.timers.now;
    const count = 1 + randomInt(this.#host, maxBatchRecords);
    const producer = `${name}/${this.#producerId}/${partition.index}`;
    const { values, records: generated } = content.generate(producer, partition.nextNumber, count);
    partition.nextNumber += count;
    const baseSequence = partition.nextSequence;
    partition.nextSequence += values.length;
    const records = encodeBatch({
      records: generated.map((record) => ({ ...record, timestamp })),
      producerId: this.#producerId,
      producerEpoch: 0,
      baseSequence,
    });
    partition.queue.push({ baseSequence, values, records, inFlight: false, inSequenceEpoch: undefined });
  }

  #send(partition: PartitionState): void {
    const inFlight = partition.queue.filter((batch) => batch.inFlight).length;
    if (partition.waiting || (partition.recovering && inFlight > 0)) return;
    const leader = this.#metadata.leader(this.#options.topic, partition.index);
    if (leader === undefined) {
      this.#scheduleRetry(partition);
      return;
    }
    if (inFlight > 0 && leader.nodeId !== partition.sentTo) return;
    partition.recovering = false;
    partition.sentTo = leader.nodeId;
    const limit = partition.hasAcknowledgedBatch ? maxInFlight : 1;
    partition.queue.slice(0, limit).forEach((batch, index) => {
      if (!batch.inFlight) this.#sendBatch(partition, batch, leader.nodeId, index === 0);
    });
  }

  #sendBatch(partition: PartitionState, batch: Batch, nodeId: number, isFirst: boolean): void {
    const { topic } = this.#options;
    batch.inFlight = true;
    batch.inSequenceEpoch = isFirst ? this.#host.leaderEpoch(nodeId, topic, partition.index) : undefined;
    const partitionData = [{ index: partition.index, records: batch.records }];
    const body = {
      acks: -1,
      timeoutMs: produceTimeoutMs,
      topicData: [{ name: topic, topicId: this.#metadata.topicId(topic), partitionData }],
    };
    this.#client.request(nodeId, produceApi, body, requestTimeoutMs, (response) => {
      batch.inFlight = false;
      const result = response?.responses[0]?.partitionResponses[0];
      if (result?.errorCode === errorCodes.NONE)
        this.#handleAcknowledgement(partition, batch, result.baseOffset);
      else this.#handleError(partition, batch, result?.errorCode);
    });
  }

  #handleAcknowledgement(partition: PartitionState, batch: Batch, baseOffset: number): void {
    const { content, topic } = this.#options;
    this.#host.note(`${topic}-${partition.index}@${baseOffset} acknowledges ${formatBatch(batch)}`);
    content.acknowledged(topic, partition.index, baseOffset, batch.values);
    const { baseSequence, values } = batch;
    partition.acknowledged.push({ baseSequence, endOffset: baseOffset + values.length });
    partition.hasAcknowledgedBatch = true;
    partition.failures = 0;
    partition.queue.splice(partition.queue.indexOf(batch), 1);
    this.#send(partition);
  }

  #handleError(partition: PartitionState, batch: Batch, error: number | undefined): void {
    const { topic } = this.#options;
    const reason = error === undefined ? 'no response' : errorByCode(error).name;
    this.#host.note(
      `${topic}-${partition.index} fails ${formatBatch(batch)} at ${partition.sentTo}: ${reason}`,
    );
    if (error === errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER && this.#mayBeForgotten(partition, batch)) {
      partition.queue.splice(partition.queue.indexOf(batch), 1);
      this.#scheduleRetry(partition);
      return;
    }
    const mustBeInSequence =
      batch.inSequenceEpoch !== undefined &&
      batch.inSequenceEpoch === this.#host.leaderEpoch(partition.sentTo, topic, partition.index);
    const inDoubt = !mustBeInSequence && error === errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER;
    check(
      error === undefined || inDoubt || retriableErrors.has(error),
      `${topic}-${partition.index} rejects ${formatBatch(batch)} of ${this.#options.name}: ${reason}`,
    );
    this.#scheduleRetry(partition);
  }

  /**
   * Returns true if the batch may have been written without an acknowledgement and then deleted or compacted.
   * As in Kafka, a restarted broker then knows only the producer's later batches.
   */
  #mayBeForgotten(partition: PartitionState, batch: Batch): boolean {
    const replica = { nodeId: partition.sentTo, topic: this.#options.topic, partition: partition.index };
    const { baseSequence } = batch;
    return (
      this.#host.isCompactedAway(replica, this.#producerId, baseSequence) ||
      this.#mayBeDeleted(partition, baseSequence)
    );
  }

  /** Returns true if a later batch was acknowledged and this one may be in a deleted range. */
  #mayBeDeleted({ acknowledged, index }: PartitionState, baseSequence: number): boolean {
    if (!acknowledged.some((other) => other.baseSequence > baseSequence)) return false;
    const before = acknowledged.filter((other) => other.baseSequence < baseSequence);
    const earliest = Math.max(0, ...before.map(({ endOffset }) => endOffset));
    return this.#host.records.removals.mayBeSkipped(this.#options.topic, index, earliest);
  }

  #scheduleRetry(partition: PartitionState): void {
    partition.recovering = true;
    if (partition.waiting || partition.queue.some(({ inFlight }) => inFlight)) return;
    partition.waiting = true;
    const retry = (): void => {
      partition.waiting = false;
      this.#send(partition);
    };
    schedule(this.#host, exponentialBackoffMs(partition.failures++), () =>
      this.#unlessClosed(() => this.#metadata.refresh(() => this.#unlessClosed(retry))),
    );
  }

  #unlessClosed(run: () => void): void {
    if (!this.#closed) run();
  }
}

/** Formats a batch as its first and last value. */
function formatBatch({ values }: Batch): string {
  return values.length === 1 ? `${values[0]}` : `${values[0]} to ${values.at(-1)}`;
}
