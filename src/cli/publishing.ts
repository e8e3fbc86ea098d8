/** Sends what a stream brings, in order: while some messages are under way, the next ones gather, up to a bound. */
import type { ClusterService } from '../client/clusterService.ts';
import { type KafkaError, toKafkaError } from '../client/errors.ts';
import { SendError } from '../client/produce/sendError.ts';
import type { RecordToSend } from '../messages/message.ts';
import type { LineMessage } from './lineReader.ts';

/** Bytes that gather; then the input waits. */
const mostWaiting = 2 * 1024 * 1024;
/** What a message takes beside its bytes, about. */
const overhead = 100;

/** What the cluster did not take. */
export interface Refused {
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

export class Publishing {
  readonly #service: Pick<ClusterService, 'produce'>;
  readonly #target: PublishTarget;
  readonly #signal: AbortSignal | undefined;
  #gathered: NumberedRecord[] = [];
  #bytes = 0;
  #sending: Promise<void> | undefined;
  /** What is under way. */
  #call: Promise<void> | undefined;
  refused: Refused | undefined;
  /** Messages that the cluster has taken. */
  sent = 0;

  /** @param signal ends the waiting for what is under way, and nothing more is sent */
  constructor(service: Pick<ClusterService, 'produce'>, target: PublishTarget, signal?: AbortSignal) {
    this.#service = service;
    this.#target = target;
    this.#signal = signal;
  }

  /** Resolves when there is room for more. After something was refused nothing is sent any more. */
  async add(messages: readonly LineMessage[]): Promise<void> {
    if (messages.length === 0 || this.refused !== undefined) return;
    const { topic, keepsPartition } = this.#target;
    for (const message of messages) {
      const partition = keepsPartition ? message.partition : undefined;
      this.#gathered.push({ ...message, topic, partition });
      this.#bytes += overhead + (message.key?.length ?? 0) + (message.value?.length ?? 0);
    }
    this.#sending ??= this.#send();
    while (this.#bytes > mostWaiting && this.refused === undefined) await this.#call;
  }

  /** Resolves once everything was sent, or refused. */
  async end(): Promise<void> {
    await this.#sending;
  }

  /** One call after the other, each with all that has gathered. */
  async #send(): Promise<void> {
    while (this.#gathered.length > 0 && this.refused === undefined) {
      const messages = this.#gathered;
      this.#gathered = [];
      this.#bytes = 0;
      this.#call = this.#produce(messages);
      await this.#call;
    }
    this.#sending = undefined;
  }

  async #produce(messages: readonly NumberedRecord[]): Promise<void> {
    try {
      await this.#service.produce(messages, { signal: this.#signal });
      this.sent += messages.length;
    } catch (reason) {
      const error = toKafkaError(reason);
      const { record = -1, sent = 0 } = error instanceof SendError ? error : {};
      this.sent += sent;
      const line = messages[record]?.line;
      this.refused = { error, line, first: messages[0]?.line ?? 0, last: messages.at(-1)?.line ?? 0, sent };
    }
  }
}
