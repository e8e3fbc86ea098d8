/**
 * Converts a disk to files in Kafka's format. A broker can start from these files as if it had
 * shut down cleanly. Records are not copied in memory. Indexes are omitted, because recovery rebuilds them.
 */
import type { Disk } from '../disk.ts';
import type { Log } from '../log/log.ts';
import type { LogFiles } from '../log/logFiles.ts';
import {
  directoryName,
  formatDirectory,
  metadataDirectory,
  NodeDirectory,
  startsInsideSegment,
} from './nodeDirectory.ts';
import type { MetaProperties } from './nodeFiles.ts';
import { segmentName } from './segmentFiles.ts';
import type { Storage } from './storage.ts';

/** One log of a broker. */
export interface ExportedLog {
  /** The name of the log's directory. */
  readonly directory: string;
  readonly log: Log;
}

export interface ExportedDisk {
  /** All files except segments, by path. */
  readonly smallFiles: ReadonlyMap<string, Buffer>;
  readonly logs: readonly ExportedLog[];
}

/** @param cleanShutdownEpoch the broker epoch, if the broker is still running */
export function exportDisk(
  disk: Disk,
  properties: MetaProperties,
  voters: readonly number[],
  cleanShutdownEpoch = disk.cleanShutdownEpoch,
): ExportedDisk {
  const smallFiles = new Map<string, Buffer>();
  const storage = createCollectingStorage(smallFiles);
  formatDirectory(storage, properties);
  const directory = new NodeDirectory(storage, voters);
  if (disk.quorumState !== undefined) directory.saveQuorumState(disk.quorumState);
  for (const snapshot of disk.metadataSnapshots.all) directory.snapshotAdded(snapshot);
  writeCheckpoints(disk.metadataLog, directory.metadataLog(undefined));
  const logs = [{ directory: metadataDirectory, log: disk.metadataLog }];
  // Skip empty partitions, because there can be thousands of them. They are recreated on first use.
  const nonEmpty = [...disk.partitions].filter(({ log }) => log.logEndOffset > 0);
  directory.saveLogStarts(
    nonEmpty
      .filter(({ log }) => startsInsideSegment(log.logStartOffset, log.segments))
      .map(({ topic, partition, log }) => ({ topic, partition, offset: log.logStartOffset })),
  );
  for (const stored of nonEmpty) {
    const { log, ownRanges } = stored;
    const files = directory.createPartition(stored);
    writeCheckpoints(log, files);
    if (ownRanges !== undefined) files.replaceOwnRanges(ownRanges.encode());
    logs.push({ directory: directoryName(stored), log });
  }
  directory.saveHighWatermarks(
    nonEmpty.map(({ topic, partition, highWatermark }) => ({ topic, partition, offset: highWatermark })),
  );
  if (cleanShutdownEpoch !== undefined) directory.saveCleanShutdown(cleanShutdownEpoch);
  return { smallFiles, logs };
}

/** Returns the path of a segment's file. */
export function segmentPath({ directory }: ExportedLog, baseOffset: number): string {
  return `${directory}/${segmentName(baseOffset)}.log`;
}

function writeCheckpoints(log: Log, files: LogFiles): void {
  files.epochsChanged(log.epochs.entries);
  files.startMoved(log.logStartOffset, log.segments);
}

function createCollectingStorage(files: Map<string, Buffer>): Storage {
  const unsupported = (): never => {
    throw new Error('Exporting a disk can only create files');
  };
  return {
    replace: (path, bytes) => files.set(path, bytes),
    requireFlush: () => {},
    sync: () => {},
    append: unsupported,
    truncate: unsupported,
    remove: unsupported,
    rename: unsupported,
  };
}
