/**
 * Sends what a stream brings, in order: while some messages are under way, the next ones gather, up to a
 * bound.
 */
import type { ClusterService } from '../client/clusterService.ts';
import type { KafkaError } from '../client/errors.ts';
import { Publisher } from '../client/produce/publisher.ts';
import type { RecordToSend } from '../messages/message.ts';
import type { LineMessage } from './lineReader.ts';

/** Bytes that gather; then the input waits. */
const maxBufferedBytes = 2 * 1024 * 1024;
/** What a message takes beside its bytes, about. */
const messageOverheadBytes = 100;

/** What the cluster did not take. */
export interface StreamPublishFailure {
  readonly error: KafkaError;
  /** The line that it refuses, where that is known. */
  readonly line: number | undefined;
  /** Of the lines from `first` to `last`, which went together, so many were acknowledged. */
  readonly first: number;
  readonly last: number;
  readonly sent: number;
}

export interface PublishTarget {
  readonly topic: string;
  /** Else the key decides. */
  readonly keepsPartition: boolean;
}

type NumberedRecord = LineMessage & RecordToSend;

export class StreamPublisher {
  readonly #publisher: Publisher<NumberedRecord>;
  readonly #target: PublishTarget;
  #buffered: NumberedRecord[] = [];
  #bufferedBytes = 0;
  #sending: Promise<void> | undefined;
  /** What is under way. */
  #inFlight: Promise<void> | undefined;

  /** @param signal ends the waiting for what is under way, and nothing more is sent */
  constructor(service: Pick<ClusterService, 'produce'>, target: PublishTarget, signal?: AbortSignal) {
    // `add` limits the size of a batch. Smaller batches would cost round trips.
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

  /** Resolves when there is room for more. After something was refused nothing is sent any more. */
  async add(messages: readonly LineMessage[]): Promise<void> {
    if (messages.length === 0 || this.failure !== undefined) return;
    const { topic, keepsPartition } = this.#target;
    for (const message of messages) {
      const partition = keepsPartition ? message.partition : undefined;
      this.#buffered.push({ ...message, topic, partition });
      this.#bufferedBytes += messageOverheadBytes + (message.key?.length ?? 0) + (message.value?.length ?? 0);
    }
    this.#sending ??= this.#send();
    while (this.#bufferedBytes > maxBufferedBytes && this.failure === undefined) await this.#inFlight;
  }

  /** Resolves once everything was sent, or refused. */
  async end(): Promise<void> {
    await this.#sending;
  }

  /** One call after the other, each with all that has gathered. */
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
