/**
 * Limits the memory used by all logs in the process. Near the limit, the oldest segments of topics with the
 * `delete` cleanup policy are evicted. If nothing can be evicted, produce requests are rejected. A segment is
 * evicted on all nodes together, because its replicas use the same buffers. Evicting it on one node would
 * free no memory.
 */
import { errorCodes } from '../../formats/protocol/errors.ts';
import type { Disk } from './disk.ts';
import { isInternalTopic } from './internalTopics.ts';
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
  nodes(): Iterable<MemoryLimitNode>;
}

/** The memory statistics that are shown to the user. */
export interface MemoryUsage {
  readonly limitBytes: number;
  readonly heldBytes: number;
  /**
   * The total size of the records that were evicted because of the limit. Each record is counted once,
   * regardless of the number of replicas.
   */
  readonly droppedBytes: number;
  /** True while produce requests are rejected. */
  readonly refusing: boolean;
}

/** A segment that can be evicted, together with all earlier segments of its log. */
interface EvictionCandidate {
  readonly leader: Partition;
  readonly endOffset: number;
  /** The newest timestamp in this segment or any earlier one, in milliseconds since the epoch. */
  readonly newestTimestamp: number;
}

/**
 * Eviction starts at the threshold and stops at the target. Both are fractions of the limit. The memory above
 * the threshold is reserved for records that cannot be evicted because they are not replicated yet.
 */
const evictionThreshold = 15 / 16;
const evictionTarget = 14 / 16;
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
  #isRejecting = false;
  #nextSearchMs = Number.NEGATIVE_INFINITY;

  constructor(options: MemoryLimitOptions) {
    this.#options = options;
  }

  get usage(): MemoryUsage {
    const { limitBytes, memory } = this.#options;
    return {
      limitBytes,
      heldBytes: memory.heldBytes,
      droppedBytes: this.#droppedBytes,
      refusing: this.#isRejecting && memory.heldBytes > limitBytes * evictionThreshold,
    };
  }

  /**
   * Makes room for `bytes` that a leader is about to append. Takes constant time if there is enough room.
   * @returns the rejection, or undefined if the append is allowed
   */
  admit(bytes: number, origin: AppendOrigin, now: number): AppendRejection | undefined {
    const { limitBytes, memory } = this.#options;
    // Do not evict anything for a batch that could never fit.
    const mayFit = bytes <= limitBytes * evictionTarget;
    if (mayFit && memory.heldBytes + bytes > limitBytes * evictionThreshold && now >= this.#nextSearchMs) {
      this.#evictOldest(limitBytes * evictionTarget - bytes);
      if (memory.heldBytes + bytes > limitBytes * evictionThreshold) this.#nextSearchMs = now + searchPauseMs;
    }
    const maxBytes = origin === 'client' ? limitBytes : limitBytes * coordinatorLimitRatio;
    const isFull = memory.heldBytes + bytes > maxBytes;
    if (origin === 'client') this.#isRejecting = isFull;
    return isFull ? memoryFullRejection(origin, limitBytes) : undefined;
  }

  /**
   * Evicts the oldest segments across all topics until at most `targetBytes` are in use or no candidates
   * remain.
   */
  #evictOldest(targetBytes: number): void {
    const { memory } = this.#options;
    const candidates = [...this.#candidates()].sort(
      (left, right) => left.newestTimestamp - right.newestTimestamp,
    );
    for (const candidate of candidates) {
      if (memory.heldBytes <= targetBytes) return;
      this.#evict(candidate);
    }
  }

  *#candidates(): IterableIterator<EvictionCandidate> {
    for (const { broker } of this.#options.nodes()) {
      for (const leader of broker?.replicas.all() ?? []) {
        if (leader.role !== 'leader' || !isDeletable(leader)) continue;
        let newestTimestamp = Number.NEGATIVE_INFINITY;
        for (const segment of leader.log.segments) {
          if (segment.nextOffset > leader.highWatermark) break;
          newestTimestamp = Math.max(newestTimestamp, segment.largestTimestamp);
          yield { leader, endOffset: segment.nextOffset, newestTimestamp };
        }
      }
    }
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

function isDeletable({ topic, log }: Partition): boolean {
  return log.configs.cleanupPolicy.includes('delete') && !isInternalTopic(topic.name);
}

/**
 * Returns the error for an append that exceeds the memory limit.
 *
 * Producers get POLICY_VIOLATION, because clients fail immediately on this error and show its message.
 * KAFKA_STORAGE_ERROR would describe the problem better, but clients would retry until the delivery timeout
 * and then report only a timeout.
 *
 * Coordinators get KAFKA_STORAGE_ERROR and map it to NOT_COORDINATOR, so that group members retry later.
 */
function memoryFullRejection(origin: AppendOrigin, limitBytes: number): AppendRejection {
  const mebibytes = Math.floor(limitBytes / (1024 * 1024));
  return {
    error: origin === 'client' ? errorCodes.POLICY_VIOLATION : errorCodes.KAFKA_STORAGE_ERROR,
    message:
      `The cluster has reached its memory limit of ${mebibytes} MiB, and no records can be ` +
      'dropped. Delete topics or records, or restart the cluster with a higher limit.',
  };
}
