/**
 * The records of one reading: the list that is looked at, and what has come since it is held still. A filter
 * is asked about each record once; another filter is asked about all of them, in slices.
 */

import { forEachInSlices } from '../../base/slices.ts';
import type { RecordTest } from '../../messages/filter.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { byTime, type RecordBounds, RecordList, type RecordOrder } from '../../messages/recordList.ts';

/** Milliseconds for which a record that came is new. */
const newRecordMs = 10_000;

/** The same records in the same order, with what schemas make of them. It never rejects. */
type Decode = (records: readonly StoredRecord[]) => Promise<readonly StoredRecord[]>;

export class RecordStore {
  readonly bounds: RecordBounds;
  readonly list: RecordList;
  readonly #now: () => number;
  readonly #decode: Decode;
  /** When records came into the list that were not there before. */
  readonly #arrivalTimes = new WeakMap<StoredRecord, number>();
  #buffered = new RecordList();
  #test: RecordTest | undefined;
  /** Filters that were asked for; only the last one counts. */
  #filterVersion = 0;
  /** Records are added and filters asked one after the other. */
  #queue: Promise<void> = Promise.resolve();
  #isPaused = false;
  #newer = 0;
  #read = 0;

  constructor(
    bounds: RecordBounds,
    test: RecordTest | undefined,
    order: RecordOrder = byTime,
    now: () => number = Date.now,
    decode: Decode = async (records) => records,
  ) {
    this.bounds = bounds;
    this.list = new RecordList(order);
    this.#test = test;
    this.#now = now;
    this.#decode = decode;
  }

  /** Records that came, those that have left included. */
  get read(): number {
    return this.#read;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** Records that have come since it is held and that the filter lets through. */
  get newer(): number {
    return this.#newer;
  }

  /** How many more records there is room for, by their number. */
  get remainingCapacity(): number {
    return Math.max(0, this.bounds.records - this.list.all.length - this.#buffered.all.length);
  }

  /** True when the next record makes another leave. */
  get isFull(): boolean {
    return this.remainingCapacity === 0 || this.isFullOfBytes;
  }

  get isFullOfBytes(): boolean {
    return this.list.bytes + this.#buffered.bytes >= this.bounds.bytes;
  }

  /** Whether it has come just now: its place in the list may be anywhere. */
  isNew(record: StoredRecord): boolean {
    return this.#now() - (this.#arrivalTimes.get(record) ?? Number.NEGATIVE_INFINITY) < newRecordMs;
  }

  /**
   * Takes records in any order. At the bounds those leave that are in their partition, or came, before the
   * others.
   * @param isLive false for what was there before
   */
  async add(records: readonly StoredRecord[], isLive = true): Promise<void> {
    const task = this.#queue.then(async () => this.#add(await this.#decode(records), isLive));
    this.#queue = task;
    await task;
  }

  /** Nothing moves until `resume`. */
  pause(): void {
    this.#isPaused = true;
  }

  /** Takes in what has come meanwhile. */
  resume(): void {
    this.#isPaused = false;
    this.#newer = 0;
    this.#markNew(this.#buffered.all);
    this.list.append(this.#buffered);
    this.list.bound(this.bounds);
    this.#buffered = new RecordList();
  }

  /** Lets all go that are not to be kept. */
  retain(test: (record: StoredRecord) => boolean): void {
    this.list.keep(test);
    this.#buffered.keep(test);
    this.#newer = this.#buffered.shown.length;
  }

  /**
   * Shows what another filter lets through, as soon as it has been asked about everything; true when it was.
   */
  async refilter(test: RecordTest | undefined): Promise<boolean> {
    const filterVersion = ++this.#filterVersion;
    const task = this.#queue.then(() => this.#refilter(test, filterVersion));
    this.#queue = task.then(() => undefined);
    return await task;
  }

  /** Decodes all that is here anew. The filter is to be asked again afterwards. */
  async decodeAgain(): Promise<void> {
    this.#queue = this.#queue.then(async () => {
      const before = [...this.list.all, ...this.#buffered.all];
      const after = await this.#decode(before);
      const replacements = new Map(before.map((record, index) => [record, after[index] ?? record]));
      for (const list of [this.list, this.#buffered]) {
        list.replace(replacements);
        list.bound(this.bounds);
      }
    });
    await this.#queue;
  }

  async #refilter(test: RecordTest | undefined, filterVersion: number): Promise<boolean> {
    for (;;) {
      const all = this.list.all;
      const buffered = this.#buffered.all;
      const shown = await this.#applyFilter(all, test, filterVersion);
      const shownBuffered = await this.#applyFilter(buffered, test, filterVersion);
      if (filterVersion !== this.#filterVersion) {
        return false;
      }
      // A release in between has moved what waited into the list.
      if (this.list.all === all && this.#buffered.all === buffered) {
        this.#test = test;
        this.list.shown = shown;
        this.#buffered.shown = shownBuffered;
        this.#newer = shownBuffered.length;
        return true;
      }
    }
  }

  async #add(records: readonly StoredRecord[], isLive: boolean): Promise<void> {
    const shown = await this.#applyFilter(records, this.#test, this.#filterVersion);
    const list = this.#isPaused ? this.#buffered : this.list;
    if (isLive && !this.#isPaused) this.#markNew(records);
    list.add(records, shown, isLive);
    list.bound(this.bounds);
    this.#read += records.length;
    this.#newer += this.#isPaused ? shown.length : 0;
  }

  #markNew(records: readonly StoredRecord[]): void {
    const now = this.#now();
    for (const record of records) this.#arrivalTimes.set(record, now);
  }

  async #applyFilter(
    records: readonly StoredRecord[],
    test: RecordTest | undefined,
    filterVersion: number,
  ): Promise<readonly StoredRecord[]> {
    if (test === undefined) {
      return records;
    }
    const matches: StoredRecord[] = [];
    const visit = (record: StoredRecord): void => {
      if (test(record) === true) {
        matches.push(record);
      }
    };
    await forEachInSlices(records, visit, () => filterVersion === this.#filterVersion);
    return matches;
  }
}
