/**
 * Copies the bytes of a record. A retained record would otherwise keep its whole fetch response in memory.
 */
import type { StoredRecord } from '../../formats/messages/message.ts';

export function copyRecord(record: StoredRecord): StoredRecord {
  return {
    ...record,
    key: copyBytes(record.key),
    value: copyBytes(record.value),
    headers: record.headers.map(({ key, value }) => ({ key, value: copyBytes(value) })),
  };
}

function copyBytes(bytes: Uint8Array | null): Uint8Array | null {
  return bytes && new Uint8Array(bytes);
}
