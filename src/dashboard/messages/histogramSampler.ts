/**
 * Counts the records of a topic over time without reading them: it asks for the offsets at the borders of
 * buckets and subtracts. Borders that are past are asked for once, and nothing while the topic stays as it
 * is. What range of time that is, `histogramRange.ts` finds.
 */
import type { PartitionOffsets } from '../../client/model.ts';
import { bordersOf, countsOf, stepFor } from '../../messages/buckets.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { chartedRange, countOf, type Late, recent } from './histogramRange.ts';
import type { ReadingService } from './readingEnds.ts';
import type { Histogram, TimeRange } from './recordsProtocol.ts';
import { TimeSamples } from './timeSamples.ts';

export interface HistogramQuestion {
  readonly topic: string;
  readonly partitions: readonly number[];
  /** null = the last minutes of a topic that is written to, else all of it, as from 0. */
  readonly range: TimeRange | null;
  /** The right edge is now, if there is anything of late. */
  readonly live: boolean;
  readonly now: number;
  /** Those that are in the list. */
  readonly records: readonly StoredRecord[];
}

/** A border this far back (ms) gets no more records before it, unless clocks are wrong. */
const settled = 10_000;
const together = 6;
const keptBorders = 600;

interface Sample {
  readonly of: string;
  readonly at: number;
  readonly histogram: Histogram | null;
}

export class HistogramSampler {
  readonly #service: ReadingService;
  /** Offsets at a time by partition; the key says which partitions, too. */
  readonly #borders = new Map<string, ReadonlyMap<number, number>>();
  readonly #samples: TimeSamples;
  #last: Sample | undefined;

  constructor(service: ReadingService) {
    this.#service = service;
    this.#samples = new TimeSamples(service);
  }

  /** null when the partitions hold no record. */
  async sample(question: HistogramQuestion): Promise<Histogram | null> {
    const { topic, partitions, now, records } = question;
    const wanted = new Set(partitions);
    const offsets = (await this.#service.offsets([topic])).filter(({ partition }) => wanted.has(partition));
    const of = JSON.stringify([{ ...question, now: 0, records: records.length }, offsets]);
    const isOld = this.#last?.histogram?.live === true && now - this.#last.at >= recent;
    if (this.#last?.of !== of || isOld) {
      this.#last = { of, at: now, histogram: await this.#count(question, offsets) };
    }
    return this.#last.histogram;
  }

  async #count(question: HistogramQuestion, offsets: readonly PartitionOffsets[]): Promise<Histogram | null> {
    const { topic, partitions, now } = question;
    const border = (time: number) => this.#border(question, time, offsets);
    const charted = await chartedRange(this.#service, this.#samples, question, offsets, border);
    if (charted === undefined) return null;
    const { range, live, late, early } = charted;
    const step = stepFor(range);
    const times = bordersOf(range, step);
    const borders: ReadonlyMap<number, number>[] = [];
    for (let at = 0; at < times.length; at += together) {
      borders.push(...(await Promise.all(times.slice(at, at + together).map(border))));
    }
    this.#forget();
    const from = times[0] ?? now;
    const counts = [...countsOf(borders, partitions)];
    for (const { timestamp, count } of late.hidden) {
      const index = Math.floor((timestamp - from) / step);
      if (index in counts) counts[index] = (counts[index] ?? 0) + count;
    }
    return { topic, from, step, counts, live, outside: early + tooLate(late, offsets) };
  }

  async #border(
    { topic, partitions, now }: HistogramQuestion,
    time: number,
    offsets: readonly PartitionOffsets[],
  ): Promise<ReadonlyMap<number, number>> {
    const ends = new Map(offsets.map(({ partition, high }) => [partition, high]));
    const key = `${time} ${partitions.join()} ${topic}`;
    const known = this.#borders.get(key);
    if (known !== undefined) {
      return known;
    }
    const asked = partitions.map((partition) => ({ topic, partition }));
    const { items } = await this.#service.admin.offsetsForTimes(asked, time);
    const at = new Map<number, number>();
    let isPast = time < now - settled;
    for (const { partition, offset } of items) {
      isPast &&= offset !== undefined;
      const there = offset ?? ends.get(partition);
      if (there !== undefined) {
        at.set(partition, there);
      }
    }
    if (isPast) {
      this.#borders.set(key, at);
    }
    return at;
  }

  #forget(): void {
    const keys = [...this.#borders.keys()];
    for (const key of keys.slice(0, Math.max(0, keys.length - keptBorders))) {
      this.#borders.delete(key);
    }
  }
}

function tooLate({ offsets: late, hidden }: Late, offsets: readonly PartitionOffsets[]): number {
  return offsets.reduce(
    (sum, { partition, high }) => sum + high - (late.get(partition) ?? high),
    -countOf(hidden),
  );
}
