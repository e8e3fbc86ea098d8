/**
 * A broker's files as they were read at startup, grouped by directory. Other modules validate and repair
 * them.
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
import type { NodeReader } from './partitionSource.ts';
import type { ReportRepair, Storage, StoredFile, StoredFiles } from './storage.ts';

export interface NodeRecoveryOptions {
  readonly nodeId: number;
  readonly clusterId: string;
  /** The ID to assign if the directory is new. */
  readonly directoryId: string;
  /** All voters, including this node. */
  readonly voters: readonly number[];
  /** The absolute path of the broker's directory. Undefined for an in-memory disk. */
  readonly path: string | undefined;
  /** The paths are relative to the broker's directory. */
  readonly files: StoredFiles;
  /** Receives the repairs, and later the broker's writes. */
  readonly storage: Storage;
  /** The options that all disks in the process share. */
  readonly options: Omit<DiskOptions, 'files'>;
  /** If omitted, all batches stay in memory. */
  readonly reader?: NodeReader | undefined;
  /** If true, a segment with a current summary is not checked until it is read. Requires `reader`. */
  readonly trustsSummaries?: boolean;
  /** If true, the topics that have directories but no metadata are recreated. See `renameStrays`. */
  readonly restoresStrays?: boolean;
  readonly report: ReportRepair;
}

/** A partition, parsed from its directory name. */
export interface StoredPartition {
  readonly directory: string;
  readonly topic: string;
  readonly partition: number;
}

/**
 * The offsets of a log according to the broker's files. They can be known even if the log itself is missing.
 */
export interface RecordedOffsets {
  /** The offset up to which records were written. */
  readonly writtenUpTo: number;
  /** The offset up to which records were deleted. */
  readonly deletedUpTo: number;
}

export class StoredNode {
  readonly recovery: NodeRecoveryOptions;
  readonly directories: ReadonlyMap<string, StoredFiles>;
  /** The high watermark checkpoint, by directory. It is exact after a clean shutdown. */
  readonly highWatermarks: ReadonlyMap<string, OffsetCheckpointEntry>;
  /** The log start offset checkpoint, by directory. */
  readonly logStarts: ReadonlyMap<string, OffsetCheckpointEntry>;
  /** The broker epoch of the last run, if it shut down cleanly. */
  readonly cleanShutdownEpoch: number | undefined;
  /** The former end offsets of logs whose last records are damaged, by directory. */
  readonly formerEndOffsets = new Map<string, number>();

  constructor(recovery: NodeRecoveryOptions) {
    const { files } = recovery;
    this.recovery = recovery;
    this.directories = groupByDirectory(files);
    this.highWatermarks = offsetsByDirectory(files.get(highWatermarkCheckpointName));
    this.logStarts = offsetsByDirectory(files.get(logStartCheckpointName));
    this.cleanShutdownEpoch = readCleanShutdown(files.get(cleanShutdownName)?.bytes);
  }

  /** Returns the files in a directory by name, or an empty map if it does not exist. */
  directory(name: string): StoredFiles {
    return this.directories.get(name) ?? new Map();
  }

  /** Returns the topic ID from `partition.metadata`, or undefined if it is unreadable. */
  readTopicId(directory: string): string | undefined {
    return readPartitionMetadata(this.directory(directory).get(partitionMetadataName)?.bytes);
  }

  /** Returns the partition's checkpointed high watermark, or 0 if there is none. */
  checkpointedHighWatermark(directory: string): number {
    const { files } = this.recovery;
    const checkpointMs = files.get(highWatermarkCheckpointName)?.modified ?? 0;
    const createdMs = this.directory(directory).get(partitionMetadataName)?.modified ?? 0;
    // A checkpoint that is older than the partition refers to a deleted topic with the same name.
    return checkpointMs < createdMs ? 0 : (this.highWatermarks.get(directory)?.offset ?? 0);
  }

  getRecordedOffsets(directory: string): RecordedOffsets {
    return {
      writtenUpTo: Math.max(
        this.checkpointedHighWatermark(directory),
        this.formerEndOffsets.get(directory) ?? 0,
      ),
      deletedUpTo: this.logStarts.get(directory)?.offset ?? 0,
    };
  }

  /** Yields the partition directories, except that of the metadata log. */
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
 * Renames stray directories back to their original names, unless the name is taken. If several have the same
 * original name, only the latest one is restored. The caller lists the files again before the recovery.
 */
export function renameStrays({ files, storage, report }: NodeRecoveryOptions): void {
  const directories = new Set(groupByDirectory(files).keys());
  const strays = [...directories].flatMap((stray) => {
    const [, name, number] = strayPattern.exec(stray) ?? [];
    return name === undefined ? [] : [{ stray, name, number: Number(number) }];
  });
  for (const { stray, name } of strays.sort((a, b) => b.number - a.number)) {
    if (directories.has(name)) {
      report(`${stray} was not restored: ${name} already exists`);
      continue;
    }
    storage.rename(stray, name);
    directories.add(name);
  }
}

/** Groups the files by directory. Top-level files are omitted. */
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
