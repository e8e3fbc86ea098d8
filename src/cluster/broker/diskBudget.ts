/**
 * Measures the messages of a cluster on disk, whether or not they are in memory, and determines their limit.
 * Each partition counts once, with the size of its largest replica.
 */
import type { Disk } from './disk.ts';
import { partitionKey } from './partitionKey.ts';

export interface DiskBudgetOptions {
  /** If undefined, the memory limit applies to the stored messages, and the free space is ignored. */
  readonly limitBytes: number | undefined;
  /** Returns the free space of the volume, or undefined if it is unknown. */
  readFreeBytes(): number | undefined;
}

/** `freeSpace` means that an almost full disk has lowered the disk limit. */
export type DiskLimitCause = 'diskLimit' | 'freeSpace';

const mebibyte = 1024 * 1024;
const gibibyte = 1024 * mebibyte;
export const minFreeDiskBytes = 5 * gibibyte;
/** A cluster can reach this size regardless of the free space. */
export const guaranteedBytes = gibibyte;
/** Eviction starts at most this far below a limit, and stops twice as far below it. */
export const maxReserveBytes = 64 * mebibyte;
/** A measurement visits every log, so appends only adjust its result. */
const measureIntervalMs = 1_000;

export class DiskBudget {
  readonly #options: DiskBudgetOptions;
  readonly #listDisks: () => readonly Disk[];
  readonly #now: () => number;
  #storedBytes = 0;
  #nextMeasurementMs = Number.NEGATIVE_INFINITY;
  /** It stays constant while the disk is almost full. Otherwise, each eviction would lower it further. */
  #frozenLimitBytes: number | undefined;

  constructor(options: DiskBudgetOptions, listDisks: () => readonly Disk[], now: () => number) {
    this.#options = options;
    this.#listDisks = listDisks;
    this.#now = now;
  }

  get storedBytes(): number {
    return this.#storedBytes;
  }

  /** Undefined if the memory limit applies. */
  get limitBytes(): number | undefined {
    return this.#frozenLimitBytes ?? this.#options.limitBytes;
  }

  get cause(): DiskLimitCause | undefined {
    if (this.limitBytes === undefined) return undefined;
    return this.limitBytes === this.#options.limitBytes ? 'diskLimit' : 'freeSpace';
  }

  /** Returns the size of the messages that the free space allows, if every node stores a replica. */
  estimateRoomBytes(): number {
    const spareBytes = Math.floor(this.#readSpareBytes() / this.#listDisks().length);
    return Math.max(spareBytes, guaranteedBytes - maxReserveBytes - this.#storedBytes);
  }

  /** Counts an append or an eviction until the next measurement. */
  adjust(deltaBytes: number): void {
    this.#storedBytes += deltaBytes;
  }

  measureIfDue(): void {
    if (this.#now() >= this.#nextMeasurementMs) this.measure();
  }

  measure(): void {
    this.#nextMeasurementMs = this.#now() + measureIntervalMs;
    this.#storedBytes = countStoredBytes(this.#listDisks());
    const { limitBytes } = this.#options;
    if (limitBytes === undefined || this.#readSpareBytes() >= 0) {
      this.#frozenLimitBytes = undefined;
      return;
    }
    // Eviction then returns to the present size, so a restart on an almost full disk deletes nothing.
    const presentLimitBytes = this.#storedBytes + 2 * maxReserveBytes;
    this.#frozenLimitBytes ??= Math.min(limitBytes, Math.max(guaranteedBytes, presentLimitBytes));
  }

  /** Returns the free space above the minimum. An unknown free space limits nothing. */
  #readSpareBytes(): number {
    if (this.#options.limitBytes === undefined) return Number.POSITIVE_INFINITY;
    return (this.#options.readFreeBytes() ?? Number.POSITIVE_INFINITY) - minFreeDiskBytes;
  }
}

function countStoredBytes(disks: readonly Disk[]): number {
  const sizes = new Map<string, number>();
  for (const disk of disks) {
    for (const { topicId, partition, log } of disk.partitions) {
      if (log.sizeBytes === 0) continue;
      const key = partitionKey(topicId, partition);
      sizes.set(key, Math.max(sizes.get(key) ?? 0, log.sizeBytes));
    }
  }
  return [...sizes.values()].reduce((sum, sizeBytes) => sum + sizeBytes, 0);
}
