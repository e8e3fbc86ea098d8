/** Holds the batches that one broker has returned, and decodes them only when they are delivered. */
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { ResponseBuffers } from '../connection/responseBuffers.ts';
import { copyRecord } from './copyRecord.ts';
import { findNextFetchOffset } from './recordReader.ts';

/**
 * The next offset to read in a partition. If a partition is removed and added again, it gets a new object, so
 * that responses for the old position can be ignored.
 */
export interface FetchPosition {
  readonly topic: string;
  readonly partition: number;
  /** The end offset (exclusive). If undefined, the partition is read indefinitely. */
  readonly until?: number | undefined;
  offset: number;
  /** The sequence number of the last response that had records for this partition. */
  lastServed: number;
  servedCount: number;
  /** The end of the readable records, according to the last response. */
  readableEnd?: number;
  /** True from a reported error until the next successful fetch. */
  failing?: boolean;
}

/** The part of a response for one partition. */
export interface FetchedPart {
  readonly position: FetchPosition;
  readonly batches: Buffer;
  /** The result of `readFetchedRecords`. */
  readonly records: Iterator<StoredRecord | undefined>;
}

interface ResponseUsage {
  unreadParts: number;
  /** True if a delivered record may share the memory of the response. */
  isShared: boolean;
  /** The remaining size of the records that are copied, so that a few matches do not prevent reuse. */
  copyBudgetBytes: number;
}

const maxCopiedFraction = 1 / 8;
/** The fixed cost of copying a record, as a size. */
const copyOverheadBytes = 512;

export class FetchBuffer {
  /** False if delivered records share the memory of the response that was read last. */
  isReusable = true;
  readonly #memory: ResponseBuffers;
  readonly #parts = new WeakMap<FetchPosition, (FetchedPart & { readonly usage: ResponseUsage })[]>();

  constructor(memory: ResponseBuffers) {
    this.#memory = memory;
  }

  /**
   * @param parts all non-empty parts of one response
   * @param isFiltered true if a filter may reject most records
   */
  add(parts: readonly FetchedPart[], isFiltered: boolean): void {
    const sizeBytes = parts.reduce((sum, { batches }) => sum + batches.length, 0);
    const copyBudgetBytes = isFiltered ? sizeBytes * maxCopiedFraction : 0;
    const usage = { unreadParts: parts.length, isShared: false, copyBudgetBytes };
    for (const part of parts)
      this.#parts.set(part.position, [...(this.#parts.get(part.position) ?? []), { ...part, usage }]);
  }

  has(position: FetchPosition): boolean {
    return this.#parts.get(position)?.[0] !== undefined;
  }

  /** Returns the offset after the buffered batches. */
  getFetchOffset(position: FetchPosition): number {
    const parts = this.#parts.get(position) ?? [];
    return parts.reduce((offset, { batches }) => findNextFetchOffset(batches, offset), position.offset);
  }

  /** Returns the next record, or undefined after a filtered batch and at the end of a part. */
  next(position: FetchPosition): StoredRecord | undefined {
    const parts = this.#parts.get(position) ?? [];
    const part = parts[0];
    if (part === undefined) return undefined;
    const { done, value } = part.records.next();
    if (done !== true) return value && copyOrShare(value, part.usage);
    parts.shift();
    this.isReusable = !part.usage.isShared;
    part.usage.unreadParts--;
    if (part.usage.unreadParts === 0 && !part.usage.isShared) this.#memory.release(part.batches);
    return undefined;
  }
}

function copyOrShare(record: StoredRecord, usage: ResponseUsage): StoredRecord {
  const isDecompressed = record.batch !== undefined && record.batch.compression !== 'none';
  if (isDecompressed) return record;
  usage.copyBudgetBytes -= record.size + copyOverheadBytes;
  if (usage.copyBudgetBytes >= 0) return copyRecord(record);
  usage.isShared = true;
  return record;
}
