/** Decodes buffered batches, and delivers their records with the partitions interleaved. */
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { PartitionOffset } from '../model.ts';
import type { FetchBuffer, FetchPosition } from './fetchBuffer.ts';

export interface RecordHandlers {
  /** Awaited before each record. The record is dropped if its partition is removed in the meantime. */
  readonly beforeRecord?: () => Promise<void> | undefined;
  onRecord(record: StoredRecord): void;
  /**
   * Called when the position advances to `offset` past entries that consumers never receive, such as
   * transaction markers.
   */
  onSkipped?(position: PartitionOffset): void;
}

interface SliceOptions {
  /** If false, all buffered records of the positions are delivered. */
  readonly isLimited: boolean;
  isAssigned(position: FetchPosition): boolean;
}

interface DeliveryCursor {
  readonly position: FetchPosition;
  deliveredUntil: number;
}

/** The limits of one delivery of a pipelined read. The size is after decompression. */
const sliceMs = 10;
const sliceBytes = 2 * 1024 * 1024;

export async function deliverSlice(
  buffer: FetchBuffer,
  positions: readonly FetchPosition[],
  handlers: RecordHandlers,
  { isLimited, isAssigned }: SliceOptions,
): Promise<void> {
  const reportSkipped = (cursor: DeliveryCursor): void => {
    const { topic, partition, offset } = cursor.position;
    if (offset <= cursor.deliveredUntil || !isAssigned(cursor.position)) return;
    cursor.deliveredUntil = offset;
    handlers.onSkipped?.({ topic, partition, offset });
  };
  const endMs = performance.now() + sliceMs;
  let sizeBytes = 0;
  let isFull = false;
  const cursors = positions.map((position) => ({ position, deliveredUntil: position.offset }));
  for (let active = cursors; active.length > 0 && !isFull;) {
    const remaining: DeliveryCursor[] = [];
    for (const cursor of active) {
      if (isFull) break;
      const { position } = cursor;
      const record = buffer.next(position);
      sizeBytes += record?.size ?? 0;
      if (isLimited) isFull = sizeBytes >= sliceBytes || performance.now() >= endMs;
      // The loop of a new leader may have delivered the record already.
      if (record !== undefined && record.offset >= position.offset) {
        const ready = handlers.beforeRecord?.();
        if (ready !== undefined) await ready;
        if (!isAssigned(position)) continue;
        handlers.onRecord(record);
        position.offset = record.offset + 1;
        cursor.deliveredUntil = position.offset;
      }
      if (record !== undefined || buffer.has(position)) remaining.push(cursor);
      else reportSkipped(cursor);
    }
    active = remaining;
  }
  for (const cursor of cursors) reportSkipped(cursor);
}
