/** Connects the recovery of the brokers' disks, and their later reads, to the files of a data directory. */
import { join, resolve } from 'node:path';
import { codecs } from '../../../formats/compression/codecs.ts';
import type { Disk } from '../../broker/disk.ts';
import { LogMemory } from '../../broker/log/logMemory.ts';
import { SegmentCache } from '../../broker/log/segmentCache.ts';
import { randomUuid } from '../../broker/randomUuid.ts';
import { recoverDisksInSteps } from '../../broker/storage/diskRecovery.ts';
import {
  fileSize,
  type ReadFile,
  RecoveryError,
  type ReportRepair,
  type StoredFiles,
} from '../../broker/storage/storage.ts';
import { StorageQueue } from '../../broker/storage/storageQueue.ts';
import { readStoredClusterId } from '../../broker/storage/storedClusterId.ts';
import { StoredLogs } from '../../broker/storage/storedLogs.ts';
import { type NodeRecoveryOptions, renameStrays } from '../../broker/storage/storedNode.ts';
import { newClusterId } from '../clusterId.ts';
import type { StorageOptions } from '../control.ts';
import { createBufferPool, defaultCacheBytes, selectCacheBytes } from './cacheOptions.ts';
import { nodeDirectoryName, readAliases, readNodeFiles } from './dataDirectory.ts';
import type { DirectoryAliases } from './directoryAliases.ts';
import { requireDiskSpace } from './diskSpace.ts';
import { FileStorage } from './fileStorage.ts';
import { readFileRange } from './readFileRange.ts';
import { StorageError } from './storageError.ts';

export interface RecoveredDirectory {
  readonly clusterId: string;
  readonly disks: ReadonlyMap<number, Disk>;
  /** Can still contain repairs. */
  readonly queue: StorageQueue;
  readonly cache: SegmentCache;
}

export class DirectoryRecovery {
  readonly #options: StorageOptions;
  readonly #nodeIds: readonly number[];
  readonly #log: ReportRepair;
  readonly #queue = new StorageQueue();
  readonly #cache: SegmentCache;
  readonly #logs = new StoredLogs();

  constructor(
    options: StorageOptions,
    nodeIds: readonly number[],
    log: ReportRepair,
    cacheBytes = defaultCacheBytes,
  ) {
    const memory = new LogMemory({ pool: createBufferPool() });
    this.#cache = new SegmentCache(selectCacheBytes(cacheBytes), memory, this.#queue);
    this.#options = options;
    this.#nodeIds = nodeIds;
    this.#log = log;
  }

  /** The caller holds the directory's lock. */
  async run(): Promise<RecoveredDirectory> {
    const { directory, restoresStrays } = this.#options;
    let files = await readNodeFiles(directory, this.#nodeIds);
    const clusterId = resolveClusterId(files);
    if (restoresStrays) {
      for (const node of await this.#describeNodes(files, clusterId)) renameStrays(node);
      await this.#writeRepairs();
      files = await readNodeFiles(directory, this.#nodeIds);
    }
    const steps = recoverDisksInSteps(await this.#describeNodes(files, clusterId));
    let step = steps.next();
    for (; !step.done; step = steps.next()) {
      // The latest repair counts as backlog only after a trim.
      this.#cache.trim();
      if (this.#cache.hasBacklog) await this.#writeRepairs();
    }
    return { clusterId, disks: step.value, queue: this.#queue, cache: this.#cache };
  }

  async #describeNodes(
    nodes: ReadonlyMap<number, StoredFiles>,
    clusterId: string,
  ): Promise<readonly NodeRecoveryOptions[]> {
    const { directory, restoresStrays = false } = this.#options;
    // A small cluster is verified completely, because that is quick.
    const trustsSummaries = sumSegmentBytes(nodes) > selectCacheBytes(defaultCacheBytes);
    const descriptions: NodeRecoveryOptions[] = [];
    for (const [nodeId, files] of nodes) {
      const path = resolve(directory, nodeDirectoryName(nodeId));
      const aliases = await readAliases(directory, nodeId);
      const report = prefixReports(nodeId, this.#log);
      descriptions.push({
        nodeId,
        clusterId,
        directoryId: randomUuid(Math.random),
        voters: this.#nodeIds,
        path,
        files,
        storage: aliases.wrap(this.#queue.forDirectory(nodeDirectoryName(nodeId))),
        reader: { cache: this.#cache, logs: this.#logs, read: createRead(path, aliases), report },
        options: { compression: codecs, memory: this.#cache.memory, random: Math.random },
        trustsSummaries,
        restoresStrays,
        report,
      });
    }
    return descriptions;
  }

  async #writeRepairs(): Promise<void> {
    const { directory, flush } = this.#options;
    requireDiskSpace(directory, this.#queue.pendingBytes);
    // The clean shutdown flushes only the files that the running cluster has written.
    this.#queue.forDirectory('.').sync();
    const errors: unknown[] = [];
    await new FileStorage(directory, this.#queue, flush, {
      onWritten: (position) => {
        this.#queue.writtenCount = position;
      },
      onError: (error) => errors.push(error),
    }).close();
    if (errors.length > 0) throw errors[0];
    this.#cache.trim();
  }
}

function resolveClusterId(nodes: ReadonlyMap<number, StoredFiles>): string {
  const storedIds = [...nodes].map(([nodeId, files]) =>
    readStoredClusterId(nodeId, [...nodes.keys()], files),
  );
  const clusterIds = new Set(storedIds.filter((id) => id !== undefined));
  if (clusterIds.size > 1) throw new RecoveryError('The stored brokers belong to different clusters.');
  const [clusterId = newClusterId(Math.random)] = clusterIds;
  return clusterId;
}

function sumSegmentBytes(nodes: ReadonlyMap<number, StoredFiles>): number {
  let sizeBytes = 0;
  for (const files of nodes.values())
    for (const [path, file] of files) if (path.endsWith('.log')) sizeBytes += fileSize(file);
  return sizeBytes;
}

function prefixReports(nodeId: number, log: ReportRepair): ReportRepair {
  return (message, loss) => log(`broker ${nodeId}: ${message}`, loss);
}

function createRead(nodeDirectory: string, aliases: DirectoryAliases): ReadFile {
  return (path, position, length, target) => {
    const file = join(nodeDirectory, aliases.resolve(path));
    try {
      return readFileRange(file, position, length, target);
    } catch (error) {
      const { code = 'EIO' } = error as NodeJS.ErrnoException;
      throw StorageError.withReason(
        file,
        code,
        `A file with messages cannot be read: ${code}. Check the file, and start the cluster again.`,
      );
    }
  };
}
