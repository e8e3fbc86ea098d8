/**
 * Limits the size of all logs in the process: their memory, or for a cluster on disk their stored messages.
 * Near the limit, segments are evicted, unless their retention is unlimited or a running group needs them. If
 * nothing can be evicted, produce requests are rejected.
 *
 * The messages that groups need are the backlog. It raises the limit by its size, up to a ceiling, so that it
 * does not take the room of other topics. `BacklogThrottle` keeps it below that ceiling.
 */
import { ArrivalOrder } from './arrivalOrder.ts';
import { BacklogThrottle, nearCeilingRatio } from './backlogThrottle.ts';
import type { FormerConsumer } from './clusterOptions.ts';
import type { TopicImage } from './controller/metadataImage.ts';
import type { DiskBudget } from './diskBudget.ts';
import {
  type EvictionCandidate,
  type EvictionOrder,
  earlyRollUsageRatio,
  findEvictionOrder,
  searchPauseMs,
  shouldRollEarly,
} from './evictionOrder.ts';
import { Evictor } from './evictor.ts';
import { findGroupPositions, type GroupPositions } from './groupPositions.ts';
import { GrowthLimit } from './growthLimit.ts';
import {
  createFullRejection,
  describeFullCluster,
  describeLargeBacklog,
  fullTombstoneReserveReason,
  type Obstacles,
} from './limitReasons.ts';
import type { Log } from './log/log.ts';
import { hasUnlimitedRetention } from './log/logConfig.ts';
import type { LogMemory } from './log/logMemory.ts';
import type { AppendOrigin, AppendRejection } from './log/validateRecords.ts';
import { type Backlogs, measureBacklogs, minShareRatio } from './measureBacklogs.ts';
import type { MemoryUsage } from './memoryUsage.ts';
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
  listFormerConsumers(): readonly FormerConsumer[];
  now(): number;
}

interface Write {
  readonly leader: Partition;
  readonly bytes: number;
}

const mebibyte = 1024 * 1024;

/**
 * Eviction starts this fraction below the limit, and stops twice as far below it. The reserve is for records
 * that cannot be evicted because they are not replicated yet.
 */
const reserveRatio = 1 / 16;
const maxReserveBytes = 64 * mebibyte;
/** A backlog raises the limit by at most this fraction. The result is the ceiling. */
const maxBacklogRoomRatio = 1 / 4;
/** Coordinators may exceed the limit by this fraction, so that groups keep working in a full cluster. */
const coordinatorReserveRatio = 1 / 4;
/** The time between two measurements of the backlogs while a write waits. */
const waitingIntervalMs = 100;
/** The time between two measurements for the report of slowed or rejected writes. */
const reportIntervalMs = 1_000;

export class MemoryLimit {
  readonly #options: MemoryLimitOptions;
  readonly #evictor: Evictor;
  readonly #arrivals = new ArrivalOrder();
  readonly #throttle = new BacklogThrottle((backlog) =>
    describeLargeBacklog(this.#place, this.#limitBytes, backlog),
  );
  readonly #growthLimit: GrowthLimit | undefined;
  readonly #tombstoneReserve = new TombstoneReserve();
  /** True if the last eviction could have freed more. A later write continues it, and none is rejected. */
  #isEvictionPaused = false;
  #obstacles: Obstacles = {};
  #backlogs: Backlogs = { totalBytes: 0, retainedBytes: new Map(), byTopic: [] };
  #measuredAtMs = Number.NEGATIVE_INFINITY;
  #bytesSinceMeasurement = 0;
  /** The topics that have needed room since the last eviction. */
  readonly #writtenTopicIds = new Set<string>();
  #wasLastWriteRejected = false;
  /** The last rejected write, until there is room for it. Smaller writes may fit earlier. */
  #rejected: Write | undefined;
  #nextSearchMs = Number.NEGATIVE_INFINITY;

  constructor(options: MemoryLimitOptions) {
    const { topics, diskBudget } = options;
    this.#options = options;
    this.#evictor = new Evictor(topics, diskBudget);
    this.#growthLimit =
      diskBudget &&
      new GrowthLimit({
        diskBudget,
        evictor: this.#evictor,
        arrivals: this.#arrivals,
        findPositions: (measured, now) => this.#findPositions(measured, now),
      });
  }

  get usage(): MemoryUsage {
    const { diskBudget } = this.#options;
    const now = this.#options.now();
    diskBudget?.measureIfDue();
    if (now >= this.#measuredAtMs + reportIntervalMs) this.#updateReport(now);
    const throttledTopics = this.#throttle.list(now);
    const rejectionReasons = [
      ...(this.#isFull ? [this.#describeFullCluster()] : []),
      ...throttledTopics.flatMap(({ rejectionReason }) => rejectionReason ?? []),
      ...(this.#growthLimit?.listRejectionReasons() ?? []),
    ];
    return {
      limitBytes: this.#limitBytes,
      heldBytes: this.#usedBytes,
      droppedBytes: this.#evictor.droppedBytes,
      refusing: rejectionReasons.length > 0,
      limitCause: diskBudget?.cause,
      trimmedTopic: this.#evictor.trimmedTopic,
      trimmedTopics: [...this.#evictor.trimmedTopicsById.values()],
      throttledTopics,
      rejectionReasons,
      lowFreeBytes: diskBudget?.lowFreeBytes,
    };
  }

  /** False if `getDelayMs` returns 0 for every topic. */
  get mayDelay(): boolean {
    return this.#throttle.isActive;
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
    if (this.#isFull) return 0;
    const growthRoomBytes = this.#growthLimit?.getRoomBytes(topicId) ?? Number.POSITIVE_INFINITY;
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

  /** Returns the time for which a write to the topic must wait for a commit of a running group. */
  getDelayMs(topicId: string, now: number): number {
    if (!this.#throttle.isLarge(topicId)) return 0;
    if (now >= this.#measuredAtMs + waitingIntervalMs) this.#measure(now);
    return this.#throttle.getDelayMs(topicId, now);
  }

  /**
   * Makes room for the records that a leader is about to append.
   * @returns the rejection, or undefined if the append is allowed
   */
  admit(leader: Partition, records: Buffer, origin: AppendOrigin, now: number): AppendRejection | undefined {
    // The log rejects batches above max.message.bytes, so never free more memory than that.
    const bytes = Math.min(records.length, leader.log.configs.maxMessageBytes);
    const rejection = this.#admitWithinLimit({ leader, bytes }, origin, now);
    if (this.#rejected === undefined && !this.#growthLimit?.hasRejections && !this.#throttle.isActive)
      this.#tombstoneReserve.refill();
    if (rejection === undefined || origin !== 'client' || !hasOnlyTombstones(records, leader.log))
      return rejection;
    if (!this.#tombstoneReserve.take(bytes, this.#usedBytes, this.#limitBytes))
      return createFullRejection(origin, fullTombstoneReserveReason);
    this.#options.diskBudget?.adjust(leader.topic.id, bytes);
    return undefined;
  }

  #admitWithinLimit(write: Write, origin: AppendOrigin, now: number): AppendRejection | undefined {
    const { leader, bytes } = write;
    const { diskBudget } = this.#options;
    diskBudget?.measureIfDue();
    if (diskBudget?.isOversized(this.#reserveBytes + bytes)) {
      if (origin !== 'client') return undefined;
      this.#obstacles = { isOversized: true };
      this.#recordClientWrite(write, true);
      return createFullRejection(origin, this.#describeFullCluster());
    }
    const reason = origin === 'client' ? this.#admitClient(write, now) : this.#admitCoordinator(write, now);
    if (reason !== undefined) return createFullRejection(origin, reason);
    this.#prepareAppend(leader, bytes);
    this.#throttle.recordWrite(leader.topic.id, bytes);
    this.#bytesSinceMeasurement += bytes;
    diskBudget?.adjust(leader.topic.id, bytes);
    return undefined;
  }

  /** Returns the reason for a rejection. */
  #admitClient(write: Write, now: number): string | undefined {
    const { leader, bytes } = write;
    const topicId = leader.topic.id;
    // No backlog exceeds its share while half of the limit is free.
    if (
      this.#usedBytes > this.#limitBytes / 2 &&
      this.#bytesSinceMeasurement > this.#limitBytes * minShareRatio
    )
      this.#measure(now);
    // These checks are first, so that a write which they reject evicts nothing from another topic.
    if (this.#throttle.isStuck(topicId, now)) return this.#throttle.reject(topicId);
    const growthReason = this.#growthLimit?.admit(leader, bytes, now);
    if (growthReason !== undefined) return growthReason;
    if (this.#needsEviction(bytes)) this.#makeRoom(write, now);
    const isFull = this.#exceedsLimit(write) && !this.#isEvictionPaused;
    if (isFull && this.#throttle.isLarge(topicId)) return this.#throttle.reject(topicId);
    this.#recordClientWrite(write, isFull);
    return isFull ? this.#describeFullCluster() : undefined;
  }

  /** Returns the reason for a rejection. */
  #admitCoordinator(write: Write, now: number): string | undefined {
    if (this.#needsEviction(write.bytes)) this.#makeRoom(write, now);
    const reserveBytes = this.#limitBytes * coordinatorReserveRatio;
    const isFull = this.#exceedsLimit(write, reserveBytes) && !this.#isEvictionPaused;
    return isFull ? this.#describeFullCluster() : undefined;
  }

  groupRemoved(groupId: string): void {
    this.#evictor.removeLosses(groupId);
  }

  /** Called by each broker that has removed its replicas of a deleted topic. */
  topicRemoved(topic: TopicImage): void {
    const { topics } = this.#options;
    topics.markDeleted(topic);
    this.#arrivals.removeTopic(topic.id);
    this.#evictor.trimmedTopicsById.delete(topic.id);
    this.#throttle.remove(topic.id);
    this.#growthLimit?.remove(topic.id);
    if (this.#rejected !== undefined) topics.releaseStaleCopies([]);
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

  /** The amount by which the backlog raises the limit. */
  get #maxBacklogRoomBytes(): number {
    return Math.min(this.#backlogs.totalBytes, this.#limitBytes * maxBacklogRoomRatio);
  }

  /** True while the limit rejects the writes to any topic. */
  get #isFull(): boolean {
    if (this.#rejected === undefined) return false;
    return this.#needsEviction(-this.#getBacklogRoomBytes(this.#rejected.leader));
  }

  #needsEviction(bytes: number): boolean {
    return this.#usedBytes + bytes > this.#limitBytes - this.#reserveBytes;
  }

  /** Returns by how much the backlog raises the limit for a write to this partition. */
  #getBacklogRoomBytes({ topic, log }: Partition): number {
    if (!hasUnlimitedRetention(log.configs)) return this.#maxBacklogRoomBytes;
    const { totalBytes, retainedBytes } = this.#backlogs;
    // These messages would remain, so they leave the last part below the ceiling to other topics.
    const maxRoomBytes = this.#limitBytes * maxBacklogRoomRatio - this.#reserveBytes / 4;
    return Math.min(totalBytes - (retainedBytes.get(topic.id) ?? 0), maxRoomBytes);
  }

  /** @param extraBytes room that the write has in addition to the limit */
  #exceedsLimit({ leader, bytes }: Write, extraBytes = 0): boolean {
    const excessBytes = this.#usedBytes + bytes - this.#limitBytes - extraBytes;
    return excessBytes > 0 && excessBytes > this.#getBacklogRoomBytes(leader);
  }

  #recordClientWrite(write: Write, isRejected: boolean): void {
    this.#wasLastWriteRejected = isRejected;
    if (isRejected) this.#rejected = write;
    // A batch that was too large for a cluster with room does not make it full.
    else if (this.#rejected !== undefined && !(this.#isFull && this.#exceedsLimit(this.#rejected)))
      this.#rejected = undefined;
  }

  #makeRoom(write: Write, now: number): void {
    const { leader, bytes } = write;
    this.#evictor.overdueBytes += bytes;
    this.#writtenTopicIds.add(leader.topic.id);
    // A pause must not cause the first rejection.
    const isUrgent = this.#exceedsLimit(write) && !this.#wasLastWriteRejected && !this.#isEvictionPaused;
    if (now < this.#nextSearchMs && !isUrgent) return;
    this.#isEvictionPaused = false;
    // Retention or a deletion may have made room since the last measurement.
    const { topics, positions } = this.#measure(now);
    this.#options.topics.releaseStaleCopies(topics);
    this.#obstacles = {};
    // The target is negative for a write that could never fit.
    const targetBytes = this.#limitBytes - 2 * this.#reserveBytes - bytes;
    if (targetBytes < 0 || !this.#needsEviction(bytes)) return;
    const order = this.#findEvictionOrder(topics, positions, write);
    this.#evictUntil(order, targetBytes, write);
    this.#writtenTopicIds.clear();
    if (!this.#needsEviction(bytes)) return;
    this.#nextSearchMs = now + searchPauseMs;
    const [largestTopic] = topics.toSorted((left, right) => right.sizeBytes - left.sizeBytes);
    const isBacklogDecisive = order.maxBacklogBytes > this.#limitBytes * maxBacklogRoomRatio;
    this.#obstacles = { largestTopic, laggingGroup: isBacklogDecisive ? order.laggingGroup : undefined };
  }

  /** Detects a remedy while no write arrives. It deletes nothing. */
  #updateReport(now: number): void {
    const rejected = this.#isFull && !this.#obstacles.isOversized ? this.#rejected : undefined;
    if (rejected === undefined && !this.#throttle.isActive) return;
    const { topics, positions } = this.#measure(now);
    if (rejected === undefined) return;
    const { evictableBytes } = this.#findEvictionOrder(topics, positions, rejected);
    if (evictableBytes > 0 && !this.#exceedsLimit(rejected, evictableBytes)) this.#rejected = undefined;
  }

  #findEvictionOrder(topics: readonly MeasuredTopic[], positions: GroupPositions, { leader, bytes }: Write) {
    return findEvictionOrder(topics, {
      limitBytes: this.#limitBytes,
      arrivals: this.#arrivals,
      positions,
      writtenTopicIds: this.#writtenTopicIds,
      cutsAtPositions: this.#usedBytes > this.#limitBytes * nearCeilingRatio - this.#reserveBytes,
      urgentTopicId: this.#needsEviction(bytes - this.#maxBacklogRoomBytes) ? leader.topic.id : undefined,
    });
  }

  /** Measures the topics and their backlogs. */
  #measure(now: number): { topics: readonly MeasuredTopic[]; positions: GroupPositions } {
    const topics = (this.#options.diskBudget ?? this.#options.topics).measure();
    const positions = this.#findPositions(topics, now);
    const usage = { limitBytes: this.#limitBytes, usedBytes: this.#usedBytes };
    this.#backlogs = measureBacklogs(topics, positions, usage);
    this.#measuredAtMs = now;
    this.#bytesSinceMeasurement = 0;
    this.#throttle.update(this.#backlogs.byTopic, usage, now);
    return { topics, positions };
  }

  #findPositions(topics: readonly MeasuredTopic[], now: number): GroupPositions {
    const formerConsumers = this.#options.listFormerConsumers();
    return findGroupPositions(this.#options.topics.runningBrokers, topics, formerConsumers, now);
  }

  #evictUntil(order: EvictionOrder, targetBytes: number, write: Write): void {
    const { candidates, maxBacklogBytes, maxUnreplicatedBytes } = order;
    const isNeeded = ({ leader, topicBytes }: EvictionCandidate, plannedBytes: number): boolean => {
      // A smaller topic without a write of its own loses only what the raised limit requires.
      const isBystander = topicBytes <= maxBacklogBytes && !this.#writtenTopicIds.has(leader.topic.id);
      if (this.#usedBytes - plannedBytes <= targetBytes + (isBystander ? this.#maxBacklogRoomBytes : 0))
        return false;
      // While the reserve lasts, wait until the larger topic is replicated.
      return topicBytes >= maxUnreplicatedBytes || this.#exceedsLimit(write, plannedBytes);
    };
    this.#isEvictionPaused = !this.#evictor.evictWhile(candidates, isNeeded, `${this.#place}Limit`);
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

  #describeFullCluster(): string {
    return describeFullCluster(this.#place, this.#limitBytes, this.#obstacles);
  }
}
