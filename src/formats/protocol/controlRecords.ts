/**
 * Control records, which Kafka writes between data records to mark events such as the end of a transaction or
 * a Raft leader change. This file handles their keys and the value of the transaction marker. The values of
 * Raft control records are declared in `messages/`.
 */
import { batchView, isControl, RecordError } from './recordBatch.ts';
import { decodeRecords, encodeBatch } from './records.ts';

/** The values of Kafka's ControlRecordType. */
export const controlRecordType = {
  abort: 0,
  commit: 1,
  leaderChange: 2,
  snapshotHeader: 3,
  snapshotFooter: 4,
  kraftVersion: 5,
  kraftVoters: 6,
} as const;

interface EndTransactionMarker {
  readonly type: 'commit' | 'abort';
  readonly coordinatorEpoch: number;
}

/** Encodes a control record key: an int16 version and an int16 type. */
export function encodeControlKey(type: number): Buffer {
  const key = Buffer.alloc(4);
  key.writeInt16BE(type, 2);
  return key;
}

/**
 * Returns the type of a control record. Unknown types are returned too, because readers must skip them.
 * @throws RecordError if the key is malformed
 */
export function decodeControlKey(key: Buffer | null): number {
  if (key === null || key.length < 4) throw RecordError.invalid('Control record has a malformed key');
  if (key.readInt16BE(0) < 0) throw RecordError.invalid('Control record has a negative version');
  return key.readInt16BE(2);
}

/** Encodes the batch that ends a producer's transaction in one partition. */
export function encodeEndTransactionMarker(
  marker: EndTransactionMarker,
  producer: { readonly id: number; readonly epoch: number },
  timestamp: number,
): Buffer {
  const value = Buffer.alloc(6);
  value.writeInt32BE(marker.coordinatorEpoch, 2);
  const key = encodeControlKey(controlRecordType[marker.type]);
  return encodeBatch({
    records: [{ key, value, timestamp }],
    producerId: producer.id,
    producerEpoch: producer.epoch,
    transactional: true,
    control: true,
  });
}

/**
 * Reads the transaction marker of the batch at `position`. Returns undefined for any other batch, or if
 * compaction removed the marker.
 * @throws RecordError if the marker is malformed
 */
export function readEndTransactionMarker(buffer: Buffer, position: number): EndTransactionMarker | undefined {
  if (!isControl(buffer, position)) return undefined;
  for (const record of decodeRecords(batchView(buffer, position))) {
    const type = decodeControlKey(record.key);
    if (type !== controlRecordType.abort && type !== controlRecordType.commit) return undefined;
    if (record.value === null || record.value.length < 6) {
      throw RecordError.invalid('Transaction marker has a malformed value');
    }
    const coordinatorEpoch = record.value.readInt32BE(2);
    return { type: type === controlRecordType.commit ? 'commit' : 'abort', coordinatorEpoch };
  }
  return undefined;
}
