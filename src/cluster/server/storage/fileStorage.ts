/**
 * Performs the queued file operations, one step at a time. If the process dies, the files therefore reflect a
 * single point in the cluster's history. This class does not decide what is written.
 */

import { existsSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { mapConcurrently } from '../../../base/async/mapConcurrently.ts';
import { errorCode } from '../../../base/errors.ts';
import { makeDirectory } from '../../../base/files/makeDirectory.ts';
import { open, rename, rm, truncate } from '../../../base/files/retryingFs.ts';
import { highWatermarkCheckpointName } from '../../broker/storage/nodeDirectory.ts';
import { partitionMetadataName } from '../../broker/storage/nodeFiles.ts';
import { epochCheckpointName } from '../../broker/storage/partitionDirectory.ts';
import type { FileOperation, StorageQueue, StorageStep } from '../../broker/storage/storageQueue.ts';
import type { FlushPolicy } from '../control.ts';
import { LogFlusher, recordFile } from './logFlusher.ts';
import { PostponedRenames } from './postponedRenames.ts';
import { isRebuildable } from './rebuildableFiles.ts';
import { UnsyncedFiles } from './unsyncedFiles.ts';
import { writeFully } from './writeFully.ts';

/** The number of files that stay open between appends. */
const maxOpenFiles = 200;
/** The number of files that are opened concurrently. */
const maxConcurrentFiles = 4;
/** The suffix of the temporary file that atomically replaces another. */
export const temporarySuffix = '.tmp';

export interface FileStorageHost {
  /** All operations up to this queue position are written, and flushed if the policy requires it. */
  onWritten(position: number): void;
  /** A write failed. No further writes are attempted. */
  onError(error: unknown): void;
}

interface WriteOptions {
  readonly shouldFlush: boolean;
}

export class FileStorage {
  readonly #root: string;
  readonly #queue: StorageQueue;
  #flush: FlushPolicy;
  readonly #host: FileStorageHost;
  /** The files that are open for appending. */
  readonly #handles = new Map<string, FileHandle>();
  readonly #unsynced = new UnsyncedFiles();
  readonly #flusher: LogFlusher;
  readonly #postponed = new PostponedRenames();
  #draining: Promise<void> | undefined;
  #hasFailed = false;
  #isSuperseded = false;
  #onProgress: (() => void) | undefined;

  constructor(root: string, queue: StorageQueue, flush: FlushPolicy, host: FileStorageHost) {
    this.#root = root;
    this.#queue = queue;
    this.#flush = flush;
    this.#host = host;
    this.#flusher = new LogFlusher(root, this.#unsynced, this.#handles, () => this.#onProgress?.());
    // A killed process can have created the brokers' directories.
    this.#unsynced.directoryChanged('.');
  }

  /** Starts processing the queue, unless that is already in progress. */
  drain(): void {
    if (this.#draining !== undefined || this.#hasFailed || this.#queue.isEmpty) return;
    this.#draining = this.#drain()
      .catch((error: unknown) => {
        this.#hasFailed = true;
        this.#host.onError(error);
      })
      .finally(() => {
        this.#draining = undefined;
        this.drain();
      });
  }

  /** Declares that a committed restore replaces all files, so that a clean stop need not flush them. */
  markSuperseded(): void {
    this.#isSuperseded = true;
    this.#flush = 'os';
  }

  /**
   * Writes the remaining operations and closes the files.
   * @param onProgress called after each operation, and after each flushed file
   */
  async close(onProgress?: () => void): Promise<void> {
    this.#onProgress = onProgress;
    await this.#draining;
    this.drain();
    await this.#draining;
    if (!this.#hasFailed) await this.#postponed.tryAll();
    for (const handle of this.#handles.values()) await handle.close();
    this.#handles.clear();
  }

  async #drain(): Promise<void> {
    while (!this.#queue.isEmpty) {
      const { operationCount } = this.#queue;
      for (const step of this.#queue.take()) {
        await this.#performStep(step);
        // Flush after each step, so that a power failure cannot persist a step without the previous one.
        if (this.#flush === 'always') await this.#sync();
      }
      await this.#postponed.tryAll();
      this.#host.onWritten(operationCount);
    }
  }

  async #performStep(step: StorageStep): Promise<void> {
    await mapConcurrently(step, maxConcurrentFiles, async (sequence) => {
      for (const operation of sequence) await this.#performOperation(operation);
      if (this.#handles.size > maxOpenFiles) for (const { path } of sequence) await this.#close(path);
    });
    // Otherwise, closed segments would keep all handles, and each append would open its file again.
    const [oldest] = this.#handles.keys();
    if (oldest !== undefined && this.#handles.size >= maxOpenFiles) await this.#close(oldest);
  }

  async #performOperation(operation: FileOperation): Promise<void> {
    const { path } = operation;
    switch (operation.kind) {
      case 'append':
        await this.#append(path, operation.parts);
        break;
      case 'truncate':
        await truncate(join(this.#root, path), operation.size);
        this.#unsynced.fileChanged(path);
        break;
      case 'replace':
        await this.#replace(path, operation.bytes);
        break;
      case 'remove':
        await this.#closeWithin(path);
        this.#unsynced.remove(path);
        await rm(join(this.#root, path), { recursive: true, force: true });
        this.#unsynced.directoryChanged(dirname(path));
        break;
      case 'rename':
        await this.#closeWithin(path);
        // Otherwise, a new partition with this name could inherit the old entry.
        await this.#postponed.complete(join(this.#root, dirname(path), highWatermarkCheckpointName));
        await rename(join(this.#root, path), join(this.#root, operation.to));
        this.#unsynced.renamed(path, operation.to);
        break;
      case 'requireFlush':
        this.#unsynced.directoryChanged(dirname(path));
        break;
      case 'sync':
        if (operation.scope === 'names') await this.#flusher.flushDirectories([path]);
        else await this.#sync();
        break;
    }
    this.#onProgress?.();
  }

  async #append(path: string, parts: readonly Buffer[]): Promise<void> {
    const handle = await this.#open(path);
    this.#unsynced.fileChanged(path);
    await writeFully(handle, parts);
  }

  async #replace(path: string, bytes: Buffer): Promise<void> {
    await this.#close(path);
    // A summary must not be older than its segment, and Windows can set a file's time when it is closed.
    if (path.endsWith('.summary')) await this.#close(path.replace(/summary$/, 'log'));
    if (basename(path) === highWatermarkCheckpointName) return await this.#replaceCheckpoint(path, bytes);
    if (this.#canDeferFlush(path)) return await this.#replaceUnflushed(path, bytes);
    const isNewAndEmpty = bytes.length === 0 && !existsSync(join(this.#root, path));
    if (isNewAndEmpty || isRebuildable(path))
      await this.#writeAndRename(path, bytes, { shouldFlush: this.#flush === 'always' });
    else if (recordFile.test(path)) await this.#replaceRecords(path, bytes);
    else await this.#writeAndRename(path, bytes, { shouldFlush: true });
  }

  /** Responses need not wait for a busy high watermark checkpoint, which lags after every crash anyway. */
  async #replaceCheckpoint(path: string, bytes: Buffer): Promise<void> {
    await this.#writeTemporaryFile(path, bytes, { shouldFlush: true });
    this.#postponed.add(join(this.#root, path + temporarySuffix), join(this.#root, path));
    await this.#postponed.tryAll();
    this.#unsynced.directoryChanged(dirname(path));
  }

  /**
   * Every replica has a topic ID and an epoch checkpoint, even without records, and each start and stop
   * changes the epochs. Recovery rebuilds the epochs, and needs no topic ID for a log without records.
   */
  #canDeferFlush(path: string): boolean {
    if (this.#flush === 'always') return false;
    if (basename(path) === epochCheckpointName) return true;
    return basename(path) === partitionMetadataName && !existsSync(join(this.#root, dirname(path)));
  }

  /** The next flush of the log's records completes this write. */
  async #replaceUnflushed(path: string, bytes: Buffer): Promise<void> {
    await this.#writeTemporaryFile(path, bytes, { shouldFlush: false });
    await rename(join(this.#root, path + temporarySuffix), join(this.#root, path));
    this.#flusher.forgetIdentity(dirname(path));
  }

  /** Old records must survive a power failure with every flush policy. */
  async #replaceRecords(path: string, bytes: Buffer): Promise<void> {
    await this.#flusher.flushBeforeReplacing(path);
    await this.#writeAndRename(path, bytes, { shouldFlush: true });
    // The next operations remove the segments that this file supersedes.
    await this.#flusher.flushDirectories([dirname(path)]);
  }

  async #writeAndRename(path: string, bytes: Buffer, options: WriteOptions): Promise<void> {
    await this.#writeTemporaryFile(path, bytes, options);
    await rename(join(this.#root, path + temporarySuffix), join(this.#root, path));
    if (options.shouldFlush) this.#unsynced.remove(path);
    else this.#unsynced.fileChanged(path);
    this.#unsynced.directoryChanged(dirname(path));
  }

  async #writeTemporaryFile(path: string, bytes: Buffer, { shouldFlush }: WriteOptions): Promise<void> {
    const handle = await this.#create(path + temporarySuffix, 'w');
    try {
      await writeFully(handle, [bytes]);
      if (shouldFlush) await handle.sync();
    } finally {
      await handle.close();
    }
  }

  async #open(path: string): Promise<FileHandle> {
    const openHandle = this.#handles.get(path);
    if (openHandle !== undefined) return openHandle;
    const handle = await this.#create(path, 'a');
    this.#handles.set(path, handle);
    this.#unsynced.directoryChanged(dirname(path));
    return handle;
  }

  async #create(path: string, flags: 'a' | 'w'): Promise<FileHandle> {
    const file = join(this.#root, path);
    try {
      return await open(file, flags);
    } catch (error) {
      if (errorCode(error) !== 'ENOENT') throw error;
      await makeDirectory(dirname(file));
      this.#unsynced.directoryChanged(dirname(dirname(path)));
      return await open(file, flags);
    }
  }

  /** Closes the file, or all files in the directory, before it is removed or renamed. */
  async #closeWithin(path: string): Promise<void> {
    const isWithin = (name: string): boolean => name === path || name.startsWith(`${path}/`);
    for (const name of [...this.#handles.keys()].filter(isWithin)) await this.#close(name);
  }

  async #close(path: string): Promise<void> {
    await this.#handles.get(path)?.close();
    this.#handles.delete(path);
  }

  /** Flushes all changes to disk, so that they survive a power failure. */
  async #sync(): Promise<void> {
    // The root contains the commit of the restore. Once that is flushed, no start reads the old files.
    if (this.#isSuperseded) await this.#flusher.flushDirectories(['.']);
    else await this.#flusher.flushAll();
  }
}
