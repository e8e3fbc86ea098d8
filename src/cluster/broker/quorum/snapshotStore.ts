/**
 * Stores a node's metadata snapshots across restarts, like Kafka's `*.checkpoint` files. `metadataLog.ts`
 * decides when to add and delete them.
 */
import type { OffsetAndEpoch } from './messages.ts';
import type { Snapshot } from './snapshot.ts';

/** Receives every change, in order to persist it. */
export interface SnapshotFiles {
  snapshotAdded(snapshot: Snapshot): void;
  snapshotRemoved(id: OffsetAndEpoch): void;
}

export class SnapshotStore {
  /** Oldest first. */
  #snapshots: readonly Snapshot[];
  readonly #files: SnapshotFiles | undefined;

  /** @param snapshots the snapshots recovered from disk */
  constructor(snapshots: readonly Snapshot[] = [], files?: SnapshotFiles) {
    this.#snapshots = sortSnapshots(snapshots);
    this.#files = files;
  }

  /** Oldest first. */
  get all(): readonly Snapshot[] {
    return this.#snapshots;
  }

  get earliest(): Snapshot | undefined {
    return this.#snapshots[0];
  }

  get latest(): Snapshot | undefined {
    return this.#snapshots.at(-1);
  }

  /** The total size of all snapshots. */
  get sizeBytes(): number {
    return this.#snapshots.reduce((sum, { bytes }) => sum + bytes.length, 0);
  }

  find({ offset, epoch }: OffsetAndEpoch): Snapshot | undefined {
    return this.#snapshots.find((snapshot) => snapshot.offset === offset && snapshot.epoch === epoch);
  }

  /**
   * Adds a complete snapshot. Does nothing if a snapshot with this ID exists, because snapshots with the same
   * ID have the same contents.
   */
  add(snapshot: Snapshot): void {
    if (this.find(snapshot) !== undefined) return;
    this.#snapshots = sortSnapshots([...this.#snapshots, snapshot]);
    this.#files?.snapshotAdded(snapshot);
  }

  /** Removes the snapshots that end before `offset`. */
  removeBefore(offset: number): void {
    const removed = this.#snapshots.filter((snapshot) => snapshot.offset < offset);
    this.#snapshots = this.#snapshots.filter((snapshot) => snapshot.offset >= offset);
    for (const snapshot of removed) this.#files?.snapshotRemoved(snapshot);
  }
}

function sortSnapshots(snapshots: readonly Snapshot[]): readonly Snapshot[] {
  return [...snapshots].sort((a, b) => a.offset - b.offset || a.epoch - b.epoch);
}
