/**
 * The records of one reading: the list that is looked at, and what has come since it is held still. A filter
 * is asked about each record once; another filter is asked about all of them, in slices.
 */

import { forEachInSlices } from '../../base/slices.ts';
import type { RecordTest } from '../../messages/filter.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { byTime, type RecordBounds, RecordList, type RecordOrder } from '../../messages/recordList.ts';

/** Milliseconds for which a record that came is new. */
const newFor = 10_000;

/** The same records in the same order, with what schemas make of them. It never rejects. */
type Decode = (records: readonly StoredRecord[]) => Promise<readonly StoredRecord[]>;

export class RecordStore {
  readonly bounds: RecordBounds;
  readonly list: RecordList;
  readonly #now: () => number;
  readonly #decode: Decode;
  /** When records came into the list that were not there before. */
  readonly #arrivals = new WeakMap<StoredRecord, number>();
  #waiting = new RecordList();
  #test: RecordTest | undefined;
  /** Filters that were asked for; only the last one counts. */
  #wish = 0;
  /** Records are added and filters asked one after the other. */
  #turn: Promise<void> = Promise.resolve();
  #held = false;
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

  get held(): boolean {
    return this.#held;
  }

  /** Records that have come since it is held and that the filter lets through. */
  get newer(): number {
    return this.#newer;
  }

  /** How many more records there is room for, by their number. */
  get room(): number {
    return Math.max(0, this.bounds.records - this.list.all.length - this.#waiting.all.length);
  }

  /** True when the next record makes another leave. */
  get isFull(): boolean {
    return this.room === 0 || this.isFullOfBytes;
  }

  get isFullOfBytes(): boolean {
    return this.list.bytes + this.#waiting.bytes >= this.bounds.bytes;
  }

  /** Whether it has come just now: its place in the list may be anywhere. */
  isNew(record: StoredRecord): boolean {
    return this.#now() - (this.#arrivals.get(record) ?? Number.NEGATIVE_INFINITY) < newFor;
  }

  /**
   * Takes records in any order. At the bounds those leave that are in their partition, or came, before the
   * others.
   * @param came false for what was there before
   */
  async add(records: readonly StoredRecord[], came = true): Promise<void> {
    const turn = this.#turn.then(async () => this.#add(await this.#decode(records), came));
    this.#turn = turn;
    await turn;
  }

  /** Nothing moves until `release`. */
  hold(): void {
    this.#held = true;
  }

  /** Takes in what has come meanwhile. */
  release(): void {
    this.#held = false;
    this.#newer = 0;
    this.#welcome(this.#waiting.all);
    this.list.append(this.#waiting);
    this.list.bound(this.bounds);
    this.#waiting = new RecordList();
  }

  /** Lets all go that are not to be kept. */
  keep(test: (record: StoredRecord) => boolean): void {
    this.list.keep(test);
    this.#waiting.keep(test);
    this.#newer = this.#waiting.shown.length;
  }

  /**
   * Shows what another filter lets through, as soon as it has been asked about everything; true when it was.
   */
  async refilter(test: RecordTest | undefined): Promise<boolean> {
    const wish = ++this.#wish;
    const turn = this.#turn.then(() => this.#refilter(test, wish));
    this.#turn = turn.then(() => undefined);
    return await turn;
  }

  /** Decodes all that is here anew. The filter is to be asked again afterwards. */
  async decodeAgain(): Promise<void> {
    this.#turn = this.#turn.then(async () => {
      const before = [...this.list.all, ...this.#waiting.all];
      const after = await this.#decode(before);
      const others = new Map(before.map((record, index) => [record, after[index] ?? record]));
      for (const list of [this.list, this.#waiting]) {
        list.replace(others);
        list.bound(this.bounds);
      }
    });
    await this.#turn;
  }

  async #refilter(test: RecordTest | undefined, wish: number): Promise<boolean> {
    for (;;) {
      const all = this.list.all;
      const waiting = this.#waiting.all;
      const shown = await this.#passing(all, test, wish);
      const shownOfWaiting = await this.#passing(waiting, test, wish);
      if (wish !== this.#wish) {
        return false;
      }
      // A release in between has moved what waited into the list.
      if (this.list.all === all && this.#waiting.all === waiting) {
        this.#test = test;
        this.list.shown = shown;
        this.#waiting.shown = shownOfWaiting;
        this.#newer = shownOfWaiting.length;
        return true;
      }
    }
  }

  async #add(records: readonly StoredRecord[], came: boolean): Promise<void> {
    const shown = await this.#passing(records, this.#test, this.#wish);
    const list = this.#held ? this.#waiting : this.list;
    if (came && !this.#held) this.#welcome(records);
    list.add(records, shown, came);
    list.bound(this.bounds);
    this.#read += records.length;
    this.#newer += this.#held ? shown.length : 0;
  }

  #welcome(records: readonly StoredRecord[]): void {
    const now = this.#now();
    for (const record of records) this.#arrivals.set(record, now);
  }

  async #passing(
    records: readonly StoredRecord[],
    test: RecordTest | undefined,
    wish: number,
  ): Promise<readonly StoredRecord[]> {
    if (test === undefined) {
      return records;
    }
    const passing: StoredRecord[] = [];
    const take = (record: StoredRecord): void => {
      if (test(record) === true) {
        passing.push(record);
      }
    };
    await forEachInSlices(records, take, () => wish === this.#wish);
    return passing;
  }
}
