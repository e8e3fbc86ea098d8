/**
 * A batch of records for one partition, with helpers to build it and to split it when a broker rejects it as
 * too large.
 */
import type { RecordToSend } from '../../messages/message.ts';
import type { NewRecord } from '../../protocol/records.ts';

export interface PartitionBatch {
  readonly topic: string;
  readonly partition: number;
  /** The index of each record in the caller's list. */
  readonly indexes: number[];
  readonly messages: NewRecord<Uint8Array>[];
}

/**
 * Returns the index of the rejected record in the caller's list. Returns undefined if the broker did not
 * identify the record and the batch has several records.
 */
export function rejectedRecordIndex(
  { indexes }: PartitionBatch,
  batchIndex = indexes.length === 1 ? 0 : -1,
): number | undefined {
  return indexes[batchIndex];
}

export function firstHalf(batch: PartitionBatch): PartitionBatch {
  return sliceBatch(batch, 0, Math.ceil(batch.messages.length / 2));
}

export function secondHalf(batch: PartitionBatch): PartitionBatch {
  return sliceBatch(batch, Math.ceil(batch.messages.length / 2), batch.messages.length);
}

function sliceBatch(
  { indexes, messages, ...topicPartition }: PartitionBatch,
  from: number,
  to: number,
): PartitionBatch {
  return { ...topicPartition, indexes: indexes.slice(from, to), messages: messages.slice(from, to) };
}

export function toNewRecord({ timestamp, key, value, headers }: RecordToSend): NewRecord<Uint8Array> {
  return { timestamp: Math.trunc(timestamp ?? Date.now()), key: key ?? null, value: value ?? null, headers };
}
