/** Tracks which records of one send are acknowledged, and which others may have been written. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { findPartitionInfo } from '../../connection/metadata.ts';
import type { ClusterInfo, SentRecord } from '../../model.ts';
import type { PartitionBatch } from './sendBatch.ts';

/**
 * The errors that a broker returns only before it appends a batch. Others, such as NOT_LEADER_OR_FOLLOWER,
 * can also end the wait for the replicas.
 */
const errorsBeforeAppend: ReadonlySet<number> = new Set([
  errorCodes.CORRUPT_MESSAGE,
  errorCodes.INVALID_RECORD,
  errorCodes.INVALID_TIMESTAMP,
  errorCodes.INVALID_TOPIC_EXCEPTION,
  errorCodes.MESSAGE_TOO_LARGE,
  errorCodes.NOT_ENOUGH_REPLICAS,
  errorCodes.POLICY_VIOLATION,
  errorCodes.RECORD_LIST_TOO_LARGE,
  errorCodes.TOPIC_AUTHORIZATION_FAILED,
]);

export class SendProgress {
  readonly #recordCount: number;
  /** The acknowledged batches, each with the result of its first record. */
  readonly #acknowledged: { readonly indexes: readonly number[]; readonly first: SentRecord }[] = [];
  /** The number of requests that may have written a batch. */
  readonly #possibleWrites = new Map<PartitionBatch, number>();

  constructor(recordCount: number) {
    this.#recordCount = recordCount;
  }

  /** Returns the result of each acknowledged record, by its index. */
  listSent(): SentRecord[] {
    const sent = new Array<SentRecord>(this.#recordCount);
    for (const { indexes, first } of this.#acknowledged) {
      indexes.forEach((index, batchIndex) => {
        sent[index] = { ...first, offset: first.offset < 0 ? -1 : first.offset + batchIndex };
      });
    }
    return sent;
  }

  /** The indexes of the records that are not acknowledged, but may have been written. */
  get inDoubt(): ReadonlySet<number> {
    const indexes = [...this.#possibleWrites].flatMap(([batch, count]) => (count > 0 ? batch.indexes : []));
    const sent = this.listSent();
    return new Set(indexes.filter((index) => sent[index] === undefined));
  }

  /** Must be called before each request that contains the batch. */
  attempt(batch: PartitionBatch): void {
    this.#countWrite(batch, 1);
  }

  /** An error response does not rule out that an earlier request has written the batch. */
  reject(batch: PartitionBatch, errorCode: number): void {
    if (errorsBeforeAppend.has(errorCode)) this.#countWrite(batch, -1);
  }

  /** @param baseOffset -1 if unknown */
  acknowledge(batch: PartitionBatch, baseOffset: number, cluster: ClusterInfo): void {
    const { topic, partition, indexes } = batch;
    const info = findPartitionInfo(cluster, topic, partition);
    const inSync = info?.isr.length ?? 0;
    const replicas = info?.replicas.length ?? 0;
    this.#acknowledged.push({ indexes, first: { topic, partition, offset: baseOffset, inSync, replicas } });
    this.#possibleWrites.delete(batch);
  }

  #countWrite(batch: PartitionBatch, change: number): void {
    this.#possibleWrites.set(batch, (this.#possibleWrites.get(batch) ?? 0) + change);
  }
}
