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
export type RecordOrder = (one: StoredRecord, other: StoredRecord) => number;

/** What a record takes in memory beside its bytes, about. */
const recordOverhead = 300;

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
  #leaving: StoredRecord[] = [];
  /**
   * How many of those have come one after the other; the rest was there before, is read in any order, and
   * leaves by age.
   */
  #came = 0;
  #bytes = 0;
  /** True when the bound on bytes has made a record leave. */
  byBytes = false;

  constructor(order: RecordOrder = byTime) {
    this.#order = order;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Takes records; `shown` are those of them that the filter lets through.
   * @param came false for what was there before: it is read in any order
   */
  add(records: readonly StoredRecord[], shown: readonly StoredRecord[], came = true): void {
    if (came) this.#sortLeaving();
    for (const record of records) {
      this.#bytes += costOf(record);
      this.#leaving.push(record);
    }
    if (came) this.#came = this.#leaving.length;
    const everything = this.shown === this.all && records.length === shown.length;
    this.all = merged(this.all, records.toSorted(this.#order), this.#order);
    this.shown = everything ? this.all : merged(this.shown, shown.toSorted(this.#order), this.#order);
  }

  /** Takes in what another list holds, as what came after all that is here. */
  append(other: RecordList): void {
    other.#sortLeaving();
    this.add(other.#leaving, other.shown);
  }

  /** Lets the oldest go until the bounds hold; one record always stays. */
  bound(bounds: RecordBounds): void {
    if (!this.#isBeyond(bounds, this.all.length)) return;
    this.#sortLeaving();
    let count = 0;
    while (count < this.all.length - 1 && this.#isBeyond(bounds, this.all.length - count)) {
      this.#bytes -= costOf(this.#leaving[count] as StoredRecord);
      count++;
    }
    const gone = new Set(this.#leaving.splice(0, count));
    this.#came = Math.max(0, this.#came - count);
    this.#filter((record) => !gone.has(record));
  }

  /** Lets all go that are not to be kept. */
  keep(test: (record: StoredRecord) => boolean): void {
    this.#came = this.#leaving.slice(0, this.#came).filter(test).length;
    this.#leaving = this.#leaving.filter(test);
    this.#filter(test);
    this.#bytes = this.all.reduce((sum, record) => sum + costOf(record), 0);
  }

  /** Puts others of the same partition and offset in the place of records. */
  replace(others: ReadonlyMap<StoredRecord, StoredRecord>): void {
    const other = (record: StoredRecord): StoredRecord => others.get(record) ?? record;
    this.#leaving = this.#leaving.map(other);
    this.shown = this.shown.map(other);
    this.all = this.all.map(other);
    this.#bytes = this.all.reduce((sum, record) => sum + costOf(record), 0);
  }

  sort(order: RecordOrder): void {
    const everything = this.shown === this.all;
    this.#order = order;
    this.all = this.all.toSorted(order);
    this.shown = everything ? this.all : this.shown.toSorted(order);
  }

  find(partition: number, offset: number): StoredRecord | undefined {
    return this.all.find((record) => record.offset === offset && record.partition === partition);
  }

  /** Where a record stands among those shown, the highest being 0; -1 when it is not. */
  indexOf(record: StoredRecord): number {
    const at = lowerBound(this.shown, record, this.#order);
    return this.shown[at] === record ? this.shown.length - 1 - at : -1;
  }

  /** Rows of those shown, the highest first. */
  rows(first: number, count: number): readonly StoredRecord[] {
    const end = this.shown.length - first;
    return end <= 0 ? [] : this.shown.slice(Math.max(0, end - count), end).reverse();
  }

  #filter(test: (record: StoredRecord) => boolean): void {
    const everything = this.shown === this.all;
    this.all = this.all.filter(test);
    this.shown = everything ? this.all : this.shown.filter(test);
  }

  #sortLeaving(): void {
    if (this.#came < this.#leaving.length) {
      this.#leaving = this.#leaving.slice(0, this.#came).concat(byAge(this.#leaving.slice(this.#came)));
    }
  }

  #isBeyond({ records, bytes }: RecordBounds, length: number): boolean {
    this.byBytes ||= length <= records && this.#bytes > bytes;
    return length > records || this.#bytes > bytes;
  }
}

function costOf({ size, decoded }: StoredRecord): number {
  return size + (decoded?.key?.json?.length ?? 0) + (decoded?.value?.json?.length ?? 0) + recordOverhead;
}

/** By time, and records of one moment by partition and offset: a total order. */
export function byTime(one: StoredRecord, other: StoredRecord): number {
  return one.timestamp - other.timestamp || one.partition - other.partition || one.offset - other.offset;
}

/** By offset, whichever the partition: a total order, too. */
export function byOffset(one: StoredRecord, other: StoredRecord): number {
  return one.offset - other.offset || one.partition - other.partition;
}

type Aged = Pick<StoredRecord, 'partition' | 'offset' | 'timestamp'>;

/** The oldest first: by time, but never against the order of a partition, whatever its timestamps say. */
export function byAge<R extends Aged>(records: readonly R[]): R[] {
  const sorted = records.toSorted(
    (one, other) => one.partition - other.partition || one.offset - other.offset,
  );
  const times = new Map<R, number>();
  let before: R | undefined;
  let latest = 0;
  for (const record of sorted) {
    latest = record.partition === before?.partition ? Math.max(latest, record.timestamp) : record.timestamp;
    times.set(record, latest);
    before = record;
  }
  return sorted.sort((one, other) => (times.get(one) ?? 0) - (times.get(other) ?? 0));
}

/** Joins two sorted lists. The common case, everything new at the end, costs one copy. */
function merged(
  older: readonly StoredRecord[],
  newer: readonly StoredRecord[],
  order: RecordOrder,
): readonly StoredRecord[] {
  const [first] = newer;
  if (first === undefined) {
    return older;
  }
  let at = lowerBound(older, first, order);
  const result = older.slice(0, at);
  for (const record of newer) {
    for (let next = older[at]; next !== undefined && order(next, record) < 0; next = older[at]) {
      result.push(next);
      at++;
    }
    result.push(record);
  }
  for (; at < older.length; at++) {
    result.push(older[at] as StoredRecord);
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
