/** Stops the growth of large topics on an almost full disk. Such a topic evicts its own segments. */
import type { ArrivalOrder } from './arrivalOrder.ts';
import type { DiskBudget } from './diskBudget.ts';
import { listEvictionCandidates, searchPauseMs } from './evictionOrder.ts';
import type { Evictor } from './evictor.ts';
import { findLaggingGroup, type GroupPositions, type LaggingGroup } from './groupPositions.ts';
import { describeFullDisk, describeOpenTransaction } from './limitReasons.ts';
import { hasUnlimitedRetention } from './log/logConfig.ts';
import type { Partition } from './replica/partition.ts';
import type { MeasuredTopic } from './storedTopics.ts';

interface GrowthLimitOptions {
  readonly diskBudget: DiskBudget;
  readonly evictor: Evictor;
  readonly arrivals: ArrivalOrder;
  findPositions(topics: readonly MeasuredTopic[], now: number): GroupPositions;
}

interface GrowthRejection {
  readonly reason: string;
  /** Returns false after a change of the topic's configs has outdated the reason. */
  isCurrent(): boolean;
}

const mebibyte = 1024 * 1024;
/** A large topic can grow by two segments, so occasional writes delete nothing. */
const maxGrowthBytes = 32 * mebibyte;
/** The same limit for a topic that can be trimmed as soon as its followers catch up. */
const maxUnreplicatedGrowthBytes = 256 * mebibyte;

export class GrowthLimit {
  readonly #options: GrowthLimitOptions;
  readonly #diskBudget: DiskBudget;
  /** The group that has stopped the last trimming of a topic, by topic ID. */
  readonly #groups = new Map<string, LaggingGroup | undefined>();
  /** The reasons of the rejected writes, by topic ID. */
  readonly #rejections = new Map<string, GrowthRejection>();
  #nextSearchMs = Number.NEGATIVE_INFINITY;

  constructor(options: GrowthLimitOptions) {
    this.#options = options;
    this.#diskBudget = options.diskBudget;
  }

  get hasRejections(): boolean {
    return this.#rejections.size > 0;
  }

  /** Returns how much a topic can grow until it must evict its own segments. */
  getRoomBytes(topicId: string): number {
    const untilLimitedBytes = this.#diskBudget.getBytesUntilLimited(topicId);
    return untilLimitedBytes + maxGrowthBytes - this.#diskBudget.getGrowthBytes(topicId);
  }

  /** Makes room for a client's write. Returns the reason for a rejection. */
  admit(leader: Partition, bytes: number, now: number): string | undefined {
    const { topic, log } = leader;
    this.#rejections.delete(topic.id);
    const isUnlimited = hasUnlimitedRetention(log.configs);
    const allowedBytes = isUnlimited ? maxGrowthBytes : this.#maxUntrimmedGrowthBytes;
    if (this.#diskBudget.getGrowthBytes(topic.id) <= allowedBytes) return undefined;
    if (!isUnlimited) {
      this.#options.evictor.overdueBytes += bytes;
      this.#evictGrowth(topic.id, now);
      if (this.#diskBudget.getGrowthBytes(topic.id) <= this.#getMaxPendingGrowthBytes(topic.id))
        return undefined;
    }
    const describe = (): string => describeFullDisk(topic.name, log.configs, this.#groups.get(topic.id));
    const reason = describe();
    const isCurrent = (): boolean => describe() === reason;
    this.#rejections.set(topic.id, { reason, isCurrent });
    return [reason, ...describeOpenTransaction([leader])].join(' ');
  }

  remove(topicId: string): void {
    this.#rejections.delete(topicId);
    this.#groups.delete(topicId);
  }

  *listRejectionReasons(): Generator<string> {
    for (const [topicId, { reason, isCurrent }] of this.#rejections) {
      if (this.#diskBudget.getGrowthBytes(topicId) > maxGrowthBytes && isCurrent()) yield reason;
    }
  }

  /** It shrinks with the free space, because many topics and their replicas can grow at the same time. */
  get #maxUntrimmedGrowthBytes(): number {
    return Math.min(maxGrowthBytes, (this.#diskBudget.lowFreeBytes ?? Number.POSITIVE_INFINITY) / 8);
  }

  /** A group can lag for long while every replica grows, so its topic gets only a part of the free space. */
  #getMaxPendingGrowthBytes(topicId: string): number {
    if (this.#groups.get(topicId) === undefined) return maxUnreplicatedGrowthBytes;
    return Math.max(maxGrowthBytes, (this.#diskBudget.lowFreeBytes ?? 0) / 8);
  }

  /** Evicts no more than the topic has grown, because another program may have filled the disk. */
  #evictGrowth(topicId: string, now: number): void {
    if (now < this.#nextSearchMs) return;
    const { evictor, arrivals, findPositions } = this.#options;
    const topics = this.#diskBudget.measure();
    const topic = topics.find(({ id }) => id === topicId);
    if (topic === undefined) return;
    const positions = findPositions(topics, now);
    this.#groups.set(topicId, findLaggingGroup(topic, positions));
    evictor.evictWhile(
      listEvictionCandidates(topic, arrivals, positions),
      ({ sizeBytes }, plannedBytes) => plannedBytes + sizeBytes <= this.#diskBudget.getGrowthBytes(topicId),
      'freeSpace',
    );
    if (this.#diskBudget.getGrowthBytes(topicId) > this.#maxUntrimmedGrowthBytes)
      this.#nextSearchMs = now + searchPauseMs;
  }
}
