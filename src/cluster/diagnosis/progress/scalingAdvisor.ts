/** Selects the change that would help a member that is behind. */
import type { MeasuredPartition } from './measurePartition.ts';
import type { MemberWork } from './memberWork.ts';
import type { ScalingAdvice } from './pace.ts';
import type { PartitionHistory } from './partitionHistory.ts';

interface KeySample {
  readonly history: PartitionHistory;
  readonly at: number;
  /** The share of the most frequent key in the waiting messages. */
  readonly share: number;
}

/** Clearly above a half, which one of two equal keys also reaches. */
const minHotKeyShare = 0.6;
const minHotPartitionShare = 0.8;
const sampleIntervalMs = 30_000;
const readsPerSample = 5;
const messagesPerRead = 20;
const maxKeyBytes = 1_024;

export class ScalingAdvisor {
  #sample: KeySample | undefined;

  /**
   * Compares loads instead of lags, because the partition that a member processes last has all of its lag.
   * @param groupLoad the sum of `countLoad` in all partitions of the group
   */
  advise(work: MemberWork, groupLoad: number): ScalingAdvice {
    const largest = work.partitions.reduce((a, b) => (work.countLoad(b) > work.countLoad(a) ? b : a));
    const { source, history } = largest.view;
    const { topic, partition } = history;
    const share = largest.measurement.waiting?.count ? work.countLoad(largest) / groupLoad : 0;
    if (share >= minHotKeyShare && share * this.#getKeyShare(largest) >= minHotKeyShare)
      return { type: 'hotKey', topic, partition };
    const ownedCount = work.partitions.filter(({ view }) => view.history.topic === topic).length;
    if (ownedCount === 1) return { type: 'addPartitions' };
    if (share >= minHotPartitionShare) return { type: 'hotPartition', topic, partition };
    return { type: 'addConsumers', partitionCount: source.countPartitions(topic) || countAssigned(largest) };
  }

  #getKeyShare(partition: MeasuredPartition): number {
    const { source, history } = partition.view;
    if (this.#sample?.history !== history || source.now - this.#sample.at >= sampleIntervalMs)
      this.#sample = { history, at: source.now, share: sampleKeyShare(partition) };
    return this.#sample.share;
  }
}

/** A polled cluster may not have read the topic yet. */
function countAssigned({ view: { group, history } }: MeasuredPartition): number {
  const assigned = group.members.flatMap(({ assignment }) => assignment);
  return assigned.filter(({ topic }) => topic === history.topic).length;
}

/** Reads at evenly spaced offsets of the backlog. Returns 0 if the messages are not available. */
function sampleKeyShare({ view: { source, history }, measurement }: MeasuredPartition): number {
  const { from, range } = measurement;
  if (from === undefined || range === undefined) return 0;
  const stride = Math.max(messagesPerRead, Math.ceil((range.lastStable - from) / readsPerSample));
  const counts = new Map<string, number>();
  let total = 0;
  for (let offset = from; offset < range.lastStable; offset += stride) {
    for (const { key } of source.readMessages?.(history, offset, messagesPerRead) ?? []) {
      total++;
      if (key === null || key.length > maxKeyBytes) continue;
      const name = key.join();
      counts.set(name, (counts.get(name) ?? 0) + 1);
    }
  }
  return counts.size === 0 ? 0 : Math.max(...counts.values()) / total;
}
