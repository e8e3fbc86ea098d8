/**
 * Publishes a stream of messages in order. While one batch is in flight, the next messages are buffered up to
 * a limit.
 */
import type { ClusterService } from '../client/clusterService.ts';
import type { KafkaError } from '../client/errors.ts';
import type { LineMessage } from '../client/produce/messageReader.ts';
import { Publisher } from '../client/produce/publisher.ts';
import type { RecordToSend } from '../messages/message.ts';

/** Reading the input pauses above this limit. */
const maxBufferedBytes = 2 * 1024 * 1024;
/** The approximate memory use of a message in addition to its key and value. */
const messageOverheadBytes = 100;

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
}

export interface PublishTarget {
  readonly topic: string;
  /** If false, the key determines the partition. */
  readonly keepsPartition: boolean;
}

type NumberedRecord = LineMessage & RecordToSend;

export class StreamPublisher {
  readonly #publisher: Publisher<NumberedRecord>;
  readonly #target: PublishTarget;
  #buffered: NumberedRecord[] = [];
  #bufferedBytes = 0;
  #sending: Promise<void> | undefined;
  /** The batch that is being sent. */
  #inFlight: Promise<void> | undefined;

  /** @param signal cancels the wait for the batch in flight and stops further sends */
  constructor(service: Pick<ClusterService, 'produce'>, target: PublishTarget, signal?: AbortSignal) {
    // The batch limits of `Publisher` are disabled. The `add` method already limits the batch size, and
    // smaller batches would need more round trips.
    this.#publisher = new Publisher(service, {
      signal,
      maxBatchRecords: Number.POSITIVE_INFINITY,
      maxBatchBytes: Number.POSITIVE_INFINITY,
    });
    this.#target = target;
  }

  /** The number of acknowledged messages. */
  get sent(): number {
    return this.#publisher.sent;
  }

  get failure(): StreamPublishFailure | undefined {
    if (this.#publisher.failure === undefined) return undefined;
    const { error, batch, rejected, acknowledged: sent } = this.#publisher.failure;
    return { error, line: rejected?.line, first: batch[0]?.line ?? 0, last: batch.at(-1)?.line ?? 0, sent };
  }

  /** Resolves when the buffer has room again. After a failure, it does nothing. */
  async add(messages: readonly LineMessage[]): Promise<void> {
    if (messages.length === 0 || this.failure !== undefined) return;
    const { topic, keepsPartition } = this.#target;
    for (const { line, partition: ownPartition, timestamp, key, value, headers } of messages) {
      const partition = keepsPartition ? ownPartition : undefined;
      this.#buffered.push({ line, topic, partition, timestamp, key, value, headers });
      this.#bufferedBytes += messageOverheadBytes + (key?.length ?? 0) + (value?.length ?? 0);
    }
    this.#sending ??= this.#send();
    while (this.#bufferedBytes > maxBufferedBytes && this.failure === undefined) await this.#inFlight;
  }

  /** Resolves when all messages were sent or sending failed. */
  async end(): Promise<void> {
    await this.#sending;
  }

  /** Sends one batch at a time, each with all buffered messages. */
  async #send(): Promise<void> {
    while (this.#buffered.length > 0 && this.failure === undefined) {
      const messages = this.#buffered;
      this.#buffered = [];
      this.#bufferedBytes = 0;
      this.#inFlight = this.#publisher.send(messages);
      await this.#inFlight;
    }
    this.#sending = undefined;
  }
}
