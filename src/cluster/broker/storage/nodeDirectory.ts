/**
 * Translates changes to a broker's disk into operations on its files, in Kafka's layout. It caches only the
 * checkpoint contents, because checkpoints are always rewritten completely.
 */
import type { LogSegment } from '../log/segment.ts';
import type { OffsetAndEpoch } from '../quorum/messages.ts';
import type { ElectionState } from '../quorum/quorumState.ts';
import type { Snapshot } from '../quorum/snapshot.ts';
import type { SnapshotFiles } from '../quorum/snapshotStore.ts';
import { encodeOffsetCheckpoint, type OffsetCheckpointEntry } from './checkpointFile.ts';
import {
  cleanShutdownName,
  type MetaProperties,
  metaPropertiesName,
  partitionMetadataName,
  quorumStateName,
  snapshotName,
  writeCleanShutdown,
  writeMetaProperties,
  writePartitionMetadata,
  writeQuorumState,
} from './nodeFiles.ts';
import { PartitionDirectory } from './partitionDirectory.ts';
import type { Storage } from './storage.ts';

export const metadataDirectory = '__cluster_metadata-0';
export const highWatermarkCheckpointName = 'replication-offset-checkpoint';
export const logStartCheckpointName = 'log-start-offset-checkpoint';
export const deletedSuffix = '-delete';

/** Kafka's reserved topic ID for the metadata log. */
const metadataTopicId = 'AAAAAAAAAAAAAAAAAAAAAQ';
/** The limit of common file systems. */
export const maxFileNameLength = 255;

/** Identifies the partition of a log. */
export interface PartitionName {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
}

/** The contents of a broker's directory at startup. */
export interface RecoveredEntries {
  readonly highWatermarks: readonly OffsetCheckpointEntry[];
  readonly logStarts: readonly OffsetCheckpointEntry[];
  /** The names of all entries in the directory. */
  readonly names: Iterable<string>;
}

export class NodeDirectory implements SnapshotFiles {
  readonly #storage: Storage;
  readonly #voters: readonly number[];
  /**
   * The entries of the log start offset checkpoint. It lists only logs that start inside a segment. For other
   * logs, the file name of the first segment gives the start offset.
   */
  readonly #logStarts = new Map<string, OffsetCheckpointEntry>();
  /** The directory names that existed at startup, and the names that `moveToStray` has created since. */
  readonly #usedNames: Set<string>;
  /** The entries of the high watermark checkpoint, except those with offset 0. */
  #highWatermarks: Map<string, OffsetCheckpointEntry>;
  #highWatermarkBytes: Buffer | undefined;

  constructor(storage: Storage, voters: readonly number[], recovered?: RecoveredEntries) {
    this.#storage = storage;
    this.#voters = voters;
    this.#usedNames = new Set(recovered?.names);
    this.#highWatermarks = mapNonZeroOffsets(recovered?.highWatermarks ?? []);
    for (const entry of recovered?.logStarts ?? []) this.#logStarts.set(directoryName(entry), entry);
  }

  metadataLog(emptySegment: number | undefined): PartitionDirectory {
    return this.#openDirectory({ topic: '__cluster_metadata', partition: 0 }, emptySegment);
  }

  createPartition(name: PartitionName): PartitionDirectory {
    const path = `${directoryName(name)}/${partitionMetadataName}`;
    this.#storage.replace(path, writePartitionMetadata(name.topicId));
    return this.#openDirectory(name, undefined);
  }

  /** @param emptySegment the base offset of the directory's empty last segment, if any */
  openPartition(name: PartitionName, emptySegment: number | undefined): PartitionDirectory {
    return this.#openDirectory(name, emptySegment);
  }

  /**
   * Renames the directory before removing it, so that a partly deleted directory is never loaded as a log.
   */
  removePartition(name: PartitionName): void {
    const directory = directoryName(name);
    const pendingDelete = deletedName(directory, name.topicId);
    this.removeCheckpointEntries([directory]);
    this.#storage.rename(directory, pendingDelete);
    this.#storage.remove(pendingDelete);
  }

  /**
   * Must precede the removal of the directories. The checkpoints have no topic IDs, so after a crash, a new
   * topic with the same name would inherit the offsets. Each call can rewrite both checkpoints, so remove
   * the entries of many directories together.
   */
  removeCheckpointEntries(directories: readonly string[]): void {
    if (directories.filter((directory) => this.#highWatermarks.delete(directory)).length > 0)
      this.#writeHighWatermarks([...this.#highWatermarks.values()]);
    if (directories.filter((directory) => this.#logStarts.delete(directory)).length > 0)
      this.#writeLogStarts();
  }

  /**
   * Renames the directory of a partition that is not assigned to this broker. The new name ends in `-stray`,
   * as in Kafka. Returns the new name.
   */
  moveToStray(name: Pick<PartitionName, 'topic' | 'partition'>): string {
    const directory = directoryName(name);
    const strayName = unusedStrayName(directory, this.#usedNames);
    this.#usedNames.add(strayName);
    this.removeCheckpointEntries([directory]);
    this.#storage.rename(directory, strayName);
    return strayName;
  }

  saveQuorumState(state: ElectionState): void {
    const path = `${metadataDirectory}/${quorumStateName}`;
    this.#storage.replace(path, writeQuorumState(state, this.#voters));
  }

  /**
   * Writes or removes the clean shutdown marker. The marker is written only after all logs are flushed to
   * disk. Its removal is flushed to disk before any log changes.
   * @param brokerEpoch the epoch to write, or undefined to remove the marker at startup
   */
  saveCleanShutdown(brokerEpoch: number | undefined): void {
    if (brokerEpoch === undefined) {
      this.#storage.remove(cleanShutdownName);
      this.#storage.sync('names');
    } else {
      this.#storage.sync();
      this.#storage.replace(cleanShutdownName, writeCleanShutdown(brokerEpoch));
    }
  }

  snapshotAdded({ offset, epoch, bytes }: Snapshot): void {
    this.#storage.replace(`${metadataDirectory}/${snapshotName({ offset, epoch })}`, bytes);
  }

  snapshotRemoved(id: OffsetAndEpoch): void {
    this.#storage.remove(`${metadataDirectory}/${snapshotName(id)}`);
  }

  saveHighWatermarks(entries: readonly OffsetCheckpointEntry[]): void {
    this.#highWatermarks = mapNonZeroOffsets(entries);
    this.#writeHighWatermarks(entries);
  }

  #writeHighWatermarks(entries: readonly OffsetCheckpointEntry[]): void {
    const bytes = encodeOffsetCheckpoint(entries);
    if (this.#highWatermarkBytes?.equals(bytes) === true) return;
    this.#highWatermarkBytes = bytes;
    this.#storage.replace(highWatermarkCheckpointName, bytes);
  }

  #openDirectory(
    name: Pick<PartitionName, 'topic' | 'partition'>,
    emptySegment: number | undefined,
  ): PartitionDirectory {
    const directory = directoryName(name);
    return new PartitionDirectory(this.#storage, directory, emptySegment, (offset, segments) => {
      const { topic, partition } = name;
      const previous = this.#logStarts.get(directory)?.offset;
      if (startsInsideSegment(offset, segments)) this.#logStarts.set(directory, { topic, partition, offset });
      else this.#logStarts.delete(directory);
      if (this.#logStarts.get(directory)?.offset !== previous) this.#writeLogStarts();
    });
  }

  /** Writes the checkpoint once for many logs. Each single change would encode all entries again. */
  saveLogStarts(entries: readonly OffsetCheckpointEntry[]): void {
    for (const entry of entries) this.#logStarts.set(directoryName(entry), entry);
    if (entries.length > 0) this.#writeLogStarts();
  }

  #writeLogStarts(): void {
    this.#storage.replace(logStartCheckpointName, encodeOffsetCheckpoint([...this.#logStarts.values()]));
  }
}

function mapNonZeroOffsets(entries: readonly OffsetCheckpointEntry[]): Map<string, OffsetCheckpointEntry> {
  return new Map(entries.filter(({ offset }) => offset > 0).map((entry) => [directoryName(entry), entry]));
}

/** Only the start of such a log needs a checkpoint. Otherwise the first segment's name has the offset. */
export function startsInsideSegment(logStartOffset: number, segments: readonly LogSegment[]): boolean {
  return segments[0] !== undefined && segments[0].baseOffset < logStartOffset;
}

/** Writes the files that a new directory needs before a broker can start in it. */
export function formatDirectory(storage: Storage, properties: MetaProperties): void {
  storage.replace(metaPropertiesName, writeMetaProperties(properties));
  const path = `${metadataDirectory}/${partitionMetadataName}`;
  storage.replace(path, writePartitionMetadata(metadataTopicId));
}

export function directoryName({ topic, partition }: Pick<PartitionName, 'topic' | 'partition'>): string {
  return `${topic}-${partition}`;
}

/** Returns Kafka's name for a deleted directory: `topic-0.<unique id>-delete`. */
function deletedName(directory: string, topicId: string): string {
  return withSuffix(directory, `.${Buffer.from(topicId, 'base64url').toString('hex')}${deletedSuffix}`);
}

/**
 * Matches the name of a stray directory, such as `orders-0.1-stray`. Captures the original name and the
 * number.
 */
export const strayPattern = /^(.+-\d+)\.(\d+)-stray$/;

/** Returns Kafka's name for a directory that belongs to no topic, with the first unused number. */
export function unusedStrayName(directory: string, taken: ReadonlySet<string>): string {
  const toName = (number: number): string => withSuffix(directory, `.${number}-stray`);
  let number = 1;
  while (taken.has(toName(number))) number += 1;
  return toName(number);
}

/** Appends the suffix, shortening the name if the result would be too long. */
function withSuffix(directory: string, suffix: string): string {
  return directory.slice(0, maxFileNameLength - suffix.length) + suffix;
}
