/**
 * One node's files as they were found when it starts, by directory. What makes no sense is decided elsewhere.
 */
import type { DiskOptions } from '../disk.ts';
import { decodeOffsetCheckpoint, type OffsetCheckpointEntry } from './checkpointFile.ts';
import {
  directoryName,
  highWatermarkCheckpointName,
  logStartCheckpointName,
  metadataDirectory,
  strayPattern,
} from './nodeDirectory.ts';
import {
  cleanShutdownName,
  partitionMetadataName,
  readCleanShutdown,
  readPartitionMetadata,
} from './nodeFiles.ts';
import type { Storage, StoredFile, StoredFiles } from './storage.ts';

export interface NodeRecoveryOptions {
  readonly nodeId: number;
  readonly clusterId: string;
  /** For a directory that has never been used. */
  readonly directoryId: string;
  /** All voters, this node among them. */
  readonly voters: readonly number[];
  /** The node's directory as the system names it; undefined when its disk goes on in memory. */
  readonly path: string | undefined;
  /** Paths from the node's directory on. */
  readonly files: StoredFiles;
  /** Takes the repairs, and then what the node does. */
  readonly storage: Storage;
  /** What every disk of the process is made with. */
  readonly options: Omit<DiskOptions, 'files'>;
  /** Directories that were put aside are taken in again, and their topics made where nobody knows them. */
  readonly restoresStrays?: boolean;
  /**
   * Something was repaired: one line.
   * @param loss what a person has to hear even without asking: messages are gone, or a directory was put
   * aside
   */
  report(message: string, loss?: 'gone' | 'aside'): void;
}

/** What the name of a partition's directory says. */
export interface StoredPartition {
  readonly directory: string;
  readonly topic: string;
  readonly partition: number;
}

/** What a node's files say of one log, whether that is there or not. */
export interface KnownEnd {
  /** Up to where there were messages. */
  readonly written: number;
  /** Up to where they were deleted. */
  readonly deleted: number;
}

export class StoredNode {
  readonly recovery: NodeRecoveryOptions;
  readonly directories: ReadonlyMap<string, StoredFiles>;
  /**
   * By directory, up to where each partition was committed when that was last written down: at the end, after
   * a clean stop.
   */
  readonly highWatermarks: ReadonlyMap<string, OffsetCheckpointEntry>;
  /** The log start checkpoint, by directory. */
  readonly logStarts: ReadonlyMap<string, OffsetCheckpointEntry>;
  /** The broker epoch of a start that ended in a clean stop. */
  readonly cleanShutdownEpoch: number | undefined;
  /** By directory, up to where there were messages, where the last ones were found to be damaged. */
  readonly lostEnds = new Map<string, number>();

  constructor(recovery: NodeRecoveryOptions) {
    const { files } = recovery;
    this.recovery = recovery;
    this.directories = recovery.restoresStrays
      ? restoreStrays(groupByDirectory(files), recovery)
      : groupByDirectory(files);
    this.highWatermarks = offsetsByDirectory(files.get(highWatermarkCheckpointName));
    this.logStarts = offsetsByDirectory(files.get(logStartCheckpointName));
    this.cleanShutdownEpoch = readCleanShutdown(files.get(cleanShutdownName)?.bytes);
  }

  /** The files of a directory, by their names in it; none when there is no such directory. */
  directory(name: string): StoredFiles {
    return this.directories.get(name) ?? new Map();
  }

  /** What the directory of a partition says; undefined when it does not say. */
  readTopicId(directory: string): string | undefined {
    return readPartitionMetadata(this.directory(directory).get(partitionMetadataName)?.bytes);
  }

  /**
   * Up to where a partition was committed when that was last written down; 0 where nothing is known of it.
   */
  checkpointedHighWatermark(directory: string): number {
    const { files } = this.recovery;
    const checkpointMs = files.get(highWatermarkCheckpointName)?.modified ?? 0;
    const createdMs = this.directory(directory).get(partitionMetadataName)?.modified ?? 0;
    // An older checkpoint speaks of a deleted topic that had the same name.
    return checkpointMs < createdMs ? 0 : (this.highWatermarks.get(directory)?.offset ?? 0);
  }

  knownEnd(directory: string): KnownEnd {
    return {
      written: Math.max(this.checkpointedHighWatermark(directory), this.lostEnds.get(directory) ?? 0),
      deleted: this.logStarts.get(directory)?.offset ?? 0,
    };
  }

  /** The directories of partitions but for the metadata log's. */
  *partitions(): Generator<StoredPartition> {
    for (const directory of this.directories.keys()) {
      const [, topic, index] = /^(.+)-(\d+)$/.exec(directory) ?? [];
      if (topic !== undefined && directory !== metadataDirectory)
        yield { directory, topic, partition: Number(index) };
    }
  }
}

function offsetsByDirectory(file: StoredFile | undefined): ReadonlyMap<string, OffsetCheckpointEntry> {
  return new Map(decodeOffsetCheckpoint(file?.bytes)?.map((entry) => [directoryName(entry), entry]));
}

/**
 * Each under the name that it had, unless something else is there now. Of several, the one that was put aside
 * last.
 */
function restoreStrays(
  stored: ReadonlyMap<string, StoredFiles>,
  { storage, report }: NodeRecoveryOptions,
): ReadonlyMap<string, StoredFiles> {
  const directories = new Map(stored);
  const strays = [...stored.keys()].flatMap((stray) => {
    const [, name, number] = strayPattern.exec(stray) ?? [];
    return name === undefined ? [] : [{ stray, name, number: Number(number) }];
  });
  for (const { stray, name } of strays.sort((a, b) => b.number - a.number)) {
    if (directories.has(name)) {
      report(`${stray} stays aside: there is another ${name} now`);
      continue;
    }
    storage.rename(stray, name);
    directories.set(name, stored.get(stray) ?? new Map());
    directories.delete(stray);
  }
  return directories;
}

/** Those that lie in the node's directory itself are not among them. */
function groupByDirectory(files: StoredFiles): ReadonlyMap<string, StoredFiles> {
  const directories = new Map<string, Map<string, StoredFile>>();
  for (const [path, file] of files) {
    const [directory = '', name] = path.split('/');
    if (name === undefined) continue;
    const directoryFiles = directories.get(directory) ?? new Map<string, StoredFile>();
    directories.set(directory, directoryFiles.set(name, file));
  }
  return directories;
}
