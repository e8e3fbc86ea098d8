/**
 * Measures the messages of a cluster on disk, whether or not they are in memory, and the free space. On an
 * almost full disk, it also measures how much each large topic has grown.
 */
import type { MeasuredTopic, StoredTopics } from './storedTopics.ts';

export interface DiskBudgetOptions {
  readonly limitBytes: number;
  /** True if the user has not chosen the limit. A store that starts above such a limit is not trimmed. */
  readonly isDefaultLimit?: boolean;
  /** Returns the free space of the volume, or undefined if it is unknown. */
  readFreeBytes(): number | undefined;
}

/** `freeSpace` means that an almost full disk also limits the large topics. */
export type DiskLimitCause = 'diskLimit' | 'freeSpace';

const mebibyte = 1024 * 1024;
const gibibyte = 1024 * mebibyte;
const warningFreeBytes = 5 * gibibyte;
/** Below this free space, large topics stop growing, unless the cluster is smaller than `guaranteedBytes`. */
export const minFreeDiskBytes = 2 * gibibyte;
const guaranteedBytes = gibibyte;
/** Below this free space, the disk is about to fill up, so large topics stop growing in any cluster. */
const criticalFreeBytes = 512 * mebibyte;
/** A fast producer could use up `criticalFreeBytes` between two measurements. */
const freeSpaceIntervalBytes = 8 * mebibyte;
/** A topic is large above this fraction of the free space, so each further topic gets less room. */
const largeTopicRatio = 1 / 8;
/** A measurement visits every log, so appends only adjust its result. */
const measureIntervalMs = 1_000;

export class DiskBudget {
  readonly #options: DiskBudgetOptions;
  readonly #topics: Pick<StoredTopics, 'measure' | 'nodeCount'>;
  readonly #now: () => number;
  #storedBytes = 0;
  #topicBytes = new Map<string, number>();
  /** The smallest size of each topic since it has been large on an almost full disk. */
  readonly #baselineBytes = new Map<string, number>();
  /** An unknown free space limits nothing. */
  #freeBytes = Number.POSITIVE_INFINITY;
  #bytesSinceFreeSpaceRead = 0;
  #isOversized: boolean | undefined;
  #nextMeasurementMs = Number.NEGATIVE_INFINITY;

  constructor(
    options: DiskBudgetOptions,
    topics: Pick<StoredTopics, 'measure' | 'nodeCount'>,
    now: () => number,
  ) {
    this.#options = options;
    this.#topics = topics;
    this.#now = now;
  }

  get storedBytes(): number {
    return this.#storedBytes;
  }

  get limitBytes(): number {
    return this.#options.limitBytes;
  }

  get cause(): DiskLimitCause {
    const minFreeBytes = this.#storedBytes < guaranteedBytes ? criticalFreeBytes : minFreeDiskBytes;
    return this.#freeBytes < minFreeBytes ? 'freeSpace' : 'diskLimit';
  }

  /** The free space, if it is low enough for a warning. */
  get lowFreeBytes(): number | undefined {
    return this.#freeBytes < warningFreeBytes ? this.#freeBytes : undefined;
  }

  /**
   * Returns true if the store has started above the default limit, until it has room for a write.
   * Call it only after the stored logs are open.
   * @param neededBytes the room that the write needs to delete nothing
   */
  isOversized(neededBytes: number): boolean {
    if (this.#isOversized === undefined) {
      this.measure();
      this.#isOversized = this.#options.isDefaultLimit === true && this.#storedBytes > this.limitBytes;
    }
    this.#isOversized &&= this.#storedBytes + neededBytes > this.limitBytes;
    return this.#isOversized;
  }

  /** Returns the growth of a large topic since the disk became almost full, and otherwise 0. */
  getGrowthBytes(topicId: string): number {
    const baselineBytes = this.#baselineBytes.get(topicId);
    return baselineBytes === undefined ? 0 : (this.#topicBytes.get(topicId) ?? 0) - baselineBytes;
  }

  /** Returns how much a topic can grow before the free space limits it. */
  getBytesUntilLimited(topicId: string): number {
    if (this.cause !== 'freeSpace') return this.estimateRoomBytes();
    return Math.max(0, this.#freeBytes * largeTopicRatio - (this.#topicBytes.get(topicId) ?? 0));
  }

  /** Returns the size of a new topic that the free space allows, if every node stores a replica. */
  estimateRoomBytes(): number {
    const { nodeCount } = this.#topics;
    const untilCriticalBytes = (this.#freeBytes - criticalFreeBytes) / nodeCount;
    const guaranteedRoomBytes = Math.min(guaranteedBytes - this.#storedBytes, untilCriticalBytes);
    const untilAlmostFullBytes = Math.max(
      guaranteedRoomBytes,
      (this.#freeBytes - minFreeDiskBytes) / nodeCount,
    );
    const untilLargeBytes = this.#freeBytes / (1 / largeTopicRatio + nodeCount);
    return Math.floor(Math.max(untilAlmostFullBytes, untilLargeBytes));
  }

  /** Counts an append or an eviction until the next measurement. */
  adjust(topicId: string, deltaBytes: number): void {
    this.#storedBytes += deltaBytes;
    this.#bytesSinceFreeSpaceRead += Math.max(0, deltaBytes);
    if (this.#bytesSinceFreeSpaceRead >= freeSpaceIntervalBytes) this.#readFreeSpace();
    this.#topicBytes.set(topicId, (this.#topicBytes.get(topicId) ?? 0) + deltaBytes);
    this.#updateBaseline(topicId);
  }

  measureIfDue(): void {
    if (this.#now() >= this.#nextMeasurementMs) this.measure();
  }

  measure(): readonly MeasuredTopic[] {
    this.#nextMeasurementMs = this.#now() + measureIntervalMs;
    this.#readFreeSpace();
    const topics = this.#topics.measure();
    this.#storedBytes = topics.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    this.#topicBytes = new Map(topics.map(({ id, sizeBytes }) => [id, sizeBytes]));
    for (const topicId of this.#baselineBytes.keys()) this.#updateBaseline(topicId);
    return topics;
  }

  #readFreeSpace(): void {
    this.#bytesSinceFreeSpaceRead = 0;
    this.#freeBytes = this.#options.readFreeBytes() ?? Number.POSITIVE_INFINITY;
  }

  #updateBaseline(topicId: string): void {
    const sizeBytes = this.#topicBytes.get(topicId) ?? 0;
    if (this.cause === 'freeSpace' && sizeBytes > this.#freeBytes * largeTopicRatio)
      this.#baselineBytes.set(topicId, Math.min(sizeBytes, this.#baselineBytes.get(topicId) ?? sizeBytes));
    else this.#baselineBytes.delete(topicId);
  }
}
