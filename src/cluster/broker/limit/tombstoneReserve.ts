/** Lets tombstones exceed a limit by a bounded amount, because they make room in a compacted topic. */
import { batchPositions, batchView, RecordError } from '../../../formats/protocol/recordBatch.ts';
import { decodeRecords } from '../../../formats/protocol/records.ts';
import type { Log } from '../log/log.ts';

const reserveRatio = 1 / 8;
const maxReserveBytes = 32 * 1024 * 1024;

export class TombstoneReserve {
  readonly #sizeBytes: number;
  #spentBytes = 0;
  /** The cluster's size before the first tombstone in the reserve. */
  #startBytes = 0;

  constructor(limitBytes: number) {
    this.#sizeBytes = Math.min(limitBytes * reserveRatio, maxReserveBytes);
  }

  /** Returns false if the tombstones do not fit. */
  take(bytes: number, usedBytes: number): boolean {
    // The space that compaction has freed returns to the reserve.
    this.#spentBytes = Math.min(this.#spentBytes, Math.max(0, usedBytes - this.#startBytes));
    if (this.#spentBytes === 0) this.#startBytes = usedBytes;
    if (this.#spentBytes + bytes > this.#sizeBytes) return false;
    this.#spentBytes += bytes;
    return true;
  }

  refill(): void {
    this.#spentBytes = 0;
  }
}

/** Returns true if the log is compacted and all records are tombstones. The records can be malformed. */
export function hasOnlyTombstones(records: Buffer, { configs, host }: Log): boolean {
  if (!configs.cleanupPolicy.includes('compact')) return false;
  try {
    for (const position of batchPositions(records)) {
      for (const { key, value } of decodeRecords(batchView(records, position), host.compression)) {
        if (key === null || value !== null) return false;
      }
    }
    return true;
  } catch (error) {
    if (error instanceof RecordError) return false;
    throw error;
  }
}
