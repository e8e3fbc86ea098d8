/**
 * Limits the size of all logs in the process: their memory, or for a cluster on disk their stored messages.
 * Near the limit, segments are evicted, unless their retention is unlimited or a running group needs them. If
 * nothing can be evicted, produce requests are rejected. On an almost full disk, a large topic that grows
 * evicts its own segments.
 */
import { ArrivalOrder } from './arrivalOrder.ts';
import type { TopicImage } from './controller/metadataImage.ts';
import type { DiskBudget, DiskLimitCause } from './diskBudget.ts';
import {
  type EvictionCandidate,
  type EvictionOrder,
  earlyRollUsageRatio,
  findEvictionOrder,
  findLaggingGroup,
  type LaggingGroup,
  listEvictionCandidates,
  shouldRollEarly,
} from './evictionOrder.ts';
import { Evictor, type TrimmedTopic } from './evictor.ts';
import { findGroupPositions } from './groupPositions.ts';
import { GroupWait } from './groupWait.ts';
import {
  createFullRejection,
  describeFullCluster,
  describeFullDisk,
  describeOpenTransaction,
  fullTombstoneReserveReason,
  type Obstacles,
} from './limitReasons.ts';
import type { Log } from './log/log.ts';
import { hasUnlimitedRetention } from './log/logConfig.ts';
import type { LogMemory } from './log/logMemory.ts';
import type { AppendOrigin, AppendRejection } from './log/validateRecords.ts';
import type { Partition } from './replica/partition.ts';
import type { MeasuredTopic, StoredTopics } from './storedTopics.ts';
import { hasOnlyTombstones, TombstoneReserve } from './tombstoneReserve.ts';

export interface MemoryLimitOptions {
  /** Infinity means no limit. */
  readonly limitBytes: number;
  readonly memory: LogMemory;
  /** Replaces `memory` as the measure of a cluster on disk. */
  readonly diskBudget?: DiskBudget | undefined;
  readonly topics: StoredTopics;
}

/** The memory statistics that are shown to the user. */
export interface MemoryUsage {
  readonly limitBytes: number;
  /** The limited size: the retained memory, or the messages on disk. Replicas count once. */
  readonly heldBytes: number;
  /**
   * The total size of the records that were evicted because of the limit. Each record is counted once,
   * regardless of the number of replicas.
   */
  readonly droppedBytes: number;
  /** True while produce requests are rejected. */
  readonly refusing: boolean;
  /** Undefined if `limitBytes` is the memory limit. */
  readonly limitCause?: DiskLimitCause | undefined;
  /** The largest topic of the last eviction. */
  readonly trimmedTopic?: string | undefined;
  /** The existing topics that have lost records since the cluster started. */
  readonly trimmedTopics?: readonly TrimmedTopic[];
  /** The error messages that producers get while `refusing` is true. */
  readonly rejectionReasons?: readonly string[];
  /** The free disk space, if it is low enough for a warning. */
  readonly lowFreeBytes?: number | undefined;
}

interface GrowthRejection {
  readonly reason: string;
  /** Returns false after a change of the topic's configs has outdated the reason. */
  isCurrent(): boolean;
}

const mebibyte = 1024 * 1024;

/**
 * Eviction starts this fraction below the limit, and stops twice as far below it. The reserve is for records
 * that cannot be evicted because they are not replicated yet.
 */
const reserveRatio = 1 / 16;
const maxReserveBytes = 64 * mebibyte;
/** On an almost full disk, a large topic can grow by two segments, so occasional writes delete nothing. */
const maxGrowthBytes = 32 * mebibyte;
/** The same limit for a topic that can be trimmed as soon as its followers catch up. */
const maxUnreplicatedGrowthBytes = 256 * mebibyte;
/** The smallest topics keep this fraction of the limit together, because deleting it would not help. */
const protectedRatio = 1 / 1024;
/**
 * Coordinators may append until the memory usage reaches this multiple of the limit, so that groups keep
 * working when producers have filled the memory.
 */
const coordinatorLimitRatio = 5 / 4;
/**
 * The pause after a search for segments to evict has freed too little memory. The search is expensive when
 * there are many partitions.
 */
const searchPauseMs = 10;

export class MemoryLimit {
  readonly #options: MemoryLimitOptions;
  readonly #evictor: Evictor;
  readonly #arrivals = new ArrivalOrder();
  /** True if the last eviction could have freed more. A later write continues it, and none is rejected. */
  #isEvictionPaused = false;
  #obstacles: Obstacles = {};
  /** The group that has stopped the last trimming of a topic on an almost full disk, by topic ID. */
  readonly #growthGroups = new Map<string, LaggingGroup | undefined>();
  readonly #groupWait = new GroupWait({
    getExcessBytes: (bytes) => this.#getExcessBytes(bytes),
    findEvictionOrder: (now) => this.#findEvictionOrder(this.#measure(), now),
  });
  /** The reasons of the writes that an almost full disk has rejected, by topic ID. */
  readonly #growthRejections = new Map<string, GrowthRejection>();
  readonly #tombstoneReserve = new TombstoneReserve();
  #wasLastWriteRejected = false;
  /** The size of the last rejected write, until there is room for it. Smaller writes may fit earlier. */
  #rejectedBytes: number | undefined;
  #nextGrowthSearchMs = Number.NEGATIVE_INFINITY;
  #nextSearchMs = Number.NEGATIVE_INFINITY;

  constructor(options: MemoryLimitOptions) {
    this.#options = options;
    this.#evictor = new Evictor(options.topics, options.diskBudget);
  }

  get usage(): MemoryUsage {
    const { diskBudget } = this.#options;
    diskBudget?.measureIfDue();
    const rejectionReasons = [...this.#listRejectionReasons()];
    return {
      limitBytes: this.#limitBytes,
      heldBytes: this.#usedBytes,
      droppedBytes: this.#evictor.droppedBytes,
      refusing: rejectionReasons.length > 0,
      limitCause: diskBudget?.cause,
      trimmedTopic: this.#evictor.trimmedTopic,
      trimmedTopics: [...this.#evictor.trimmedTopicsById.values()],
      rejectionReasons,
      lowFreeBytes: diskBudget?.lowFreeBytes,
    };
  }

  /** The size that a broker need not free. The sum for all brokers is far below the reserve. */
  get negligibleBytes(): number {
    return this.#reserveBytes / 32;
  }

  /** Returns the size of the records that fit before eviction starts. */
  measureUsableBytes(): number {
    const { diskBudget } = this.#options;
    diskBudget?.measure();
    const roomBytes = this.#limitBytes - this.#reserveBytes - this.#usedBytes;
    return Math.max(0, Math.min(roomBytes, diskBudget?.estimateRoomBytes() ?? roomBytes));
  }

  /** Returns how much a topic can grow until it reaches a limit, or 0 while writes are rejected. */
  getRoomBytes(topicId: string): number {
    if (this.#rejectedBytes !== undefined && this.#needsEviction(0)) return 0;
    const untilLimitedBytes =
      this.#options.diskBudget?.getBytesUntilLimited(topicId) ?? Number.POSITIVE_INFINITY;
    const growthRoomBytes = untilLimitedBytes + maxGrowthBytes - this.#getGrowthBytes(topicId);
    return Math.max(0, Math.min(this.#limitBytes - this.#usedBytes, growthRoomBytes));
  }

  wakeCleaners(): void {
    this.#options.topics.wakeCleaners();
  }

  listReplicaLogs(topicId: string, index: number): readonly Log[] {
    return this.#options.topics.listReplicaLogs(topicId, index);
  }

  listStoppedLogs(topicId: string, index: number): readonly Log[] {
    return this.#options.topics.listStoppedLogs(topicId, index);
  }

  /** Returns true if a produce request of this size must wait until a running group has made room. */
  mustDelay(bytes: number, now: number): boolean {
    return this.#getTargetBytes(bytes) >= 0 && this.#groupWait.mustDelay(bytes, now);
  }

  /**
   * Makes room for the records that a leader is about to append.
   * @returns the rejection, or undefined if the append is allowed
   */
  admit(leader: Partition, records: Buffer, origin: AppendOrigin, now: number): AppendRejection | undefined {
    // The log rejects batches above max.message.bytes, so never free more memory than that.
    const bytes = Math.min(records.length, leader.log.configs.maxMessageBytes);
    const rejection = this.#admitWithinLimit(leader, bytes, origin, now);
    if (this.#rejectedBytes === undefined && this.#growthRejections.size === 0)
      this.#tombstoneReserve.refill();
    if (rejection === undefined || origin !== 'client' || !hasOnlyTombstones(records, leader.log))
      return rejection;
    if (!this.#tombstoneReserve.take(bytes, this.#usedBytes, this.#limitBytes))
      return createFullRejection(origin, fullTombstoneReserveReason);
    this.#options.diskBudget?.adjust(leader.topic.id, bytes);
    return undefined;
  }

  #admitWithinLimit(
    leader: Partition,
    bytes: number,
    origin: AppendOrigin,
    now: number,
  ): AppendRejection | undefined {
    const { diskBudget } = this.#options;
    diskBudget?.measureIfDue();
    if (diskBudget?.isOversized(this.#reserveBytes + bytes)) {
      if (origin !== 'client') return undefined;
      this.#obstacles = { isOversized: true };
      this.#recordClientWrite(bytes, true);
      return createFullRejection(origin, this.#describeFullCluster());
    }
    // This check is first, so that a write which it rejects evicts nothing from another topic.
    const reason = origin === 'client' ? this.#limitGrowth(leader, bytes, now) : undefined;
    if (reason !== undefined) return createFullRejection(origin, reason);
    if (this.#needsEviction(bytes)) this.#makeRoom(bytes, now);
    const maxBytes = origin === 'client' ? this.#limitBytes : this.#limitBytes * coordinatorLimitRatio;
    const isFull = this.#usedBytes + bytes > maxBytes && !this.#isEvictionPaused;
    if (origin === 'client') this.#recordClientWrite(bytes, isFull);
    if (isFull) return createFullRejection(origin, this.#describeFullCluster());
    this.#prepareAppend(leader, bytes);
    diskBudget?.adjust(leader.topic.id, bytes);
    return undefined;
  }

  /** Called by each broker that has removed its replicas of a deleted topic. */
  topicRemoved(topic: TopicImage): void {
    const { topics } = this.#options;
    topics.markDeleted(topic);
    this.#arrivals.removeTopic(topic.id);
    this.#evictor.trimmedTopicsById.delete(topic.id);
    this.#growthRejections.delete(topic.id);
    this.#growthGroups.delete(topic.id);
    if (this.#rejectedBytes !== undefined) topics.releaseStaleCopies([]);
  }

  get #limitBytes(): number {
    return this.#options.diskBudget?.limitBytes ?? this.#options.limitBytes;
  }

  get #place(): 'memory' | 'disk' {
    return this.#options.diskBudget === undefined ? 'memory' : 'disk';
  }

  get #usedBytes(): number {
    return this.#options.diskBudget?.storedBytes ?? this.#options.memory.heldBytes;
  }

  get #reserveBytes(): number {
    return Math.min(Math.floor(this.#limitBytes * reserveRatio), maxReserveBytes);
  }

  /** It shrinks with the free space, because many topics and their replicas can grow at the same time. */
  get #maxUntrimmedGrowthBytes(): number {
    const freeBytes = this.#options.diskBudget?.lowFreeBytes ?? Number.POSITIVE_INFINITY;
    return Math.min(maxGrowthBytes, freeBytes / 8);
  }

  #needsEviction(bytes: number): boolean {
    return this.#getExcessBytes(bytes) > 0;
  }

  #getExcessBytes(bytes: number): number {
    return this.#usedBytes + bytes - (this.#limitBytes - this.#reserveBytes);
  }

  /** Returns the size at which eviction stops. It is negative for a write that could never fit. */
  #getTargetBytes(bytes: number): number {
    return this.#limitBytes - 2 * this.#reserveBytes - bytes;
  }

  #exceedsLimit(bytes: number): boolean {
    return this.#usedBytes + bytes > this.#limitBytes;
  }

  #recordClientWrite(bytes: number, isRejected: boolean): void {
    this.#wasLastWriteRejected = isRejected;
    if (isRejected) this.#rejectedBytes = bytes;
    else if (this.#rejectedBytes !== undefined && !this.#isStillFull(this.#rejectedBytes))
      this.#rejectedBytes = undefined;
  }

  /** A batch that was too large for a cluster with room does not make it full. */
  #isStillFull(rejectedBytes: number): boolean {
    return this.#needsEviction(0) && this.#exceedsLimit(rejectedBytes);
  }

  #makeRoom(bytes: number, now: number): void {
    this.#evictor.overdueBytes += bytes;
    // A pause must not cause the first rejection.
    const isUrgent = this.#exceedsLimit(bytes) && !this.#wasLastWriteRejected && !this.#isEvictionPaused;
    if (now < this.#nextSearchMs && !isUrgent) return;
    this.#isEvictionPaused = false;
    // Retention or a deletion may have made room since the last measurement.
    const topics = this.#measure();
    this.#options.topics.releaseStaleCopies(topics);
    this.#obstacles = {};
    const targetBytes = this.#getTargetBytes(bytes);
    if (targetBytes < 0 || !this.#needsEviction(bytes)) return;
    const order = this.#findEvictionOrder(topics, now);
    this.#evictUntil(order, targetBytes, bytes);
    if (!this.#needsEviction(bytes)) return;
    this.#nextSearchMs = now + searchPauseMs;
    const [largestTopic] = topics.toSorted((left, right) => right.sizeBytes - left.sizeBytes);
    this.#obstacles = { largestTopic, laggingGroup: order.laggingGroup };
  }

  #measure(): readonly MeasuredTopic[] {
    return (this.#options.diskBudget ?? this.#options.topics).measure();
  }

  #findEvictionOrder(topics: readonly MeasuredTopic[], now: number): EvictionOrder {
    return findEvictionOrder(topics, {
      limitBytes: this.#limitBytes,
      arrivals: this.#arrivals,
      positions: findGroupPositions(this.#options.topics.runningBrokers, topics, now),
      awaitsGroups: !this.#groupWait.hasExpired(now),
    });
  }

  #evictUntil(order: EvictionOrder, targetBytes: number, appendedBytes: number): void {
    const { candidates, maxUnreplicatedBytes } = order;
    let { evictableBytes } = order;
    const isNeeded = ({ topicBytes }: EvictionCandidate, plannedBytes: number): boolean => {
      if (this.#usedBytes - plannedBytes <= targetBytes) return false;
      // While the reserve lasts, wait until the larger topic is replicated.
      return topicBytes >= maxUnreplicatedBytes || this.#exceedsLimit(appendedBytes - plannedBytes);
    };
    const unprotected: EvictionCandidate[] = [];
    for (const candidate of candidates) {
      if (evictableBytes <= this.#limitBytes * protectedRatio) break;
      unprotected.push(candidate);
      evictableBytes -= candidate.sizeBytes;
    }
    this.#isEvictionPaused = !this.#evictor.evictWhile(unprotected, isNeeded, `${this.#place}Limit`);
  }

  /** Keeps the oldest messages of a topic easy to find and to delete. */
  #prepareAppend(leader: Partition, bytes: number): void {
    const { topic, log } = leader;
    if (!log.configs.cleanupPolicy.includes('delete')) return;
    this.#arrivals.record(leader, bytes);
    // Most appends fit into the smallest segment, so they need no estimate.
    if (!shouldRollEarly(log, bytes, 0)) return;
    const roomBytes = this.#options.diskBudget?.estimateRoomBytes() ?? Number.POSITIVE_INFINITY;
    const maxBytes = Math.min(this.#limitBytes, this.#usedBytes + roomBytes);
    if (this.#usedBytes < maxBytes * earlyRollUsageRatio) return;
    const expectedBytes = this.#evictor.trimmedTopicsById.has(topic.id)
      ? 0
      : maxBytes / topic.partitions.length;
    if (shouldRollEarly(log, bytes, expectedBytes)) this.#options.topics.roll(leader);
  }

  #getGrowthBytes(topicId: string): number {
    return this.#options.diskBudget?.getGrowthBytes(topicId) ?? 0;
  }

  /** Stops the growth of a large topic on an almost full disk. Returns the reason for a rejection. */
  #limitGrowth(leader: Partition, bytes: number, now: number): string | undefined {
    const { topic, log } = leader;
    this.#growthRejections.delete(topic.id);
    const isUnlimited = hasUnlimitedRetention(log.configs);
    const allowedBytes = isUnlimited ? maxGrowthBytes : this.#maxUntrimmedGrowthBytes;
    if (this.#getGrowthBytes(topic.id) <= allowedBytes) return undefined;
    if (!isUnlimited) {
      this.#evictor.overdueBytes += bytes;
      this.#evictGrowth(topic.id, now);
      if (this.#getGrowthBytes(topic.id) <= this.#getMaxPendingGrowthBytes(topic.id)) return undefined;
    }
    const describe = (): string =>
      describeFullDisk(topic.name, log.configs, this.#growthGroups.get(topic.id));
    const reason = describe();
    const isCurrent = (): boolean => describe() === reason;
    this.#growthRejections.set(topic.id, { reason, isCurrent });
    return [reason, ...describeOpenTransaction([leader])].join(' ');
  }

  /** A group can lag for long while every replica grows, so its topic gets only a part of the free space. */
  #getMaxPendingGrowthBytes(topicId: string): number {
    if (this.#growthGroups.get(topicId) === undefined) return maxUnreplicatedGrowthBytes;
    return Math.max(maxGrowthBytes, (this.#options.diskBudget?.lowFreeBytes ?? 0) / 8);
  }

  /** Evicts no more than the topic has grown, because another program may have filled the disk. */
  #evictGrowth(topicId: string, now: number): void {
    if (now < this.#nextGrowthSearchMs) return;
    const topics = this.#measure();
    const topic = topics.find(({ id }) => id === topicId);
    if (topic === undefined) return;
    const positions = findGroupPositions(this.#options.topics.runningBrokers, topics, now);
    this.#growthGroups.set(topicId, findLaggingGroup(topic, positions));
    this.#evictor.evictWhile(
      listEvictionCandidates(topic, this.#arrivals, positions),
      ({ sizeBytes }, plannedBytes) => plannedBytes + sizeBytes <= this.#getGrowthBytes(topicId),
      'freeSpace',
    );
    if (this.#getGrowthBytes(topicId) > this.#maxUntrimmedGrowthBytes)
      this.#nextGrowthSearchMs = now + searchPauseMs;
  }

  *#listRejectionReasons(): Generator<string> {
    if (this.#rejectedBytes !== undefined && this.#needsEviction(0)) yield this.#describeFullCluster();
    for (const [topicId, { reason, isCurrent }] of this.#growthRejections) {
      if (this.#getGrowthBytes(topicId) > maxGrowthBytes && isCurrent()) yield reason;
    }
  }

  #describeFullCluster(): string {
    return describeFullCluster(this.#place, this.#limitBytes, this.#obstacles);
  }
}
