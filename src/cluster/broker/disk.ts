/**
 * The state of a node that survives a crash: its logs, its quorum vote and its checkpoints. The state is held
 * in memory, and is also written to files if there is a `Storage`. A restarted node gets either the same
 * `Disk` or one that was recovered from the files. With a `NodeReader`, old batches are only in the files.
 */
import type { Compression } from '../../formats/protocol/compression.ts';
import type { Overflow } from './limit/overflow.ts';
import { hasSummaryFile } from './log/fileSegment.ts';
import { Log } from './log/log.ts';
import { defaultLogConfig, type LogConfig } from './log/logConfig.ts';
import { LogHost } from './log/logHost.ts';
import type { LogMemory } from './log/logMemory.ts';
import type { LogOptions } from './log/logOptions.ts';
import type { LogSegment } from './log/segment.ts';
import { partitionKey } from './partitionKey.ts';
import type { ElectionState } from './quorum/quorumState.ts';
import type { Snapshot } from './quorum/snapshot.ts';
import { SnapshotStore } from './quorum/snapshotStore.ts';
import type { LogRecoveryResult } from './storage/logRecovery.ts';
import {
  directoryName,
  NodeDirectory,
  type PartitionName,
  type RecoveredEntries,
} from './storage/nodeDirectory.ts';
import { type EpochRange, OwnRangeJournal } from './storage/ownRangeJournal.ts';
import type { PartitionDirectory } from './storage/partitionDirectory.ts';
import { type NodeReader, PartitionSource } from './storage/partitionSource.ts';
import type { Storage } from './storage/storage.ts';

interface StoredLog extends PartitionName {
  readonly log: Log;
  readonly files: PartitionDirectory | undefined;
  highWatermark: number;
  /** Undefined until Eddy itself publishes to this partition. */
  ownRanges?: OwnRangeJournal;
}

export interface DiskOptions {
  /** Decompresses batches when a topic's configuration requires it. */
  readonly compression?: Compression | undefined;
  /** Tracks the memory used by the logs of all nodes in this process. */
  readonly memory?: LogMemory;
  /** Returns a number in [0, 1), for `segment.jitter.ms`. */
  readonly random?: () => number;
  /** Takes the batches that exceed the memory limit, if there are no `files`. */
  readonly overflow?: Overflow | undefined;
  /** If omitted, the disk is temporary. */
  readonly files?: DiskFiles;
}

/** The location of a disk's files, and the state recovered from them. */
interface DiskFiles {
  /**
   * The path of the node's directory. Undefined if the disk has stopped using the files and now exists only
   * in memory.
   */
  readonly path: string | undefined;
  readonly storage: Storage;
  /** The voters of the metadata quorum. They are stored together with this node's vote. */
  readonly voters: readonly number[];
  readonly reader?: NodeReader | undefined;
  readonly recovered?: RecoveredDisk;
}

interface RecoveredDisk extends RecoveredEntries {
  readonly metadataLog: LogRecoveryResult;
  readonly metadataSnapshots: readonly Snapshot[];
  readonly quorumState: ElectionState | undefined;
  readonly cleanShutdownEpoch: number | undefined;
}

export interface RecoveredPartition extends PartitionName {
  readonly log: LogRecoveryResult;
  readonly highWatermark: number;
  readonly ownRangesFile: Buffer | undefined;
}

export class Disk {
  /** The log of `__cluster_metadata`, partition 0. */
  readonly metadataLog: Log;
  /** The snapshots of the metadata log. */
  readonly metadataSnapshots: SnapshotStore;
  readonly #path: string | undefined;
  readonly #reader: NodeReader | undefined;
  readonly #overflow: Overflow | undefined;
  readonly #logHost: LogHost;
  readonly #directory: NodeDirectory | undefined;
  readonly #metadataFiles: PartitionDirectory | undefined;
  readonly #logs = new Map<string, StoredLog>();
  #quorumState: ElectionState | undefined;
  #cleanShutdownEpoch: number | undefined;

  constructor(options: DiskOptions) {
    const { files } = options;
    const recovered = files?.recovered;
    this.#path = files?.path;
    this.#reader = files?.reader;
    this.#overflow = options.overflow;
    this.#logHost = new LogHost(options);
    if (files?.path !== undefined)
      this.#directory = new NodeDirectory(files.storage, files.voters, recovered);
    this.#metadataFiles = this.#directory?.metadataLog(recovered?.metadataLog.emptySegment);
    const configs = { ...defaultLogConfig, retentionMs: -1 };
    this.metadataLog = this.#openLog(configs, this.#metadataFiles, recovered?.metadataLog);
    this.metadataSnapshots = new SnapshotStore(recovered?.metadataSnapshots, this.#directory);
    this.#quorumState = recovered?.quorumState;
    this.#cleanShutdownEpoch = recovered?.cleanShutdownEpoch;
  }

  /** Adds a log that was recovered from files. */
  restoreLog({ topic, topicId, partition, log, highWatermark, ownRangesFile }: RecoveredPartition): void {
    const name = { topic, topicId, partition };
    const stored = this.#addLog(
      name,
      this.#directory?.openPartition(name, log.emptySegment),
      log,
      highWatermark,
    );
    if (ownRangesFile !== undefined) stored.ownRanges = new OwnRangeJournal(ownRangesFile);
  }

  /** The path of the log directory, or undefined for an in-memory disk. */
  get path(): string | undefined {
    return this.#path;
  }

  /** True while the batches that are waiting to be written exceed the cache. */
  get hasBacklog(): boolean {
    return (this.#reader?.cache ?? this.#overflow)?.hasBacklog === true;
  }

  get quorumState(): ElectionState | undefined {
    return this.#quorumState;
  }

  saveQuorumState(state: ElectionState): void {
    this.#quorumState = state;
    this.#directory?.saveQuorumState(state);
  }

  /**
   * The broker epoch at the last clean shutdown, or undefined after a crash. Kafka stores it in
   * `.kafka_cleanshutdown`.
   */
  get cleanShutdownEpoch(): number | undefined {
    return this.#cleanShutdownEpoch;
  }

  saveCleanShutdown(brokerEpoch: number | undefined): void {
    if (brokerEpoch === this.#cleanShutdownEpoch) return;
    this.#cleanShutdownEpoch = brokerEpoch;
    this.#directory?.saveCleanShutdown(brokerEpoch);
  }

  /** Opens the log of a partition, and creates it if it does not exist. */
  openLog(
    topic: { readonly id: string; readonly name: string },
    partition: number,
    configs: LogConfig,
  ): Readonly<StoredLog> {
    const name = { topic: topic.name, topicId: topic.id, partition };
    const existing = this.#logs.get(toLogKey(name));
    existing?.log.updateConfigs(configs);
    return existing ?? this.#addLog(name, this.#directory?.createPartition(name), undefined, 0, configs);
  }

  /** Returns the log of a partition if this disk has it, even while the node is down. */
  log(topicId: string, partition: number): Log | undefined {
    return this.#logs.get(toLogKey({ topicId, partition }))?.log;
  }

  /** Records that Eddy itself has published these messages. */
  addOwnRange(topicId: string, partition: number, range: EpochRange): void {
    const stored = this.#logs.get(toLogKey({ topicId, partition }));
    if (stored === undefined) return;
    stored.ownRanges ??= new OwnRangeJournal();
    stored.ownRanges.add(range, stored.files);
  }

  listOwnRanges(topicId: string, partition: number): readonly EpochRange[] {
    return this.#logs.get(toLogKey({ topicId, partition }))?.ownRanges?.ranges ?? [];
  }

  deleteLog(topicId: string, partition: number): void {
    const key = toLogKey({ topicId, partition });
    const stored = this.#logs.get(key);
    if (stored === undefined) return;
    this.#unload(stored);
    this.#directory?.removePartition(stored);
  }

  /** Removes the checkpoint entries of these topics together, so that `deleteLog` rewrites no file. */
  prepareDeletion(topicIds: ReadonlySet<string>): void {
    if (topicIds.size === 0) return;
    const logs = [...this.#logs.values()].filter(({ topicId }) => topicIds.has(topicId));
    this.removeCheckpointEntries(logs.map(directoryName));
  }

  removeCheckpointEntries(directories: readonly string[]): void {
    this.#directory?.removeCheckpointEntries(directories);
  }

  /**
   * Unloads the logs of partitions that are not assigned to this node. Their directories are renamed instead
   * of deleted, because a topic can be missing from the metadata even though it was never deleted.
   * @returns the renamed directories
   */
  moveStrayLogs(isAssigned: (name: PartitionName) => boolean): readonly string[] {
    const directories: string[] = [];
    const strays = [...this.#logs.values()].filter((stored) => !isAssigned(stored));
    this.removeCheckpointEntries(strays.map(directoryName));
    for (const stored of strays) {
      this.#unload(stored);
      if (this.#directory !== undefined) directories.push(this.#directory.moveToStray(stored));
    }
    return directories;
  }

  /**
   * Stores a high watermark for the next start. `writeHighWatermarks` writes the stored values to the
   * checkpoint file.
   */
  saveHighWatermark(topicId: string, partition: number, highWatermark: number): void {
    const stored = this.#logs.get(toLogKey({ topicId, partition }));
    if (stored !== undefined) stored.highWatermark = highWatermark;
  }

  /** Writes Kafka's `replication-offset-checkpoint` file. */
  writeHighWatermarks(): void {
    if (this.#directory === undefined) return;
    const entries = Array.from(this.#logs.values(), ({ topic, partition, highWatermark }) => ({
      topic,
      partition,
      offset: highWatermark,
    }));
    this.#directory.saveHighWatermarks(entries);
  }

  /**
   * Writes the remaining files of a clean shutdown. The host can end the process at any time, so each kind of
   * file is written for all disks before a less important kind. Recovery detects lost records with the
   * checkpoints and indexes, whereas the summaries only shorten the next start.
   */
  static closeAll(disks: readonly Disk[]): void {
    for (const disk of disks) disk.writeHighWatermarks();
    const activeSegments = disks.flatMap((disk) => [...disk.#changedActiveSegments()]);
    for (const { files, segment } of activeSegments) files.writeIndexes(segment);
    for (const { files, segment } of activeSegments) files.writeSummary(segment);
  }

  /** Yields the logs of all partitions, except the metadata log. */
  *logs(): IterableIterator<Log> {
    for (const stored of this.#logs.values()) yield stored.log;
  }

  /** The stored logs with their partition names. */
  get partitions(): Iterable<Readonly<StoredLog>> {
    return this.#logs.values();
  }

  /**
   * The metadata log comes last. `StorageQueue` reorders no write across its files, so no summary can
   * overtake an index.
   */
  *#changedActiveSegments(): Generator<{ readonly files: PartitionDirectory; readonly segment: LogSegment }> {
    const metadata = { log: this.metadataLog, files: this.#metadataFiles };
    for (const { log, files } of [...this.#logs.values(), metadata]) {
      const segment = log.segments.at(-1);
      if (files !== undefined && segment !== undefined && !hasSummaryFile(segment)) yield { files, segment };
    }
  }

  #unload(stored: StoredLog): void {
    this.#logs.delete(toLogKey(stored));
    this.#reader?.logs.remove(directoryName(stored), stored);
    stored.log.delete();
  }

  #addLog(
    name: PartitionName,
    files: PartitionDirectory | undefined,
    recovered: LogRecoveryResult | undefined,
    highWatermark: number,
    configs = defaultLogConfig,
  ): StoredLog {
    const { topic, topicId, partition } = name;
    const source =
      this.#reader && new PartitionSource(this.#reader, directoryName(name), this.#logHost.compression);
    const log = this.#openLog(configs, files, recovered, { source, overflow: this.#overflow });
    // List the fields explicitly. An object created by spreading uses more memory, and there can be thousands
    // of logs.
    const stored = { topic, topicId, partition, log, files, highWatermark };
    this.#logs.set(toLogKey(name), stored);
    this.#reader?.logs.add(directoryName(name), stored);
    return stored;
  }

  #openLog(
    configs: LogConfig,
    files: PartitionDirectory | undefined,
    recovered: LogRecoveryResult | undefined,
    segmentFiles: Pick<LogOptions, 'source' | 'overflow'> = {},
  ): Log {
    return new Log({
      configs,
      host: this.#logHost,
      ...segmentFiles,
      ...(files === undefined ? {} : { files }),
      ...(recovered === undefined ? {} : { recovered, startOffset: recovered.logStartOffset }),
    });
  }
}

function toLogKey({ topicId, partition }: Pick<PartitionName, 'topicId' | 'partition'>): string {
  return partitionKey(topicId, partition);
}
