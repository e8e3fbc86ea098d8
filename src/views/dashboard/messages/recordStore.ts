/**
 * Stores the records of one query: the visible list, and the records that arrive while the list is paused.
 * The filter is applied once to each record. When the filter changes, all records are filtered again in short
 * time slices, so that the event loop is not blocked.
 */

import { forEachInSlices } from '../../../base/async/slices.ts';
import { TaskQueue } from '../../../base/async/taskQueue.ts';
import type { RecordTest } from '../../../formats/messages/filter/filter.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import {
  byTime,
  type RecordBounds,
  RecordList,
  type RecordOrder,
} from '../../../formats/messages/recordList.ts';
import { LatestPerKey } from './latestPerKey.ts';

/** A record is marked as new for this long after it arrives. */
const newRecordMs = 10_000;

/** Decodes records with their schemas and preserves their order. Never rejects. */
type Decode = (records: readonly StoredRecord[]) => Promise<readonly StoredRecord[]>;

export interface StoreBounds extends RecordBounds {
  /** If true, only the latest record of each key is retained. */
  readonly latestPerKey?: boolean;
}

export class RecordStore {
  readonly bounds: StoreBounds;
  readonly list: RecordList;
  readonly #now: () => number;
  readonly #decode: Decode;
  readonly #latestPerKey: LatestPerKey | undefined;
  /** The time at which each live record was added to the list. */
  readonly #addedAt = new WeakMap<StoredRecord, number>();
  #buffered = new RecordList();
  #test: RecordTest | undefined;
  /** Incremented for each new filter, so that work for an outdated filter is discarded. */
  #filterVersion = 0;
  /** Serializes the adding and filtering of records. */
  readonly #queue = new TaskQueue();
  #isPaused = false;
  #bufferedMatchCount = 0;
  #addedCount = 0;

  constructor(
    bounds: StoreBounds,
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
    this.#latestPerKey = bounds.latestPerKey ? new LatestPerKey(3 * bounds.records) : undefined;
  }

  /** The total number of records added, including evicted and replaced ones. */
  get read(): number {
    return this.#addedCount;
  }

  /** The records of the list, and those that arrived while it was paused. */
  get retained(): readonly StoredRecord[] {
    return [...this.list.all, ...this.#buffered.all];
  }

  /** The number of records that wait for the end of the pause, including those that the filter hides. */
  get bufferedCount(): number {
    return this.#buffered.all.length;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** The number of matching records that arrived while the list was paused. */
  get newer(): number {
    return this.#bufferedMatchCount;
  }

  /** The number of records that can be added before the record limit is reached. */
  get remainingCapacity(): number {
    return Math.max(0, this.bounds.records - this.list.all.length - this.#buffered.all.length);
  }

  /** True if adding one more record would evict another record. */
  get isFull(): boolean {
    return this.remainingCapacity === 0 || this.isFullOfBytes;
  }

  get isFullOfBytes(): boolean {
    return this.list.bytes + this.#buffered.bytes >= this.bounds.bytes;
  }

  /** Returns true if the record arrived recently. A new record can appear anywhere in the list. */
  isNew(record: StoredRecord): boolean {
    return this.#now() - (this.#addedAt.get(record) ?? Number.NEGATIVE_INFINITY) < newRecordMs;
  }

  /**
   * Adds records in any order. If a limit is exceeded, old records are evicted: those with the lowest offsets
   * in their partition, or those that arrived first.
   * @param isLive false for records that existed before reading started.
   */
  async add(records: readonly StoredRecord[], isLive = true): Promise<void> {
    await this.#queue.run(async () => {
      await this.#add(await this.#decode(this.#latestPerKey?.compact(records) ?? records), isLive);
      this.#addedCount += records.length;
    });
  }

  /** Freezes the list until `resume` is called. */
  pause(): void {
    this.#isPaused = true;
  }

  /** Moves the buffered records into the list. */
  resume(): void {
    this.#isPaused = false;
    this.#bufferedMatchCount = 0;
    this.#markNew(this.#buffered.all);
    this.#removeOutdated();
    this.list.append(this.#buffered);
    this.list.evict(this.bounds);
    this.#buffered = new RecordList();
  }

  /** Removes all records that fail the test. */
  retain(test: (record: StoredRecord) => boolean): void {
    if (this.#isPaused) this.list.retain(test);
    this.retainUnlessFrozen(test);
  }

  /** Removes deleted records, and no longer counts them as read. */
  forget(isDeleted: (record: StoredRecord) => boolean): void {
    this.#addedCount -= this.retained.filter(isDeleted).length;
    this.retain((record) => !isDeleted(record));
  }

  /** Like `retain`, but a paused list keeps its rows. */
  retainUnlessFrozen(test: (record: StoredRecord) => boolean): void {
    if (!this.#isPaused) this.list.retain(test);
    this.#buffered.retain(test);
    this.#bufferedMatchCount = this.#buffered.shown.length;
  }

  /**
   * Applies a new filter to all records, then updates the list. Returns false if a newer filter superseded
   * it.
   */
  async refilter(test: RecordTest | undefined): Promise<boolean> {
    const filterVersion = ++this.#filterVersion;
    return await this.#queue.run(() => this.#refilter(test, filterVersion));
  }

  /** Decodes all records again. The caller must apply the filter again afterwards. */
  async decodeAgain(): Promise<void> {
    await this.#queue.run(async () => {
      const before = this.retained;
      const after = await this.#decode(before);
      const replacements = new Map(before.map((record, index) => [record, after[index] ?? record]));
      for (const list of [this.list, this.#buffered]) {
        list.replace(replacements);
        list.evict(this.bounds);
      }
    });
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
      // Retry if `resume` moved the buffered records into the list in the meantime.
      if (this.list.all === all && this.#buffered.all === buffered) {
        this.#test = test;
        this.list.shown = shown;
        this.#buffered.shown = shownBuffered;
        this.#bufferedMatchCount = shownBuffered.length;
        return true;
      }
    }
  }

  async #add(received: readonly StoredRecord[], isLive: boolean): Promise<void> {
    const records = this.#latestPerKey ? received.filter(({ value }) => value !== null) : received;
    const shown = await this.#applyFilter(records, this.#test, this.#filterVersion);
    const list = this.#isPaused ? this.#buffered : this.list;
    this.#latestPerKey?.update(received);
    this.#removeOutdated();
    if (isLive && !this.#isPaused) this.#markNew(records);
    list.add(records, shown, isLive);
    list.evict(this.bounds);
    this.#bufferedMatchCount += this.#isPaused ? shown.length : 0;
  }

  /** A paused list keeps its outdated records until it resumes. */
  #removeOutdated(): void {
    const latest = this.#latestPerKey;
    if (!latest?.hasOutdated) return;
    (this.#isPaused ? this.#buffered : this.list).retain(latest.isCurrent);
    latest.clearOutdated(this.#isPaused ? this.list.all : []);
  }

  #markNew(records: readonly StoredRecord[]): void {
    const now = this.#now();
    for (const record of records) this.#addedAt.set(record, now);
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
