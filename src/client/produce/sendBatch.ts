/**
 * Records on their way to one partition: made from what the caller sends, and halved where a broker takes no
 * more. Pure.
 */
import type { RecordToSend } from '../../messages/message.ts';
import type { NewRecord } from '../../protocol/records.ts';

export interface PartitionBatch {
  readonly topic: string;
  readonly partition: number;
  /** Position of each record in what the caller sent. */
  readonly indexes: number[];
  readonly messages: NewRecord[];
}

/** Brokers name the record of some faults, and of one alone it is plain. */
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

export function toNewRecord(record: RecordToSend): NewRecord {
  return {
    timestamp: Math.trunc(record.timestamp ?? Date.now()),
    key: record.key ? asBuffer(record.key) : null,
    value: record.value ? asBuffer(record.value) : null,
    headers: (record.headers ?? []).map(({ key, value }) => ({ key, value: value && asBuffer(value) })),
  };
}

function asBuffer(bytes: Uint8Array): Buffer {
  if (Buffer.isBuffer(bytes)) return bytes;
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
