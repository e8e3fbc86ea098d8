/** Selects the change that would help a member that is behind. */
import { countKnownPartitions } from './addedPartitions.ts';
import type { MeasuredPartition } from './measurePartition.ts';
import type { MemberWork } from './memberWork.ts';
import type { HotPartition, ScalingAdvice } from './pace.ts';
import type { PartitionHistory } from './partitionHistory.ts';
import { countRoundLoad } from './partitionLoads.ts';

interface KeySample {
  readonly at: number;
  /** The share of the most frequent key in the waiting messages. */
  readonly share: number;
  /** The number of distinct keys. Undefined if the sample is too small, or a message has no key. */
  readonly keyCount?: number | undefined;
  /** True if the sample is large enough, and no message has a key. */
  readonly isKeyless?: boolean;
}

type Imbalance = HotPartition & { readonly type: 'hotPartition' | 'idlePartitions' };

/** The backlog of all members. */
export interface GroupLoad {
  readonly partitions: readonly MeasuredPartition[];
  /** The sum of `countLoad` in all partitions. */
  readonly total: number;
  /** The number of partitions that have a load, by topic. */
  readonly loadedCounts: ReadonlyMap<string, number>;
}

/** Clearly above a half, which one of two equal keys also reaches. */
const minHotKeyShare = 0.6;
/** If one partition has this share of the backlog, more consumers do not help. */
const minHotPartitionShare = 0.8;
/** A partition with less than this share of another one's load has received almost none of the backlog. */
const maxIdleShare = 0.1;
/** Fewer than the reads of a sample, so that long runs of one key do not look like few keys. */
const maxFewKeys = 3;
const sampleIntervalMs = 30_000;
const readsPerSample = 5;
const messagesPerRead = 20;
const maxKeyBytes = 1_024;

export class ScalingAdvisor {
  readonly #samples = new WeakMap<PartitionHistory, KeySample>();

  /** Compares loads instead of lags, because the last partition of a member has all of its lag. */
  advise(work: MemberWork, { partitions, total, loadedCounts }: GroupLoad): ScalingAdvice {
    const largest = work.partitions.reduce((a, b) => (work.countLoad(b) > work.countLoad(a) ? b : a));
    const { source, group, history } = largest.view;
    const { topic, partition } = history;
    // The load includes finished messages, so the lag must confirm it.
    const share = countWaiting(largest) > work.lag / 2 ? work.countLoad(largest) / total : 0;
    if (share >= minHotKeyShare && share * this.#getSample(largest).share >= minHotKeyShare)
      return { type: 'hotKey', topic, partition };
    const partitionCount = source.countPartitions(topic) || countAssigned(largest);
    const owned = work.partitions.filter(({ view }) => view.history.topic === topic);
    const loaded = owned.filter((item) => work.countLoad(item) > 0);
    const loadedCount = loadedCounts.get(topic) ?? partitionCount;
    // More partitions can separate the keys that share one, unless the topic already has spare partitions.
    const hasFewKeys = this.#hasFewKeys(loaded, loadedCount < partitionCount ? maxFewKeys : 1);
    const imbalance = this.#findImbalance(partitions, topic);
    const hot = imbalance?.type === 'hotPartition' ? imbalance : undefined;
    if (hasFewKeys && loaded.length === 1) return { type: 'fewKeys', hot };
    if ((countKnownPartitions(group, topic) ?? partitionCount) < partitionCount)
      return { type: 'awaitMetadata' };
    if (owned.length === 1) {
      // Added partitions have the highest numbers.
      const isLastEmpty = source.getRange({ topic, partition: partitionCount - 1 })?.end === 0;
      return isLastEmpty ? { type: 'emptyPartitions', hot } : (imbalance ?? { type: 'addPartitions' });
    }
    if (share >= minHotPartitionShare) {
      const isOnlyInMember = !hasMostLagOfTopic(largest, partitions);
      return { type: 'hotPartition', ...this.#toHotPartition(largest), isOnlyInMember };
    }
    // An assignor ignores the load, so one consumer per loaded partition does not always separate them.
    const consumers = group.members.filter(({ assignment }) =>
      assignment.some((item) => item.topic === topic),
    );
    const isLimitedByKeys = hasFewKeys && consumers.length < loadedCount;
    return { type: 'addConsumers', partitionCount: isLimitedByKeys ? loadedCount : partitionCount };
  }

  /** Returns undefined if all partitions of the topic are busy. Every member gets the same result. */
  #findImbalance(partitions: readonly MeasuredPartition[], topic: string): Imbalance | undefined {
    const inTopic = partitions.filter(
      ({ view, measurement }) => view.history.topic === topic && measurement.range,
    );
    const [busiest] = inTopic.filter(countWaiting).toSorted((a, b) => countWaiting(b) - countWaiting(a));
    if (busiest === undefined) return undefined;
    const minLoad = maxIdleShare * countRoundLoad(busiest);
    const small = inTopic.filter((partition) => countRoundLoad(partition) < minLoad);
    // The loads include finished messages, so the lags must confirm the advice.
    if (small.length > 0 && small.length === inTopic.length - 1 && hasMostLagOfTopic(busiest, inTopic))
      return { type: 'hotPartition', ...this.#toHotPartition(busiest) };
    if (!small.some((partition) => countWaiting(partition) < maxIdleShare * countWaiting(busiest)))
      return undefined;
    return { type: 'idlePartitions', ...this.#toHotPartition(busiest) };
  }

  #toHotPartition(measured: MeasuredPartition): HotPartition {
    const { topic, partition } = measured.view.history;
    return { topic, partition, isKeyless: this.#getSample(measured).isKeyless === true };
  }

  #hasFewKeys(partitions: readonly MeasuredPartition[], maxPerPartition: number): boolean {
    const waiting = partitions.filter(({ measurement }) => measurement.waiting?.count);
    if (waiting.length === 0) return false;
    return waiting.every((item) => (this.#getSample(item).keyCount ?? Infinity) <= maxPerPartition);
  }

  #getSample(partition: MeasuredPartition): KeySample {
    const { source, history } = partition.view;
    const cached = this.#samples.get(history);
    if (cached !== undefined && source.now - cached.at < sampleIntervalMs) return cached;
    const sample = sampleKeys(partition);
    this.#samples.set(history, sample);
    return sample;
  }
}

function countWaiting({ measurement }: MeasuredPartition): number {
  return measurement.waiting?.count ?? 0;
}

function hasMostLagOfTopic(candidate: MeasuredPartition, partitions: readonly MeasuredPartition[]): boolean {
  const inTopic = partitions.filter(({ view }) => view.history.topic === candidate.view.history.topic);
  const lag = inTopic.reduce((sum, partition) => sum + countWaiting(partition), 0);
  return countWaiting(candidate) > lag / 2;
}

/** A polled cluster may not have read the topic yet. */
function countAssigned({ view: { group, history } }: MeasuredPartition): number {
  const assigned = group.members.flatMap(({ assignment }) => assignment);
  return assigned.filter(({ topic }) => topic === history.topic).length;
}

/** Reads at evenly spaced offsets of the backlog. The share is 0 if the messages are not available. */
function sampleKeys({ view: { source, history }, measurement }: MeasuredPartition): KeySample {
  const { from, range } = measurement;
  if (from === undefined || range === undefined) return { at: source.now, share: 0 };
  const stride = Math.max(messagesPerRead, Math.ceil((range.lastStable - from) / readsPerSample));
  const counts = new Map<string, number>();
  let total = 0;
  let keylessCount = 0;
  for (let offset = from; offset < range.lastStable; offset += stride) {
    for (const { key } of source.readMessages?.(history, offset, messagesPerRead) ?? []) {
      total++;
      if (key === null) keylessCount++;
      if (key === null || key.length > maxKeyBytes) continue;
      const name = key.join();
      counts.set(name, (counts.get(name) ?? 0) + 1);
    }
  }
  const keyedCount = [...counts.values()].reduce((sum, count) => sum + count, 0);
  return {
    at: source.now,
    share: counts.size === 0 ? 0 : Math.max(...counts.values()) / total,
    keyCount: total >= messagesPerRead && keyedCount === total ? counts.size : undefined,
    isKeyless: total >= messagesPerRead && keylessCount === total,
  };
}
