/**
 * Publishes records in batches, one batch at a time, and counts exactly the records that the cluster
 * acknowledged.
 */
import type { RecordToSend } from '../../formats/messages/message.ts';
import type { ClusterService, ProduceOptions } from '../clusterService.ts';
import { type KafkaError, toKafkaError } from '../errors.ts';
import type { SentRecord } from '../model.ts';
import { cancelledError } from './sendCancellation.ts';
import { SendError } from './sendError.ts';

export interface PublisherOptions<Item> extends ProduceOptions {
  /** Default: 500, so that progress stays visible. */
  readonly maxBatchRecords?: number;
  /** Default: 512 KiB, which is below Kafka's default `message.max.bytes`. A larger record is sent alone. */
  readonly maxBatchBytes?: number;
  /** Called for each acknowledged record in input order, also in a batch that partly failed. */
  onAcknowledged?(record: Item, result: SentRecord): void;
  /** Called with the total count after each batch that succeeded. */
  onProgress?(sent: number): void;
}

export interface BatchFailure<Item> {
  readonly error: KafkaError;
  /**
   * Empty if the publisher was cancelled between two batches. Unacknowledged records may have been written.
   */
  readonly batch: readonly Item[];
  /** The number of acknowledged records in `batch`. */
  readonly acknowledged: number;
  /** The record that caused the error, if it is known. */
  readonly rejected: Item | undefined;
}

/** An upper bound for the bytes that a record needs in addition to its key, value and headers. */
const recordOverheadBytes = 70;

export class Publisher<Item extends RecordToSend = RecordToSend> {
  readonly #service: Pick<ClusterService, 'produce'>;
  readonly #options: PublisherOptions<Item>;
  /** The number of acknowledged records. */
  sent = 0;
  /** The first failure or cancellation. Nothing is sent after it. */
  failure: BatchFailure<Item> | undefined;

  constructor(service: Pick<ClusterService, 'produce'>, options: PublisherOptions<Item>) {
    this.#service = service;
    this.#options = options;
  }

  /**
   * Sends the records in order, and reads them lazily from the iterator. Calls must not overlap.
   * @throws only if the iterator or a callback throws. Records that were collected for the next batch are
   * then not sent.
   */
  async send(records: Iterable<Item>): Promise<void> {
    if (this.failure !== undefined) return;
    const { maxBatchRecords = 500, maxBatchBytes = 512 * 1024, signal } = this.#options;
    for (const batch of splitIntoBatches(records, maxBatchRecords, maxBatchBytes)) {
      this.failure = signal?.aborted
        ? { error: cancelledError(), batch: [], acknowledged: 0, rejected: undefined }
        : await this.#sendBatch(batch);
      if (this.failure !== undefined) return;
      this.#options.onProgress?.(this.sent);
    }
  }

  async #sendBatch(batch: readonly Item[]): Promise<BatchFailure<Item> | undefined> {
    let results: SendError['acknowledged'];
    let failure: BatchFailure<Item> | undefined;
    try {
      results = await this.#service.produce(batch, { awaitsRecovery: this.sent > 0, ...this.#options });
    } catch (thrown) {
      const { acknowledged = [], record = -1 } = thrown instanceof SendError ? thrown : {};
      results = acknowledged;
      const error = toKafkaError(thrown);
      failure = { error, batch, acknowledged: results.filter(Boolean).length, rejected: batch[record] };
    }
    this.sent += failure?.acknowledged ?? batch.length;
    results.forEach((result, index) => {
      if (result !== undefined) this.#options.onAcknowledged?.(batch[index] as Item, result);
    });
    return failure;
  }
}

function* splitIntoBatches<Item extends RecordToSend>(
  records: Iterable<Item>,
  maxRecords: number,
  maxBytes: number,
): Generator<readonly Item[]> {
  let batch: Item[] = [];
  let bytes = 0;
  for (const record of records) {
    let size = recordOverheadBytes + (record.key?.length ?? 0) + (record.value?.length ?? 0);
    for (const { key, value } of record.headers ?? []) size += key.length + (value?.length ?? 0);
    if (batch.length > 0 && bytes + size > maxBytes) {
      yield batch;
      batch = [];
    }
    bytes = batch.length === 0 ? size : bytes + size;
    if (batch.push(record) === maxRecords) {
      yield batch;
      batch = [];
    }
  }
  if (batch.length > 0) yield batch;
}
