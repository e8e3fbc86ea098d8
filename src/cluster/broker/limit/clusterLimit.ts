/**
 * Rejects writes while the cluster is full, which means that neither its memory nor its files have room. A
 * stored cluster has room only in files. The limit never deletes a message that Kafka would keep.
 */
import {
  describeFullCluster,
  type FrontEnd,
  type FullCause,
  type FullCluster,
  type LimitUsage,
} from '../../../base/kafka/limitStatus.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { TopicImage } from '../controller/metadataImage.ts';
import type { LogMemory } from '../log/logMemory.ts';
import type { AppendOrigin, AppendRejection } from '../log/validateRecords.ts';
import type { Partition } from '../replica/partition.ts';
import { type DiskLimit, DiskUsage } from './diskUsage.ts';
import { findLargestTopic } from './findLargestTopic.ts';
import type { Overflow } from './overflow.ts';
import type { StoredPartition, StoredTopics } from './storedTopics.ts';
import { hasOnlyTombstones, TombstoneReserve } from './tombstoneReserve.ts';

export interface LimitOptions {
  /** The limit for the segments in memory, or Infinity. Undefined for a stored cluster, which has none. */
  readonly memoryLimitBytes: number | undefined;
  /** Undefined if the cluster uses no files. */
  readonly disk?: DiskLimit | undefined;
  /** Set for a temporary cluster that may use files. */
  readonly overflow?: Overflow | undefined;
  readonly startedBy?: FrontEnd | undefined;
}

export interface LimitHost {
  readonly memory: LogMemory;
  readonly topics: StoredTopics;
  readonly nodeCount: number;
  now(): number;
  /** Unlike `now`, it advances during a call. */
  readonly processingClockMs?: (() => number) | undefined;
}

const noFiles: DiskLimit = { limitBytes: 0, readFreeBytes: () => undefined };
const warningFreeBytes = 5 * 2 ** 30;
/** The time between two attempts to free room in a full cluster. */
const minReclaimIntervalMs = 100;
/** Each attempt visits every log, so a cluster with many partitions waits longer. */
const maxReclaimTimeRatio = 1 / 10;

export class ClusterLimit {
  readonly topics: StoredTopics;
  readonly #options: LimitOptions;
  readonly #host: LimitHost;
  readonly #disk: DiskUsage;
  readonly #tombstoneReserve: TombstoneReserve;
  #full: FullCluster | undefined;
  #nextReclaimMs = Number.NEGATIVE_INFINITY;

  constructor(options: LimitOptions, host: LimitHost) {
    this.topics = host.topics;
    this.#options = options;
    this.#host = host;
    this.#disk = new DiskUsage(options.disk ?? noFiles, host.nodeCount, () =>
      this.#listPartitionsWithFiles(),
    );
    this.#tombstoneReserve = new TombstoneReserve(this.capacityBytes);
  }

  /** The sum of the limits. */
  get capacityBytes(): number {
    return (this.#options.memoryLimitBytes ?? 0) + this.#disk.limitBytes;
  }

  get usage(): LimitUsage {
    const { memoryLimitBytes } = this.#options;
    this.#disk.measureIfDue(this.#host.now());
    const { limitBytes, messageBytes: heldBytes, fileBytes: diskBytes, freeBytes } = this.#disk;
    const files = { diskBytes, lowFreeBytes: freeBytes < warningFreeBytes ? freeBytes : undefined };
    if (memoryLimitBytes === undefined) return { limitBytes, heldBytes, ...files, full: this.#full };
    const usage = { limitBytes: memoryLimitBytes, heldBytes: this.#host.memory.heldBytes, full: this.#full };
    return diskBytes === 0 ? usage : { ...usage, ...files, overflow: { limitBytes, heldBytes } };
  }

  /** Returns the size of the records that fit until the cluster is full. */
  getRoomBytes(): number {
    const { overflow, memoryLimitBytes } = this.#options;
    this.#disk.measureIfDue(this.#host.now());
    const diskRoomBytes = overflow?.files.writeFailure === undefined ? Math.max(0, this.#disk.roomBytes) : 0;
    if (overflow !== undefined) overflow.hasDiskRoom = diskRoomBytes > 0;
    if (memoryLimitBytes === undefined) return diskRoomBytes;
    return diskRoomBytes + Math.max(0, memoryLimitBytes - this.#host.memory.heldBytes);
  }

  /**
   * Finds out whether the cluster is full, after it has applied the topics' own retention and compaction.
   * @returns true if it may have changed a log
   */
  update(): boolean {
    const needsRoom = this.getRoomBytes() === 0;
    if (needsRoom) this.#reclaim();
    else this.#full = undefined;
    return needsRoom;
  }

  /** Returns the rejection of the records that a leader is about to append, or undefined if they may be. */
  admit(leader: Partition, records: Buffer, origin: AppendOrigin): AppendRejection | undefined {
    // Coordinators are exempt, so that commits and transactions keep working. Their topics are compacted.
    const message = origin === 'client' ? this.#findRejectionReason(leader, records) : undefined;
    // KAFKA_STORAGE_ERROR would describe the problem better, but clients would retry until the delivery
    // timeout and then report only a timeout. With this error, they fail immediately and show its message.
    if (message !== undefined) return { error: errorCodes.POLICY_VIOLATION, message };
    if (leader.log.appendsToFile) this.#disk.add(records.length, leader.replicas.length);
    return undefined;
  }

  /** Measures the files immediately, instead of within a second. */
  measure(): void {
    this.#disk.measure(this.#host.now());
  }

  /** Called after a deletion of messages, so that the next write can use their room. */
  onMessagesRemoved(): void {
    this.#nextReclaimMs = Number.NEGATIVE_INFINITY;
  }

  /** Called by each broker that has removed its replicas of a deleted topic. */
  onTopicRemoved(topic: TopicImage): void {
    this.topics.markDeleted(topic);
    this.onMessagesRemoved();
  }

  #findRejectionReason(leader: Partition, records: Buffer): string | undefined {
    this.update();
    if (this.#full === undefined) {
      this.#tombstoneReserve.refill();
      return undefined;
    }
    if (this.#isAtOwnLimit() && this.#replaceOldMessages(leader)) return undefined;
    if (!hasOnlyTombstones(records, leader.log)) return describeFullCluster(this.#full, this.#full.startedBy);
    const { heldBytes, overflow } = this.usage;
    if (this.#tombstoneReserve.take(records.length, heldBytes + (overflow?.heldBytes ?? 0))) return undefined;
    return 'The cluster is full, and so is its reserve for tombstones. Retry after compaction has freed space, or delete topics.';
  }

  /** Returns false if the disk is the cause. Only Eddy's own limits may be exceeded. */
  #isAtOwnLimit(): boolean {
    return 'limitBytes' in this.#findCause();
  }

  /**
   * Returns true if the partition has reached its `retention.bytes`. It may then grow by up to one segment,
   * because retention deletes a segment only after newer messages have replaced it.
   */
  #replaceOldMessages({ topic, index, log, underMinIsr }: Partition): boolean {
    const { cleanupPolicy, retentionBytes } = log.configs;
    if (!cleanupPolicy.includes('delete') || retentionBytes < 0) return false;
    // Below min.insync.replicas, the high watermark does not advance, so retention cannot follow.
    if (log.sizeBytes < retentionBytes || underMinIsr) return false;
    if ((log.activeSegment?.sizeBytes ?? 0) > retentionBytes)
      for (const replicaLog of this.topics.listReplicaLogs(topic.id, index)) replicaLog.closeActiveSegment();
    return true;
  }

  #reclaim(): void {
    const now = this.#host.now();
    if (this.#full !== undefined && now < this.#nextReclaimMs) return;
    const { processingClockMs = () => 0 } = this.#host;
    const startMs = processingClockMs();
    const brokers = this.topics.runningBrokers;
    for (const { replicas } of brokers) replicas.enforceRetention();
    this.topics.releaseStaleCopies();
    this.#disk.measure(now);
    const busyMs = processingClockMs() - startMs;
    // This blocks the brokers, so it happens only when the cluster becomes full.
    if (this.#full === undefined && this.getRoomBytes() === 0) {
      for (const { replicas } of brokers) replicas.cleaner?.hurry();
      this.#disk.measure(now);
    }
    this.#nextReclaimMs = now + Math.max(minReclaimIntervalMs, busyMs / maxReclaimTimeRatio);
    this.#full = this.getRoomBytes() === 0 ? this.#describeFull() : undefined;
  }

  #describeFull(): FullCluster {
    const isTemporary = this.#options.memoryLimitBytes !== undefined;
    const { messageBytes, fileBytes } = this.#disk;
    return {
      cause: this.#findCause(),
      largestTopic: findLargestTopic(this.topics),
      isTemporary,
      startedBy: this.#options.startedBy,
      replicatedBytes: fileBytes > messageBytes ? fileBytes : undefined,
    };
  }

  #findCause(): FullCause {
    const { limitBytes, freeRoomBytes } = this.#disk;
    const writeFailure = this.#options.overflow?.files.writeFailure;
    if (writeFailure !== undefined) return writeFailure;
    if (limitBytes === 0) return { type: 'memoryLimit', limitBytes: this.capacityBytes };
    return freeRoomBytes > 0 ? { type: 'diskLimit', limitBytes } : { type: 'freeSpace' };
  }

  /** Saves a temporary cluster without files the visit of every log. */
  #listPartitionsWithFiles(): readonly StoredPartition[] {
    const { memoryLimitBytes, overflow } = this.#options;
    const hasFiles = memoryLimitBytes === undefined || (overflow?.files.fileCount ?? 0) > 0;
    return hasFiles ? this.topics.listPartitions() : [];
  }
}
