/**
 * Limits the size of all logs in the process: their memory, or for a cluster on disk their stored messages.
 * Near the limit, segments of topics with the `delete` cleanup policy are evicted. If nothing can be evicted,
 * produce requests are rejected. A segment is evicted on all nodes together, because its replicas use the
 * same buffers. Evicting it on one node would free no memory.
 */
import { errorCodes } from '../../formats/protocol/errors.ts';
import type { Disk } from './disk.ts';
import { type DiskBudget, type DiskLimitCause, maxReserveBytes, minFreeDiskBytes } from './diskBudget.ts';
import { type EvictionCandidate, findEvictionOrder } from './evictionOrder.ts';
import type { LogMemory } from './log/logMemory.ts';
import type { AppendOrigin, AppendRejection } from './log/validateRecords.ts';
import type { Partition } from './replica/partition.ts';
import type { ReplicaManager } from './replica/replicaManager.ts';

/** A node's disk, and its replicas if it is running. */
export interface MemoryLimitNode {
  readonly disk: Disk;
  readonly broker: { readonly nodeId: number; readonly replicas: ReplicaManager } | undefined;
}

export interface MemoryLimitOptions {
  /** Infinity means no limit. */
  readonly limitBytes: number;
  readonly memory: LogMemory;
  /** Replaces `memory` as the measure of a cluster on disk. */
  readonly diskBudget?: DiskBudget | undefined;
  nodes(): Iterable<MemoryLimitNode>;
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
}

/**
 * Eviction starts this fraction below the limit, and stops twice as far below it. The reserve is for records
 * that cannot be evicted because they are not replicated yet.
 */
const reserveRatio = 1 / 16;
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
  #droppedBytes = 0;
  #trimmedTopic: string | undefined;
  #isRejecting = false;
  #nextSearchMs = Number.NEGATIVE_INFINITY;

  constructor(options: MemoryLimitOptions) {
    this.#options = options;
  }

  get usage(): MemoryUsage {
    const { diskBudget } = this.#options;
    diskBudget?.measureIfDue();
    return {
      limitBytes: this.#limitBytes,
      heldBytes: this.#usedBytes,
      droppedBytes: this.#droppedBytes,
      refusing: this.#isRejecting && this.#needsEviction(0),
      limitCause: diskBudget?.cause,
      trimmedTopic: this.#trimmedTopic,
    };
  }

  /** Returns the size of the records that fit before eviction starts. */
  measureUsableBytes(): number {
    const { diskBudget } = this.#options;
    diskBudget?.measure();
    const roomBytes = this.#limitBytes - this.#reserveBytes - this.#usedBytes;
    return Math.max(0, Math.min(roomBytes, diskBudget?.estimateRoomBytes() ?? roomBytes));
  }

  /**
   * Makes room for `bytes` that a leader is about to append.
   * @returns the rejection, or undefined if the append is allowed
   */
  admit(bytes: number, origin: AppendOrigin, now: number): AppendRejection | undefined {
    const { diskBudget } = this.#options;
    diskBudget?.measureIfDue();
    if (this.#needsEviction(bytes)) this.#makeRoom(bytes, now);
    const maxBytes = origin === 'client' ? this.#limitBytes : this.#limitBytes * coordinatorLimitRatio;
    const isFull = this.#usedBytes + bytes > maxBytes;
    if (origin === 'client') this.#isRejecting = isFull;
    if (isFull) return createFullRejection(origin, this.usage);
    diskBudget?.adjust(bytes);
    return undefined;
  }

  get #limitBytes(): number {
    return this.#options.diskBudget?.limitBytes ?? this.#options.limitBytes;
  }

  get #usedBytes(): number {
    return this.#options.diskBudget?.storedBytes ?? this.#options.memory.heldBytes;
  }

  get #reserveBytes(): number {
    return Math.min(Math.floor(this.#limitBytes * reserveRatio), maxReserveBytes);
  }

  #needsEviction(bytes: number): boolean {
    return this.#usedBytes + bytes > this.#limitBytes - this.#reserveBytes;
  }

  #exceedsLimit(bytes: number): boolean {
    return this.#usedBytes + bytes > this.#limitBytes;
  }

  #makeRoom(bytes: number, now: number): void {
    // A pause must not cause the first rejection.
    const isUrgent = this.#exceedsLimit(bytes) && !this.#isRejecting;
    if (now < this.#nextSearchMs && !isUrgent) return;
    // Retention or a deletion may have made room since the last measurement.
    this.#options.diskBudget?.measure();
    const targetBytes = this.#limitBytes - 2 * this.#reserveBytes - bytes;
    // Do not evict anything for a batch that could never fit.
    if (targetBytes < 0 || !this.#needsEviction(bytes)) return;
    this.#evictUntil(targetBytes, bytes);
    if (this.#needsEviction(bytes)) this.#nextSearchMs = now + searchPauseMs;
  }

  #evictUntil(targetBytes: number, appendedBytes: number): void {
    const { candidates, maxUnreplicatedBytes } = findEvictionOrder(this.#replicas());
    let evictableBytes = candidates.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    for (const candidate of candidates) {
      if (this.#usedBytes <= targetBytes || evictableBytes <= this.#limitBytes * protectedRatio) return;
      // While the reserve lasts, wait until the larger topic is replicated.
      if (candidate.topicBytes < maxUnreplicatedBytes && !this.#exceedsLimit(appendedBytes)) return;
      if (candidate === candidates[0]) this.#trimmedTopic = candidate.leader.topic.name;
      this.#evict(candidate);
      evictableBytes -= candidate.sizeBytes;
    }
  }

  *#replicas(): IterableIterator<Partition> {
    for (const { broker } of this.#options.nodes()) yield* broker?.replicas.all() ?? [];
  }

  /**
   * Evicts a segment from the leader and then from the other replicas. This includes replicas on stopped
   * nodes, because their logs use the same buffers. After a restart, they would move to the leader's log
   * start offset anyway.
   */
  #evict({ leader, endOffset }: EvictionCandidate): void {
    const { topic, index, log } = leader;
    const sizeBefore = log.sizeBytes;
    leader.dropBefore(endOffset);
    this.#droppedBytes += sizeBefore - log.sizeBytes;
    this.#options.diskBudget?.adjust(log.sizeBytes - sizeBefore);
    for (const { disk, broker } of this.#options.nodes()) {
      const replica = broker?.replicas.find(topic.id, index);
      // An in-sync follower has the committed records, but may not have received the high watermark yet.
      const isInSync =
        replica?.leaderEpoch === leader.leaderEpoch && leader.isr.includes(broker?.nodeId ?? -1);
      if (isInSync && replica.role === 'follower') replica.appendFetched([], endOffset, -1);
      if (replica !== undefined) replica.dropBefore(endOffset);
      else {
        const storedLog = disk.log(topic.id, index);
        storedLog?.advanceLogStartOffset(Math.min(endOffset, storedLog.logEndOffset));
      }
    }
  }
}

/**
 * Returns the error for an append that exceeds the limit.
 *
 * Producers get POLICY_VIOLATION, because clients fail immediately on this error and show its message.
 * KAFKA_STORAGE_ERROR would describe the problem better, but clients would retry until the delivery timeout
 * and then report only a timeout.
 *
 * Coordinators get KAFKA_STORAGE_ERROR and map it to NOT_COORDINATOR, so that group members retry later.
 */
function createFullRejection(origin: AppendOrigin, usage: MemoryUsage): AppendRejection {
  const error = origin === 'client' ? errorCodes.POLICY_VIOLATION : errorCodes.KAFKA_STORAGE_ERROR;
  return { error, message: describeFullCluster(usage) };
}

function describeFullCluster({ limitBytes, limitCause }: MemoryUsage): string {
  if (limitCause === 'freeSpace')
    return (
      `The disk has less than ${minFreeDiskBytes / 2 ** 30} GiB free, and no records can be dropped. ` +
      'Free disk space, or delete topics or records.'
    );
  const name = limitCause === undefined ? 'memory' : 'disk';
  return (
    `The cluster has reached its ${name} limit of ${Math.floor(limitBytes / 2 ** 20)} MiB, and no records can be ` +
    'dropped. Delete topics or records, or restart the cluster with a higher limit.'
  );
}
