/**
 * Records in a chosen order, and of them those that a filter lets through; bounded in number and bytes. Pure.
 */
import type { StoredRecord } from './message.ts';

export interface RecordBounds {
  readonly records: number;
  /** Bytes of keys, values and headers, with what a record costs beside them. */
  readonly bytes: number;
}

/** Negative when `one` stands before `other`. */
export type RecordOrder = (a: StoredRecord, b: StoredRecord) => number;

/** What a record takes in memory beside its bytes, about. */
const recordOverheadBytes = 300;

export class RecordList {
  /**
   * In order, the lowest first. Both are replaced, never changed in place, so that who walks over one is not
   * disturbed.
   */
  all: readonly StoredRecord[] = [];
  shown: readonly StoredRecord[] = [];
  #order: RecordOrder;
  /**
   * All of them again: who leaves first stands first. That has nothing to do with the order they are shown
   * in.
   */
  #evictionQueue: StoredRecord[] = [];
  /**
   * How many of those have come one after the other; the rest was there before, is read in any order, and
   * leaves by age.
   */
  #liveCount = 0;
  #bytes = 0;
  /** True when the bound on bytes has made a record leave. */
  evictedBySize = false;

  constructor(order: RecordOrder = byTime) {
    this.#order = order;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Takes records; `shown` are those of them that the filter lets through.
   * @param isLive false for what was there before: it is read in any order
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

  /** Takes in what another list holds, as what came after all that is here. */
  append(other: RecordList): void {
    other.#sortEvictionQueue();
    this.add(other.#evictionQueue, other.shown);
  }

  /** Lets the oldest go until the bounds hold; one record always stays. */
  evict(bounds: RecordBounds): void {
    if (!this.#exceeds(bounds, this.all.length)) return;
    this.#sortEvictionQueue();
    let count = 0;
    while (count < this.all.length - 1 && this.#exceeds(bounds, this.all.length - count)) {
      this.#bytes -= memoryCost(this.#evictionQueue[count] as StoredRecord);
      count++;
    }
    const evicted = new Set(this.#evictionQueue.splice(0, count));
    this.#liveCount = Math.max(0, this.#liveCount - count);
    this.#filter((record) => !evicted.has(record));
  }

  /** Lets all go that are not to be kept. */
  retain(test: (record: StoredRecord) => boolean): void {
    this.#liveCount = this.#evictionQueue.slice(0, this.#liveCount).filter(test).length;
    this.#evictionQueue = this.#evictionQueue.filter(test);
    this.#filter(test);
    this.#bytes = this.all.reduce((sum, record) => sum + memoryCost(record), 0);
  }

  /** Puts others of the same partition and offset in the place of records. */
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

  find(partition: number, offset: number): StoredRecord | undefined {
    return this.all.find((record) => record.offset === offset && record.partition === partition);
  }

  /** Where a record stands among those shown, the highest being 0; -1 when it is not. */
  indexOf(record: StoredRecord): number {
    const index = lowerBound(this.shown, record, this.#order);
    return this.shown[index] === record ? this.shown.length - 1 - index : -1;
  }

  /** Rows of those shown, the highest first. */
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

function memoryCost({ size, decoded }: StoredRecord): number {
  return size + (decoded?.key?.json?.length ?? 0) + (decoded?.value?.json?.length ?? 0) + recordOverheadBytes;
}

/** By time, and records of one moment by partition and offset: a total order. */
export function byTime(a: StoredRecord, b: StoredRecord): number {
  return a.timestamp - b.timestamp || a.partition - b.partition || a.offset - b.offset;
}

/** By offset, whichever the partition: a total order, too. */
export function byOffset(a: StoredRecord, b: StoredRecord): number {
  return a.offset - b.offset || a.partition - b.partition;
}

type RecordPosition = Pick<StoredRecord, 'partition' | 'offset' | 'timestamp'>;

/** The oldest first: by time, but never against the order of a partition, whatever its timestamps say. */
export function byAge<R extends RecordPosition>(records: readonly R[]): R[] {
  const sorted = records.toSorted((a, b) => a.partition - b.partition || a.offset - b.offset);
  const times = new Map<R, number>();
  let previous: R | undefined;
  let latest = 0;
  for (const record of sorted) {
    latest = record.partition === previous?.partition ? Math.max(latest, record.timestamp) : record.timestamp;
    times.set(record, latest);
    previous = record;
  }
  return sorted.sort((a, b) => (times.get(a) ?? 0) - (times.get(b) ?? 0));
}

/** Joins two sorted lists. The common case, everything new at the end, costs one copy. */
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

/** The index of the first record that is not before the given one. */
function lowerBound(records: readonly StoredRecord[], record: StoredRecord, order: RecordOrder): number {
  let low = 0;
  let high = records.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (order(records[middle] as StoredRecord, record) < 0) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}
