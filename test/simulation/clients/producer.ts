/**
 * An idempotent producer with acks=all, as Kafka's clients are: sequences per partition, several batches in
 * flight, retries with the same sequence until an answer says that the records are written.
 */
import { errorByCode, errorCodes } from '../../../src/protocol/errors.ts';
import { initProducerIdApi } from '../../../src/protocol/messages/initProducerId.ts';
import { produceApi } from '../../../src/protocol/messages/produce.ts';
import { encodeBatch, type NewRecord } from '../../../src/protocol/records.ts';
import { check } from '../checkers/violation.ts';
import {
  backoffMs,
  type ClientHost,
  exponentialBackoffMs,
  randomInt,
  requestTimeoutMs,
  schedule,
} from './clientHost.ts';
import { MetadataCache } from './clusterView.ts';
import { WireClient } from './wireClient.ts';

/** What a producer sends. */
export interface ProducerContent {
  /**
   * Some records for one partition, and what to call them.
   * @param producer who writes them: unique in the cluster and for the partition
   * @param first number of the first of them, which count up for each partition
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
  /** Longest time between two batches. */
  readonly intervalMs: number;
  /** In one batch. */
  readonly maxBatchRecords: number;
}

interface Batch {
  readonly baseSequence: number;
  readonly values: readonly string[];
  readonly records: Buffer;
  inFlight: boolean;
  /**
   * The leader epoch in which its sequence must be taken: nothing before it was in doubt when it was sent.
   * Undefined when something was, or when it was sent to a leader that has been deposed and does not know it.
   */
  inSequenceEpoch: number | undefined;
}

interface PartitionState {
  readonly index: number;
  readonly queue: Batch[];
  nextSequence: number;
  nextNumber: number;
  /** Whom the batches in flight were sent to: another leader gets none until they are answered. */
  sentTo: number;
  /** Something in flight must be sent again: first let everything in flight come back. */
  recovering: boolean;
  /** It will be sent again when the pause is over and the leader looked up. */
  waiting: boolean;
  /** In a row. */
  failures: number;
  /**
   * Until its first batch is acknowledged no replica knows the producer, and would take any sequence from it.
   */
  hasAcknowledgedBatch: boolean;
  /** Of each batch that was, the offset behind it. */
  readonly acknowledged: { readonly baseSequence: number; readonly endOffset: number }[];
}

const maxInFlight = 3;
const maxQueuedBatches = 20;
/** Kafka's clients would wait 30 s; the shorter time makes more retries of requests that did succeed. */
const produceTimeoutMs = 1_500;

/** Answers after which the same batch is sent again. */
const retriableErrors: ReadonlySet<number> = new Set([
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.UNKNOWN_TOPIC_ID,
  errorCodes.LEADER_NOT_AVAILABLE,
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.REQUEST_TIMED_OUT,
  errorCodes.NOT_ENOUGH_REPLICAS,
  errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  // The memory is full: nothing was appended. Others would give up; this one comes back until there is room.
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
      known: false,
      acknowledged: [],
    }));
  }

  start(): void {
    this.#initialize();
  }

  /** No new records; what is queued is still delivered. */
  finish(): void {
    this.#producing = false;
  }

  /** Whether every record was acknowledged. */
  get isIdle(): boolean {
    return this.#partitions.every(({ queue }) => queue.length === 0);
  }

  /** The process dies with what it had not delivered. */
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
   * Whether it was written, which no answer said, and may have been deleted or compacted away since. As in
   * Kafka, a broker that starts again then knows the producer by later batches only.
   */
  #mayBeForgotten(partition: PartitionState, batch: Batch): boolean {
    const replica = { nodeId: partition.sentTo, topic: this.#options.topic, partition: partition.index };
    const { baseSequence } = batch;
    return (
      this.#host.isCompactedAway(replica, this.#producerId, baseSequence) ||
      this.#mayBeDeleted(partition, baseSequence)
    );
  }

  /** One behind it was acknowledged. */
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

/** The first and the last of its values, or the one. */
function formatBatch({ values }: Batch): string {
  return values.length === 1 ? `${values[0]}` : `${values[0]} to ${values.at(-1)}`;
}
