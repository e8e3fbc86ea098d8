/**
 * Records on their way to one partition: made from what the caller sends, and halved where a broker takes no
 * more. Pure.
 */
import type { RecordToSend } from '../../messages/message.ts';
import type { NewRecord } from '../../protocol/records.ts';

export interface Batch {
  readonly topic: string;
  readonly partition: number;
  /** Position of each record in what the caller sent. */
  readonly indexes: number[];
  readonly messages: NewRecord[];
}

/** Brokers name the record of some faults, and of one alone it is plain. */
export function refusedIn({ indexes }: Batch, at = indexes.length === 1 ? 0 : -1): number | undefined {
  return indexes[at];
}

export function firstHalf(batch: Batch): Batch {
  return part(batch, 0, Math.ceil(batch.messages.length / 2));
}

export function secondHalf(batch: Batch): Batch {
  return part(batch, Math.ceil(batch.messages.length / 2), batch.messages.length);
}

function part({ indexes, messages, ...place }: Batch, from: number, to: number): Batch {
  return { ...place, indexes: indexes.slice(from, to), messages: messages.slice(from, to) };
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
