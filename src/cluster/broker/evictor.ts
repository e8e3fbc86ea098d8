/** Deletes the messages that a limit has selected, in steps of limited cost, and counts them. */
import type { TrimmedTopic } from '../../base/kafka/limitStatus.ts';
import type { DiskBudget } from './diskBudget.ts';
import type { EvictionCandidate } from './evictionOrder.ts';
import { SegmentCutter } from './log/segmentCutter.ts';
import type { Partition } from './replica/partition.ts';
import type { StoredTopics } from './storedTopics.ts';
import { TrimLosses } from './trimLosses.ts';

/** Eviction pauses after rewriting this much, because the copies stay in memory until they are written. */
const maxRewrittenBytes = 32 * 1024 * 1024;
/** It also pauses after cutting this many files, because clients wait for the flushes of each cut. */
const maxCutCount = 3;
/** Despite `maxCutCount`, eviction frees this multiple of the new records, or the disk could fill up. */
const catchUpRatio = 2;

export class Evictor {
  readonly #topics: StoredTopics;
  readonly #diskBudget: DiskBudget | undefined;
  /** The size of the writes that have needed room since the last eviction. */
  overdueBytes = 0;
  droppedBytes = 0;
  trimmedTopic: string | undefined;
  readonly trimmedTopicsById = new Map<string, TrimmedTopic>();

  constructor(topics: StoredTopics, diskBudget: DiskBudget | undefined) {
    this.#topics = topics;
    this.#diskBudget = diskBudget;
  }

  /**
   * On disk, it combines the slices of each partition, to avoid rewriting what it is about to delete.
   * In memory, the effect of a slice is only known afterwards, because it depends on shared buffers.
   * @returns false if it has stopped early, after `maxRewrittenBytes` or `maxCutCount`
   */
  evictWhile(
    candidates: readonly EvictionCandidate[],
    isNeeded: (candidate: EvictionCandidate, plannedBytes: number) => boolean,
    cause: TrimmedTopic['cause'],
  ): boolean {
    const isOnDisk = this.#diskBudget !== undefined;
    const cutter = new SegmentCutter();
    const plan = new Map<Partition, EvictionCandidate>();
    const minDroppedBytes = this.droppedBytes + this.overdueBytes * catchUpRatio;
    this.overdueBytes = 0;
    let plannedBytes = 0;
    let losses: TrimLosses | undefined;
    for (const [index, candidate] of candidates.entries()) {
      if (!isNeeded(candidate, plannedBytes)) break;
      if (index === 0) this.trimmedTopic = candidate.leader.topic.name;
      plan.set(candidate.leader, candidate);
      plannedBytes += candidate.sizeBytes;
      const next = candidates[index + 1];
      if (isOnDisk && next !== undefined && isNeeded(next, plannedBytes)) continue;
      for (const planned of plan.values()) {
        if (cutter.rewrittenBytes > maxRewrittenBytes) return false;
        if (isOnDisk && cutter.cutCount >= maxCutCount && this.droppedBytes >= minDroppedBytes) return false;
        losses ??= new TrimLosses(this.#topics.runningBrokers);
        this.#evict(planned, cause, cutter, losses);
      }
      plan.clear();
      plannedBytes = 0;
    }
    return true;
  }

  /** A new group with the ID of a deleted one has lost nothing. */
  removeLosses(groupId: string): void {
    for (const [id, topic] of this.trimmedTopicsById) {
      const losses = topic.losses?.filter((loss) => loss.groupId !== groupId) ?? [];
      this.trimmedTopicsById.set(id, { ...topic, losses });
    }
  }

  #evict(
    { leader, endOffset }: EvictionCandidate,
    cause: TrimmedTopic['cause'],
    cutter: SegmentCutter,
    trimLosses: TrimLosses,
  ): void {
    const { id, name } = leader.topic;
    const startOffset = leader.log.logStartOffset;
    const sizeBytes = this.#topics.trim(leader, endOffset, cutter);
    if (sizeBytes === 0) return;
    this.droppedBytes += sizeBytes;
    this.#diskBudget?.adjust(id, -sizeBytes);
    const previous = this.trimmedTopicsById.get(id);
    const droppedBytes = (previous?.droppedBytes ?? 0) + sizeBytes;
    const losses = trimLosses.add(previous?.losses ?? [], leader, startOffset);
    this.trimmedTopicsById.set(id, { name, droppedBytes, cause, losses });
  }
}
