/**
 * The range of time that a histogram shows: the last minutes of a topic that is written to, else the time of
 * nearly all its records. A few whose timestamps are far off (microseconds, the year 1970) would leave
 * nothing but empty bars.
 */
import type { PartitionOffsets } from '../../client/model.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { HistogramQuestion } from './histogramSampler.ts';
import { offsetsAt, type ReadingService } from './readingEnds.ts';
import type { TimeRange } from './recordsProtocol.ts';
import type { TimedCount, TimeSamples } from './timeSamples.ts';

/** Records whose timestamps are far too late. Behind the first one Kafka's offsets for times tell nothing. */
export interface Late {
  /** From here on it is too late. */
  readonly limit: number;
  /** The first one of each partition that has any. */
  readonly offsets: ReadonlyMap<number, number>;
  /** What stands behind those, and is not too late. */
  readonly hidden: readonly TimedCount[];
  /** Right before those. */
  readonly before: readonly number[];
}

interface Charted {
  readonly range: TimeRange;
  readonly live: boolean;
  readonly late: Late;
  /** Records before the range that are far from all others. */
  readonly early: number;
}

type Border = (time: number) => Promise<ReadonlyMap<number, number>>;

/** A topic that is written to is shown for so long (ms). */
export const recent = 5 * 60_000;
/** Clocks of producers may be wrong by so much (ms). */
const wrongClock = 24 * 3_600_000;
/** So much of the topic may lie outside. */
const few = 0.01;
const leastRecords = 10;
/**
 * Each look divides the range into so many parts, and leaves those out at its beginning that hold next to
 * nothing.
 */
const parts = 8;
const mostLooks = 12;

/** undefined when the partitions hold no record. */
export async function chartedRange(
  service: ReadingService,
  samples: TimeSamples,
  question: HistogramQuestion,
  offsets: readonly PartitionOffsets[],
  border: Border,
): Promise<Charted | undefined> {
  const { topic, partitions, now, range, live } = question;
  const asked = partitions.map((partition) => ({ topic, partition }));
  const [first, last] = await Promise.all([
    service.admin.offsetsForTimes(asked, 0),
    service.admin.offsetsForTimes(asked, 'max-timestamp'),
  ]);
  const times = timesOf(first.items);
  if (times.length === 0) return undefined;
  const late = await lateOf(service, samples, question, offsets, timesOf(last.items));
  const isAll = range?.from === 0;
  if (range !== null && !isAll) return { range, live: live && range.until >= now, late, early: 0 };
  const behind = late.hidden.map(({ timestamp }) => timestamp);
  const known = [...times, ...timesOf(last.items), ...late.before, ...behind].filter(
    (time) => time >= 0 && time < late.limit,
  );
  const from = known.reduce((least, time) => Math.min(least, time), now);
  const latest = known.reduce((most, time) => Math.max(most, time), from);
  const until = last.items.length === 0 ? await latestOf(service, question, late, latest) : latest;
  if (live && !isAll && now - until < recent && until <= now + recent) {
    const end = Math.max(now, until);
    return { range: { from: Math.max(from, end - recent), until: end }, live: true, late, early: 0 };
  }
  const trimmed = await withoutEarly({ from, until: until + 1 }, offsets, late, border);
  return { ...trimmed, live: false, late };
}

async function lateOf(
  service: ReadingService,
  samples: TimeSamples,
  { topic, partitions, now, records }: HistogramQuestion,
  offsets: readonly PartitionOffsets[],
  lasts: readonly number[],
): Promise<Late> {
  const limit = now + wrongClock;
  const isUsual = (time: number): boolean => time >= 0 && time < limit;
  const areMost = records.filter(({ timestamp }) => timestamp >= limit).length > records.length / 2;
  if (areMost || (lasts.length > 0 && lasts.every((time) => time < limit))) {
    return { limit: Number.POSITIVE_INFINITY, offsets: new Map(), hidden: [], before: [] };
  }
  const first = await offsetsAt(service, topic, partitions, limit);
  const hidden: TimedCount[] = [];
  const before: number[] = [];
  for (const { partition, low, high } of offsets) {
    const late = first.get(partition) ?? high;
    if (late > low && late < high) {
      before.push((await samples.timeAt(topic, partition, late - 1, high)) ?? now);
    }
    const read = records.filter((record) => record.partition === partition && record.offset > late);
    if (read.length === high - late - 1) {
      hidden.push(...read.filter(({ timestamp }) => isUsual(timestamp)).map(one));
    } else if (late + 1 < high) {
      hidden.push(...(await samples.between(topic, partition, late + 1, high, isUsual)));
    }
  }
  return { limit, offsets: first, hidden, before };
}

function one({ timestamp }: StoredRecord): TimedCount {
  return { timestamp, count: 1 };
}

/** Where the cluster does not tell the last timestamp (before Kafka 3.0): none is later than this. */
async function latestOf(
  service: ReadingService,
  { topic, partitions, now }: HistogramQuestion,
  { offsets: late }: Late,
  latest: number,
): Promise<number> {
  const found = await offsetsAt(service, topic, partitions, now - recent);
  const isOfLate = [...found].some(([partition, offset]) => offset !== late.get(partition));
  return isOfLate ? now : Math.max(latest, now - recent);
}

async function withoutEarly(
  range: TimeRange,
  offsets: readonly PartitionOffsets[],
  late: Late,
  border: Border,
): Promise<{ readonly range: TimeRange; readonly early: number }> {
  const placed = offsets.map(({ partition, low, high }) => (late.offsets.get(partition) ?? high) - low);
  const total = placed.reduce((sum, count) => sum + count, countOf(late.hidden));
  const most = total < leastRecords ? 0 : Math.max(1, Math.floor(total * few));
  const countBefore = async (time: number): Promise<number> => {
    const at = await border(time);
    const hidden = countOf(late.hidden.filter(({ timestamp }) => timestamp < time));
    return offsets.reduce((sum, { partition, low }) => sum + (at.get(partition) ?? low) - low, hidden);
  };
  let { from } = range;
  let early = 0;
  for (let looks = 0; most > 0 && looks < mostLooks; looks++) {
    const part = Math.floor((range.until - from) / parts);
    let [next, left] = [from, early];
    for (let index = 1; part > 0 && index < parts; index++) {
      const before = await countBefore(from + index * part);
      if (before > most) break;
      [next, left] = [from + index * part, before];
    }
    // Unless nearly all the time is empty, it is a slow beginning and no outlier.
    const isGap = next > from + (parts - 2) * part;
    if (isGap || from !== range.from) [from, early] = [next, left];
    if (!isGap) break;
  }
  return { range: { from, until: range.until }, early };
}

function timesOf(items: readonly { readonly timestamp?: number | undefined }[]): readonly number[] {
  return items.flatMap(({ timestamp }) => (timestamp === undefined ? [] : [timestamp]));
}

export function countOf(counts: readonly TimedCount[]): number {
  return counts.reduce((sum, { count }) => sum + count, 0);
}
