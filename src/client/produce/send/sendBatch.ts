/**
 * A batch of records for one partition, with helpers to shrink it when a broker rejects it as
 * too large.
 */
import type { CompressionCodec } from '../../../formats/protocol/compression.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { type CompressionChoice, codecByChoice } from './batchCompression.ts';
import type { PackedMessages } from './packedMessages.ts';

export interface PartitionBatch {
  readonly topic: string;
  readonly partition: number;
  /** All messages of the send. */
  readonly source: PackedMessages;
  /** The index of each record in `source`, and in the caller's list. */
  readonly indexes: number[];
  /** The timestamp of the records that have none. A retry does not change it. */
  readonly createdAtMs: number;
  readonly codec?: CompressionCodec | undefined;
}

/**
 * Returns the index of the rejected record in the caller's list. Returns undefined if the broker did not
 * identify the record and the batch has several records.
 */
export function rejectedRecordIndex(
  { indexes }: PartitionBatch,
  errorCode: number,
  batchIndex: number | undefined,
): number | undefined {
  if (batchIndex !== undefined) return indexes[batchIndex];
  // A full cluster rejects any record, and a stream's batch can have a single record by chance.
  if (errorCode === errorCodes.POLICY_VIOLATION) return undefined;
  return indexes.length === 1 ? indexes[0] : undefined;
}

/** Returns the batches to send, in order, in place of one that is too large. Empty if it cannot shrink. */
export function shrinkBatch(
  batch: PartitionBatch,
  compression: CompressionChoice | undefined,
): readonly PartitionBatch[] {
  const { indexes, codec } = batch;
  if (indexes.length > 1) {
    const middle = Math.ceil(indexes.length / 2);
    return [indexes.slice(0, middle), indexes.slice(middle)].map((half) => ({ ...batch, indexes: half }));
  }
  if (compression === 'auto' && codec === undefined) return [{ ...batch, codec: codecByChoice.auto }];
  return [];
}
