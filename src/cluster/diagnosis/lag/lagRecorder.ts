/** Retains the last 15 minutes of the progress model's lag for all groups, within one memory limit. */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { formatPartition, type GroupState, type ProgressSource } from '../clusterState.ts';
import type { GroupProgress } from '../progress/groupProgress.ts';
import type { StoppedGroupCache } from '../progress/stoppedGroupCache.ts';
import { findOwnerIndex } from './findOwnerIndex.ts';
import { historySpanMs, type LagPeriod, LagSeries, lagFieldCount, lagFields } from './lagSeries.ts';

const defaultMaxBytes = 7 * 1024 * 1024;
/** Limits the size of a response. It is enough for one period per second with 20 partitions. */
const maxSeriesBytes = 1536 * 1024;

export interface LagMeasurement {
  /** The system time. */
  readonly at: number;
  /** The time by which the user has advanced the cluster's clock. */
  readonly aheadMs: number;
  readonly source: Pick<ProgressSource, 'now' | 'getRange' | 'countPartitions'>;
  readonly groups: readonly Pick<GroupState, 'groupId' | 'offsets' | 'members'>[];
  readonly progress: readonly Pick<GroupProgress, 'groupId' | 'partitions'>[];
  readonly stopped?: Pick<StoppedGroupCache, 'findMeasuredAt'>;
}

type ValuesByKey = ReadonlyMap<string, readonly number[]>;

export class LagRecorder {
  readonly #maxBytes: number;
  readonly #series = new Map<string, LagSeries>();
  /** The values of each cached progress of a stopped group. */
  readonly #stoppedValues = new WeakMap<object, { readonly aheadMs: number; readonly values: ValuesByKey }>();
  #confirmedAt = 0;

  constructor(maxBytes = defaultMaxBytes) {
    this.#maxBytes = maxBytes;
  }

  /** Records the lag of all groups. */
  record(measurement: LagMeasurement): void {
    const { at } = measurement;
    // The system clock was set back, so the stored times are no longer comparable.
    if (at < this.#confirmedAt) this.#series.clear();
    const values = this.#collectValues(measurement);
    for (const key of values.keys()) if (!this.#series.has(key)) this.#series.set(key, new LagSeries(key));
    let sizeBytes = 0;
    for (const [key, series] of this.#series) {
      // A group is also missing while its coordinator is down, so its earlier lag is retained.
      series.add(values.get(key) ?? [], at, this.#confirmedAt);
      if (series.sizeBytes > maxSeriesBytes) series.downsample();
      if (series.changedAt < at - historySpanMs && !values.has(key)) this.#series.delete(key);
      else sizeBytes += series.sizeBytes;
    }
    this.#confirmedAt = at;
    if (sizeBytes > this.#maxBytes) this.#release(sizeBytes - this.#maxBytes, values);
  }

  /** Records that nothing has changed since the last measurement. */
  confirm(at: number): void {
    this.#confirmedAt = Math.max(this.#confirmedAt, at);
  }

  deleteTopic(topic: string): void {
    const prefix = toKey(topic, '');
    for (const key of this.#series.keys()) if (key.startsWith(prefix)) this.#series.delete(key);
  }

  read(groupId: string, topic: string, spanMs: number, now: number): readonly LagPeriod[] {
    const from = now - Math.min(spanMs, historySpanMs);
    return this.#series.get(toKey(topic, groupId))?.read(from, this.#confirmedAt, now) ?? [];
  }

  #collectValues({ source, aheadMs, groups, progress, stopped }: LagMeasurement): ValuesByKey {
    const endsByTopic = new Map<string, readonly number[]>();
    const getEnds = (topic: string): readonly number[] => {
      const ends = endsByTopic.get(topic) ?? readEnds(source, topic);
      endsByTopic.set(topic, ends);
      return ends;
    };
    const states = new Map(groups.map((group) => [group.groupId, group]));
    const readValues = (group: LagMeasurement['progress'][number]): ValuesByKey => {
      const cached = this.#stoppedValues.get(group);
      if (cached?.aheadMs === aheadMs) return cached.values;
      const cachedAt = stopped?.findMeasuredAt(group);
      const state = states.get(group.groupId) ?? { offsets: [], members: [] };
      const values = collectGroupValues(group, state, (cachedAt ?? source.now) - aheadMs, getEnds);
      if (cachedAt !== undefined) this.#stoppedValues.set(group, { aheadMs, values });
      return values;
    };
    const valuesByKey = new Map<string, readonly number[]>();
    for (const group of progress) for (const [key, values] of readValues(group)) valuesByKey.set(key, values);
    return valuesByKey;
  }

  /** Downsamples the largest series. If that is not enough, deletes missing groups, and then the newest. */
  #release(excessBytes: number, current: ReadonlyMap<string, unknown>): void {
    let remainingBytes = excessBytes;
    let candidates = [...this.#series.values()];
    while (candidates.length > 0) {
      const largestFirst = candidates.sort((a, b) => b.sizeBytes - a.sizeBytes);
      candidates = [];
      for (const series of largestFirst) {
        const { sizeBytes } = series;
        if (series.downsample()) candidates.push(series);
        remainingBytes -= sizeBytes - series.sizeBytes;
        if (remainingBytes <= 0) return;
      }
    }
    const entries = [...this.#series].reverse();
    entries.sort(([a], [b]) => Number(current.has(a)) - Number(current.has(b)));
    for (const [key, series] of entries) {
      this.#series.delete(key);
      remainingBytes -= series.sizeBytes;
      if (remainingBytes <= 0) return;
    }
  }
}

/** A topic name contains no space. */
function toKey(topic: string, groupId: string): string {
  return `${topic} ${groupId}`;
}

/** @param measuredAt the system time to which the ages refer */
function collectGroupValues(
  { groupId, partitions }: LagMeasurement['progress'][number],
  { offsets, members }: Pick<GroupState, 'offsets' | 'members'>,
  measuredAt: number,
  getEnds: (topic: string) => readonly number[],
): ValuesByKey {
  const valuesByKey = new Map<string, number[]>();
  const owners = new Map(
    members.flatMap(({ assignment }, index) => assignment.map((item) => [formatPartition(item), index])),
  );
  for (const item of partitions) {
    const { topic, waiting = Number.NaN, received = Number.NaN, oldestAgeMs = Number.NaN } = item;
    const key = toKey(topic, groupId);
    const values = valuesByKey.get(key) ?? getEnds(topic).slice();
    valuesByKey.set(key, values);
    setValue(values, item, lagFields.lag, waiting);
    setValue(values, item, lagFields.received, received);
    setValue(values, item, lagFields.oldestAt, measuredAt - oldestAgeMs);
    const owner = findOwnerIndex(item, owners.get(formatPartition(item)) ?? -1);
    setValue(values, item, lagFields.owner, owner ?? Number.NaN);
  }
  for (const item of offsets)
    setValue(valuesByKey.get(toKey(item.topic, groupId)) ?? [], item, lagFields.committed, item.offset);
  return valuesByKey;
}

/** Returns the values of a topic's partitions, of which only the end offsets are known. */
function readEnds(source: LagMeasurement['source'], topic: string): readonly number[] {
  const count = source.countPartitions(topic);
  const values = Array.from({ length: count * lagFieldCount }, () => Number.NaN);
  for (let partition = 0; partition < count; partition++) {
    const end = source.getRange({ topic, partition })?.end ?? Number.NaN;
    setValue(values, { topic, partition }, lagFields.end, end);
  }
  return values;
}

/** An assignment can name a partition that does not exist. */
function setValue(values: number[], { partition }: TopicPartition, field: number, value: number): void {
  const index = partition * lagFieldCount + field;
  if (index >= 0 && index < values.length) values[index] = value;
}
