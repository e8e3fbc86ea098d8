/**
 * Where to read for the newest records of some partitions. Offsets have gaps, and a partition may have
 * nothing new for years: so the plan learns from what was found, and goes back only where newer records may
 * be than those it knows. Pure.
 */
import type { StoredRecord } from '../../messages/message.ts';

export interface ReadablePartition {
  readonly partition: number;
  /** Where it begins, or where nothing older is wanted. */
  readonly low: number;
  readonly end: number;
  /** Where its oldest open transaction begins: that stretch is read at once. */
  readonly stable: number;
}

export interface Stretch {
  readonly partition: number;
  readonly offset: number;
  readonly until: number;
}

/** A record that was found; the plan needs no more of it. */
export type RecordMark = Pick<StoredRecord, 'partition' | 'offset' | 'timestamp'>;

interface Progress {
  readonly partition: number;
  low: number;
  /** Everything from here to the end has been read. */
  start: number;
  /** Offsets of the last stretch, and the records that were in it. */
  width: number;
  found: number;
  /** Of the first record that was found; what lies before it is older, as a rule. */
  firstTime: number;
}

/** A stretch is at most so many times as long as the one before: what lies there may be denser. */
const growth = 8;
/** A little more than is missing, so that the last few take no stretch of their own. */
const margin = 1.2;
/** Where timestamps are in no order at all, there is no end to what may be newer: then these are enough. */
const mostRounds = 30;
const mostTooMany = 10_000;
const mostTooLong = 4;

export class NewestPlan {
  readonly #wanted: number;
  readonly #partitions: readonly Progress[];
  /** Of all that were found, the newest first. */
  readonly #times: number[] = [];
  #stretches: readonly Stretch[] = [];
  #rounds = 0;
  #tooLong = 0;

  constructor(wanted: number, partitions: readonly ReadablePartition[]) {
    this.#wanted = wanted;
    const filled = partitions.filter(({ low, end }) => low < end);
    const share = filled.length < 2 ? wanted : Math.ceil((wanted * margin) / filled.length);
    this.#partitions = filled.map(({ partition, low, end, stable }) => {
      const width = Math.min(end - low, Math.max(share, Math.min(end - stable, wanted)));
      // Behind an open transaction nobody tells what was aborted: further back there is only what is settled.
      const lowest = end - width > stable ? end - width : low;
      return { partition, low: lowest, start: end, width, found: 0, firstTime: Number.POSITIVE_INFINITY };
    });
  }

  /**
   * What to read next, each stretch right before what was read of its partition; nothing when there is
   * enough.
   */
  next(): readonly Stretch[] {
    const further = this.#rounds++ === 0 ? this.#partitions : this.#further();
    this.#stretches = further.map(({ partition, low, start, width }) => ({
      partition,
      offset: Math.max(low, start - width),
      until: start,
    }));
    return this.#stretches;
  }

  /** Tells all that the last stretches held. */
  found(records: readonly RecordMark[]): void {
    for (const { partition, offset, until } of this.#stretches) {
      const progress = this.#progressOf(partition);
      const inside = records.filter((record) => record.partition === partition);
      const first = inside.reduce<RecordMark | undefined>(
        (lowest, record) => (lowest === undefined || record.offset < lowest.offset ? record : lowest),
        undefined,
      );
      progress.start = offset;
      progress.width = until - offset;
      progress.found = inside.length;
      progress.firstTime = first?.timestamp ?? progress.firstTime;
      // Whatever its timestamp says, a record is newer than those before it in its partition.
      for (const { timestamp } of inside) this.#times.push(Math.max(timestamp, progress.firstTime));
    }
    this.#times.sort((one, other) => other - one);
  }

  /** The last stretches hold more than can be kept, and count as not read: shorter ones are next. */
  tooLong(): void {
    this.#tooLong++;
    for (const { partition } of this.#stretches) {
      const progress = this.#progressOf(partition);
      progress.found = progress.width;
    }
  }

  /**
   * Partitions that may hold newer records than some of those wanted, each with the length of its next
   * stretch.
   */
  #further(): readonly Progress[] {
    const open = this.#partitions.filter(({ low, start }) => start > low);
    const frontier = open.reduce((latest, { firstTime }) => Math.max(latest, firstTime), -1);
    const known = this.#times.length;
    const certain = this.#times.filter((time) => time >= frontier).length;
    const isOver = this.#rounds > mostRounds || this.#tooLong > mostTooLong;
    if (isOver || certain >= this.#wanted || known >= this.#wanted + mostTooMany) return [];
    // Those that go back furthest can wait: what the others have in between may be enough.
    const near = this.#times[2 * certain + open.length] ?? Number.NEGATIVE_INFINITY;
    const late = open.filter(({ firstTime }) => firstTime === frontier || firstTime > near);
    const further = known < this.#wanted ? open : late;
    const missing = this.#wanted - (known < this.#wanted ? known : certain);
    const each = Math.ceil((missing * margin) / Math.max(1, further.length) / growth ** this.#tooLong);
    return further.map((progress) => {
      const { width, found } = progress;
      const needed = found === 0 ? width * growth : Math.ceil((each * width) / found);
      return { ...progress, width: Math.min(needed, Math.max(each, width * growth)) };
    });
  }

  #progressOf(partition: number): Progress {
    return this.#partitions.find((one) => one.partition === partition) as Progress;
  }
}
