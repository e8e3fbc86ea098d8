/**
 * Publishes a stream of messages in order. While one batch is in flight, the next messages are buffered up to
 * a limit.
 */
import type { ClusterService, ProduceOptions } from '../clusterService.ts';
import { type KafkaError, toKafkaError } from '../errors.ts';
import type { SentRecord } from '../model.ts';
import { BatchSpool, type NumberedBatch } from './batchSpool.ts';
import type { LineMessage } from './input/messageReader.ts';
import { PackedMessages } from './send/packedMessages.ts';
import { cancelledError } from './send/sendCancellation.ts';
import { SendError } from './send/sendError.ts';

/** A batch is full at this size. Reading the input pauses while a full batch waits. */
const maxBatchBytes = 2 * 1024 * 1024;
/** The limits if the caller needs each message's offset. Such messages wait as objects on the heap. */
const maxTrackedBatchBytes = 512 * 1024;
const maxTrackedHeldBytes = 2 * 1024 * 1024;
/**
 * How long a batch may wait for more messages, if the input delivered messages during the previous send. Few
 * large requests cost less than many small ones.
 */
const lingerMs = 25;

/** A batch that the cluster did not accept. */
export interface StreamPublishFailure {
  readonly error: KafkaError;
  /** The rejected line, if known. */
  readonly line: number | undefined;
  /**
   * `first` and `last` are the line numbers of the first and last message in the batch. `sent` is the number
   * of acknowledged messages in the batch.
   */
  readonly first: number;
  readonly last: number;
  readonly sent: number;
  /** The line number of each message in the batch. */
  readonly lines: readonly number[];
}

export interface PublishTarget {
  readonly topic: string;
  /** If false, the key determines the partition. */
  readonly keepsPartition: boolean;
  readonly produceOptions?: ProduceOptions;
  /** By default, only the size limits a batch. */
  readonly maxBatchMessages?: number;
  /** Called for each acknowledged message in input order, also in a failed batch. It makes sending slower. */
  onAcknowledged?(message: LineMessage, result: SentRecord): void;
  /** Called with the total count after each batch that succeeded. */
  onProgress?(sent: number): void;
}

interface QueuedBatch extends NumberedBatch {
  /** The messages for `onAcknowledged`. Empty without that callback. */
  readonly tracked: LineMessage[];
}

/** Returns a `maxBatchMessages` that keeps the progress of an input visible. */
export function chooseBatchMessages(messageCount: number): number {
  return Math.max(500, Math.ceil(messageCount / 100));
}

export class StreamPublisher {
  readonly #service: Pick<ClusterService, 'produce' | 'producePacked'>;
  readonly #target: PublishTarget;
  readonly #signal: AbortSignal | undefined;
  #queue: QueuedBatch[] = [];
  /** The held batches that precede the queue. */
  #spool: BatchSpool | undefined;
  #sending: Promise<void> | undefined;
  /** Resolves when the next batch can be sent. */
  #inFlight: Promise<void> | undefined;
  #endLinger: (() => void) | undefined;
  #hasEnded = false;
  /** The number of acknowledged messages. */
  sent = 0;
  /** The number of tombstones among the acknowledged messages. */
  sentTombstones = 0;
  /** The first failure or cancellation. Nothing is sent after it. */
  failure: StreamPublishFailure | undefined;

  /** @param signal cancels the wait for the batch in flight and stops further sends */
  constructor(
    service: Pick<ClusterService, 'produce' | 'producePacked'>,
    target: PublishTarget,
    signal?: AbortSignal,
  ) {
    this.#service = service;
    this.#target = target;
    this.#signal = signal;
  }

  /**
   * Stores the messages until `end` sends them. If there is no room, discards all held messages and returns
   * false. Do not call `add` while messages are held.
   */
  hold(messages: readonly LineMessage[]): boolean {
    this.#enqueue(messages);
    const isHeld = this.#isTracking ? this.#queuedBytes <= maxTrackedHeldBytes : this.#spoolFullBatches();
    if (!isHeld) this.discardHeld();
    return isHeld;
  }

  /** Releases the held messages and their temporary file. */
  discardHeld(): void {
    this.#spool?.close();
    this.#spool = undefined;
    this.#queue = [];
  }

  /** Starts sending, and resolves when the queue has room again. After a failure, it does nothing. */
  async add(messages: readonly LineMessage[]): Promise<void> {
    if (this.failure !== undefined) return;
    this.#enqueue(messages);
    this.#startSending();
    if (this.#isFull) this.#endLinger?.();
    while (this.#isFull && this.failure === undefined) await this.#inFlight;
  }

  /** Sends the queued messages. Resolves when all were sent or sending failed. */
  async end(): Promise<void> {
    this.#hasEnded = true;
    this.#endLinger?.();
    if (this.#spool !== undefined) await this.#sendSpool(this.#spool);
    this.#startSending();
    await this.#sending;
  }

  get #queuedBytes(): number {
    return this.#queue.reduce((total, { messages }) => total + messages.sizeBytes, 0);
  }

  get #isFull(): boolean {
    const [batch] = this.#queue;
    return batch !== undefined && !this.#hasRoom(batch);
  }

  get #isTracking(): boolean {
    return this.#target.onAcknowledged !== undefined;
  }

  #hasRoom({ messages }: QueuedBatch): boolean {
    if (messages.count === this.#target.maxBatchMessages) return false;
    return messages.sizeBytes < (this.#isTracking ? maxTrackedBatchBytes : maxBatchBytes);
  }

  #enqueue(messages: readonly LineMessage[]): void {
    let batch = this.#queue.at(-1);
    for (const message of messages) {
      if (batch === undefined || !this.#hasRoom(batch)) {
        batch = { messages: new PackedMessages(), lines: [], tombstoneIndexes: [], tracked: [] };
        this.#queue.push(batch);
      }
      const keepsPartition = this.#target.keepsPartition || message.isPinned;
      batch.messages.add(message, keepsPartition ? message.partition : undefined);
      if (message.value === null) batch.tombstoneIndexes.push(batch.lines.length);
      batch.lines.push(message.line);
      if (this.#isTracking) batch.tracked.push(message);
    }
  }

  #spoolFullBatches(): boolean {
    while (this.#isFull) {
      this.#spool ??= new BatchSpool();
      if (!this.#spool.append(this.#queue.shift() as QueuedBatch)) return false;
    }
    return true;
  }

  async #sendSpool(spool: BatchSpool): Promise<void> {
    try {
      for (const batch of spool) {
        await this.#sendBatch({ ...batch, tracked: [] });
        if (this.failure !== undefined) break;
      }
    } finally {
      spool.close();
      this.#spool = undefined;
    }
  }

  #startSending(): void {
    if (this.#queue.length > 0 && this.failure === undefined) this.#sending ??= this.#sendQueue();
  }

  async #sendQueue(): Promise<void> {
    while (this.failure === undefined) {
      const batch = this.#queue.shift();
      if (batch === undefined) break;
      this.#inFlight = this.#sendBatch(batch).then(() => this.#linger());
      await this.#inFlight;
    }
    this.#sending = undefined;
  }

  async #linger(): Promise<void> {
    if (this.#queue.length === 0 || this.#isFull || this.#hasEnded || this.failure !== undefined) return;
    const timer = setTimeout(() => this.#endLinger?.(), lingerMs);
    await new Promise<void>((resolve) => {
      this.#endLinger = resolve;
    });
    clearTimeout(timer);
  }

  async #produce(batch: QueuedBatch): Promise<void> {
    const { topic, produceOptions } = this.#target;
    const options = { awaitsRecovery: this.sent > 0, ...produceOptions, signal: this.#signal };
    if (!this.#isTracking) return await this.#service.producePacked(topic, batch.messages, options);
    const records = batch.tracked.map(({ key, value, headers, timestamp }, index) => {
      return { topic, key, value, headers, timestamp, partition: batch.messages.partitionAt(index) };
    });
    this.#reportOffsets(batch, await this.#service.produce(records, options));
  }

  #reportOffsets({ tracked }: QueuedBatch, results: SendError['acknowledged']): void {
    tracked.forEach((message, index) => {
      const result = results[index];
      if (result !== undefined) this.#target.onAcknowledged?.(message, result);
    });
  }

  async #sendBatch(batch: QueuedBatch): Promise<void> {
    const { messages, lines, tombstoneIndexes } = batch;
    if (this.#signal?.aborted) {
      this.failure = { error: cancelledError(), line: undefined, first: 0, last: 0, sent: 0, lines };
      return;
    }
    try {
      await this.#produce(batch);
      this.sent += messages.count;
      this.sentTombstones += tombstoneIndexes.length;
      this.#target.onProgress?.(this.sent);
    } catch (thrown) {
      const { acknowledged = [], record = -1 } = thrown instanceof SendError ? thrown : {};
      this.#reportOffsets(batch, acknowledged);
      const sent = acknowledged.filter(Boolean).length;
      this.sent += sent;
      this.sentTombstones += tombstoneIndexes.filter((index) => acknowledged[index]).length;
      const [first, last] = [lines[0] ?? 0, lines.at(-1) ?? 0];
      const error = toKafkaError(thrown);
      // This error names no record. Later in a stream, a batch has a single message only by chance.
      const isOnlyMessageRejected =
        error.name === 'POLICY_VIOLATION' && this.sent === 0 && lines.length === 1;
      const line = isOnlyMessageRejected ? first : lines[record];
      this.failure = { error, line, first, last, sent, lines };
    }
  }
}
