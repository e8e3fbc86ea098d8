/**
 * Writes the dead letters of one share partition, one batch at a time (KIP-1191). Their records stay in the
 * persisted state `archiving` until the batch is replicated, so the next leader repeats an unfinished write.
 *
 * Kafka drops a dead letter after at most five attempts. Eddy retries as long as the error is temporary.
 */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { produceApi } from '../../../formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../../formats/protocol/records.ts';
import type { ClusterObserver } from '../clusterObserver.ts';
import { resolveGroupConfig } from '../config/resolveGroupConfig.ts';
import type { TopicImage } from '../controller/metadataImage.ts';
import type { MessageReset } from '../messageReset.ts';
import type { Peers } from '../peers.ts';
import type { Partition } from '../replica/partition.ts';
import type { Timers } from '../timers.ts';
import { buildDeadLetters } from './deadLetterBatch.ts';
import {
  type DeadLetterTopicHost,
  describeRejectedDeadLetter,
  resolveDeadLetterTopic,
} from './deadLetterTopic.ts';
import type { FailedRecord } from './sharePartition.ts';

export interface DeadLetterWriterHost extends DeadLetterTopicHost {
  readonly timers: Timers;
  readonly observer: ClusterObserver;
  readonly messageReset: MessageReset;
}

/** The share partition whose dead letters are written. */
export interface DeadLetterSource {
  readonly groupId: string;
  readonly partition: Partition;
  /** Returns the records that wait for their dead letter, in offset order. Empty after a leader change. */
  listFailures(): readonly FailedRecord[];
  /** Completes records whose dead letter was written or dropped. */
  archive(failures: readonly FailedRecord[]): void;
}

/** Kafka's `request.timeout.ms`. A shorter one would repeat dead letters while a follower is down. */
const requestTimeoutMs = 30_000;
const minRetryDelayMs = 20;
const maxRetryDelayMs = 1_000;

export class DeadLetterWriter {
  readonly #host: DeadLetterWriterHost;
  readonly #peers: Peers;
  readonly #source: DeadLetterSource;
  #isWriting = false;
  #retryDelayMs = minRetryDelayMs;
  /** Set after the topic has rejected a batch, so that one invalid dead letter does not drop the others. */
  #sendsSingly = false;

  constructor(host: DeadLetterWriterHost, peers: Peers, source: DeadLetterSource) {
    this.#host = host;
    this.#peers = peers;
    this.#source = source;
  }

  /** Starts to write the waiting dead letters, unless a write is in progress. */
  start(): void {
    if (!this.#isWriting) this.#writeNext();
  }

  #writeNext(): void {
    const { groupId, partition } = this.#source;
    const failures = this.#source.listFailures();
    this.#isWriting = failures.length > 0;
    if (!this.#isWriting) {
      this.#sendsSingly = false;
      return;
    }
    // A reset promises empty topics, so it also discards the dead letters of the removed messages.
    const resetOffset = this.#host.messageReset.getOffset(partition.key);
    const removed = failures.filter(({ offset }) => offset < resetOffset);
    if (removed.length > 0) {
      this.#complete(removed);
      return;
    }
    const target = resolveDeadLetterTopic(this.#host, groupId);
    if (target.type === 'creating') this.#retry();
    else if (target.type === 'unusable') this.#drop(failures, target.reason);
    else this.#write(this.#sendsSingly ? failures.slice(0, 1) : failures, target.topic, target.maxBytes);
  }

  #write(failures: readonly FailedRecord[], topic: TopicImage, maxBytes: number): void {
    const { groupId, partition: source } = this.#source;
    const index = source.index % topic.partitions.length;
    const leader = topic.partitions[index]?.leader ?? -1;
    if (leader === -1) {
      this.#retry();
      return;
    }
    const copiesRecord =
      resolveGroupConfig(this.#host, groupId, 'errors.deadletterqueue.copy.record.enable') === 'true';
    const timestamp = Math.floor(this.#host.timers.now);
    const records = buildDeadLetters(failures, { groupId, source, copiesRecord, maxBytes, timestamp });
    const sent = failures.slice(0, records.length);
    const partitionData = [{ index, records: encodeBatch({ records }) }];
    const topicData = [{ name: '', topicId: topic.id, partitionData }];
    const request = { transactionalId: null, acks: -1, timeoutMs: requestTimeoutMs, topicData };
    this.#peers.send(leader, produceApi, produceApi.maxVersion, request, requestTimeoutMs, (response) => {
      const result = response?.responses[0]?.partitionResponses[0];
      this.#handleResult(sent, topic.name, result?.errorCode ?? errorCodes.NETWORK_EXCEPTION);
    });
  }

  #handleResult(sent: readonly FailedRecord[], topic: string, errorCode: number): void {
    const isClusterFull = errorCode === errorCodes.POLICY_VIOLATION;
    if (errorCode === errorCodes.NONE) this.#complete(sent);
    else if (isClusterFull || errorByCode(errorCode).retriable) this.#retry();
    else if (sent.length === 1) this.#drop(sent, describeRejectedDeadLetter(topic, errorCode));
    else {
      this.#sendsSingly = true;
      this.#writeNext();
    }
  }

  #retry(): void {
    const { timers } = this.#host;
    timers.schedule(timers.now + this.#retryDelayMs, () => this.#writeNext());
    this.#retryDelayMs = Math.min(2 * this.#retryDelayMs, maxRetryDelayMs);
  }

  #drop(failures: readonly FailedRecord[], reason: string): void {
    this.#host.observer.deadLetterDropped?.(this.#source.groupId, reason);
    this.#complete(failures);
  }

  #complete(failures: readonly FailedRecord[]): void {
    this.#retryDelayMs = minRetryDelayMs;
    this.#source.archive(failures);
    this.#writeNext();
  }
}
