/** A sorted list of records and the subset that matches a filter, limited by count and size. */
import { partitionPoint } from '../../base/collections/partitionPoint.ts';
import type { StoredRecord } from './message.ts';

export interface RecordBounds {
  readonly records: number;
  /** The size of keys, values and headers, plus the overhead per record. */
  readonly bytes: number;
}

/** Returns a negative number if `a` comes before `b`. */
export type RecordOrder = (a: StoredRecord, b: StoredRecord) => number;

type RecordId = Pick<StoredRecord, 'topic' | 'partition' | 'offset'>;

/** The approximate memory use of a record in addition to its data. */
const recordOverheadBytes = 300;

export class RecordList {
  /**
   * Sorted in ascending order. Both arrays are replaced and never mutated, so they are safe to iterate over.
   */
  all: readonly StoredRecord[] = [];
  shown: readonly StoredRecord[] = [];
  #order: RecordOrder;
  /** All records in eviction order, which is independent of the display order. */
  #evictionQueue: StoredRecord[] = [];
  /**
   * The number of records at the start of the eviction queue whose order is final. The rest were read in
   * arbitrary order, and are sorted by age before eviction.
   */
  #liveCount = 0;
  #bytes = 0;
  /** True once the size limit has evicted a record. */
  evictedBySize = false;
  /** True once any limit has evicted a record. */
  hasEvicted = false;

  constructor(order: RecordOrder = byTime) {
    this.#order = order;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Adds records. `shown` is the subset that matches the filter.
   * @param isLive true for newly produced records. False for records that were already in the topic, which
   * can be read in any order.
   */
  add(records: readonly StoredRecord[], shown: readonly StoredRecord[], isLive = true): void {
    if (isLive) this.#sortEvictionQueue();
    for (const record of records) {
      this.#bytes += memoryCost(record);
      this.#evictionQueue.push(record);
    }
    if (isLive) this.#liveCount = this.#evictionQueue.length;
    const showsAll = this.shown === this.all && records.length === shown.length;
    this.all = mergeSorted(this.all, records.toSorted(this.#order), this.#order);
    this.shown = showsAll ? this.all : mergeSorted(this.shown, shown.toSorted(this.#order), this.#order);
  }

  /** Adds the records of another list, as if they had arrived after all current ones. */
  append(other: RecordList): void {
    other.#sortEvictionQueue();
    this.hasEvicted ||= other.hasEvicted;
    this.add(other.#evictionQueue, other.shown);
  }

  /** Evicts the oldest records until the bounds are met. At least one record remains. */
  evict(bounds: RecordBounds): void {
    if (!this.#exceeds(bounds, this.all.length)) return;
    this.#sortEvictionQueue();
    this.hasEvicted = true;
    let count = 0;
    while (count < this.all.length - 1 && this.#exceeds(bounds, this.all.length - count)) {
      this.#bytes -= memoryCost(this.#evictionQueue[count] as StoredRecord);
      count++;
    }
    const evicted = new Set(this.#evictionQueue.splice(0, count));
    this.#liveCount = Math.max(0, this.#liveCount - count);
    this.#filter((record) => !evicted.has(record));
  }

  /** Removes all records that fail the test. */
  retain(test: (record: StoredRecord) => boolean): void {
    const liveCount = this.#liveCount;
    this.#evictionQueue = this.#evictionQueue.filter((record, index) => {
      if (test(record)) return true;
      this.#bytes -= memoryCost(record);
      if (index < liveCount) this.#liveCount--;
      return false;
    });
    if (this.#evictionQueue.length < this.all.length) this.#filter(test);
  }

  /** Replaces records with others that have the same topic, partition and offset. */
  replace(replacements: ReadonlyMap<StoredRecord, StoredRecord>): void {
    const substitute = (record: StoredRecord): StoredRecord => replacements.get(record) ?? record;
    this.#evictionQueue = this.#evictionQueue.map(substitute);
    this.shown = this.shown.map(substitute);
    this.all = this.all.map(substitute);
    this.#bytes = this.all.reduce((sum, record) => sum + memoryCost(record), 0);
  }

  sort(order: RecordOrder): void {
    const showsAll = this.shown === this.all;
    this.#order = order;
    this.all = this.all.toSorted(order);
    this.shown = showsAll ? this.all : this.shown.toSorted(order);
  }

  find(position: RecordId): StoredRecord | undefined {
    return this.all.find((record) => isSameRecord(record, position));
  }

  /**
   * Returns the row of a shown record, where row 0 is the last in sort order. Returns -1 if it is not shown.
   */
  indexOf(record: StoredRecord): number {
    const index = lowerBound(this.shown, record, this.#order);
    return this.shown[index] === record ? this.shown.length - 1 - index : -1;
  }

  /** Returns `count` of the shown records, starting at row `first`, in descending sort order. */
  rows(first: number, count: number): readonly StoredRecord[] {
    const end = this.shown.length - first;
    return end <= 0 ? [] : this.shown.slice(Math.max(0, end - count), end).reverse();
  }

  #filter(test: (record: StoredRecord) => boolean): void {
    const showsAll = this.shown === this.all;
    this.all = this.all.filter(test);
    this.shown = showsAll ? this.all : this.shown.filter(test);
  }

  #sortEvictionQueue(): void {
    if (this.#liveCount < this.#evictionQueue.length) {
      this.#evictionQueue = this.#evictionQueue
        .slice(0, this.#liveCount)
        .concat(byAge(this.#evictionQueue.slice(this.#liveCount)));
    }
  }

  #exceeds({ records, bytes }: RecordBounds, length: number): boolean {
    this.evictedBySize ||= length <= records && this.#bytes > bytes;
    return length > records || this.#bytes > bytes;
  }
}

export function memoryCost({ size, decoded }: StoredRecord): number {
  return size + (decoded?.key?.json?.length ?? 0) + (decoded?.value?.json?.length ?? 0) + recordOverheadBytes;
}

export function isSameRecord(a: RecordId, b: RecordId): boolean {
  return a.offset === b.offset && a.partition === b.partition && a.topic === b.topic;
}

/** A total order by timestamp, then topic, then partition, then offset. */
export function byTime(a: StoredRecord, b: StoredRecord): number {
  return a.timestamp - b.timestamp || byPartition(a, b) || a.offset - b.offset;
}

/** A total order by offset, then topic, then partition. */
export function byOffset(a: StoredRecord, b: StoredRecord): number {
  return a.offset - b.offset || byPartition(a, b);
}

export const recordOrders: Readonly<Record<'time' | 'offset', RecordOrder>> = {
  time: byTime,
  offset: byOffset,
};

/** The topic can be omitted if all records have the same one. */
type RecordPosition = Pick<StoredRecord, 'partition' | 'offset' | 'timestamp'> & { readonly topic?: string };

function byPartition(a: RecordPosition, b: RecordPosition): number {
  if (a.topic === b.topic) return a.partition - b.partition;
  return (a.topic ?? '') < (b.topic ?? '') ? -1 : 1;
}

/** Sorts oldest first by timestamp, but always keeps the offset order within a partition. */
export function byAge<R extends RecordPosition>(records: readonly R[]): R[] {
  const sorted = records.toSorted((a, b) => byPartition(a, b) || a.offset - b.offset);
  const times = new Map<R, number>();
  let previous: R | undefined;
  let latest = 0;
  for (const record of sorted) {
    const isSamePartition = previous !== undefined && byPartition(record, previous) === 0;
    latest = isSamePartition ? Math.max(latest, record.timestamp) : record.timestamp;
    times.set(record, latest);
    previous = record;
  }
  return sorted.sort((a, b) => (times.get(a) ?? 0) - (times.get(b) ?? 0));
}

/** Merges two sorted lists. In the common case, where all new records go at the end, it costs one copy. */
function mergeSorted(
  older: readonly StoredRecord[],
  newer: readonly StoredRecord[],
  order: RecordOrder,
): readonly StoredRecord[] {
  const [first] = newer;
  if (first === undefined) {
    return older;
  }
  let index = lowerBound(older, first, order);
  const result = older.slice(0, index);
  for (const record of newer) {
    for (let next = older[index]; next !== undefined && order(next, record) < 0; next = older[index]) {
      result.push(next);
      index++;
    }
    result.push(record);
  }
  for (; index < older.length; index++) {
    result.push(older[index] as StoredRecord);
  }
  return result;
}

/** Returns the index of the first record that does not sort before `record`. */
function lowerBound(records: readonly StoredRecord[], record: StoredRecord, order: RecordOrder): number {
  return partitionPoint(records, (other) => order(other, record) < 0);
}
