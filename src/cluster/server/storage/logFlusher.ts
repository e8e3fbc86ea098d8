/** Flushes changed files, together with everything that their records need to survive a power failure. */

import { existsSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { mapConcurrently } from '../../../base/async/mapConcurrently.ts';
import { errorCode } from '../../../base/errors.ts';
import { flushContents, flushDirectory } from '../../../base/files/flush.ts';
import { readdir } from '../../../base/files/retryingFs.ts';
import { partitionMetadataName } from '../../broker/storage/nodeFiles.ts';
import { isDerivedFromSegments } from './rebuildableFiles.ts';
import type { UnsyncedFiles } from './unsyncedFiles.ts';

const maxConcurrentFlushes = 4;
/** Segments and metadata snapshots. */
export const recordFile = /\.(log|checkpoint)$/;

export class LogFlusher {
  readonly #root: string;
  readonly #unsynced: UnsyncedFiles;
  readonly #handles: ReadonlyMap<string, FileHandle>;
  readonly #onProgress: () => void;
  /** The log directories whose files from an earlier process have been added to `#unsynced`. */
  readonly #listedDirectories = new Set<string>();
  /** The log directories whose topic ID and file names are flushed, or tracked in `#unsynced`. */
  readonly #identifiedLogs = new Set<string>();

  /**
   * @param handles the files that are open, by path
   * @param onProgress called after each flushed file or directory
   */
  constructor(
    root: string,
    unsynced: UnsyncedFiles,
    handles: ReadonlyMap<string, FileHandle>,
    onProgress: () => void,
  ) {
    this.#root = root;
    this.#unsynced = unsynced;
    this.#handles = handles;
    this.#onProgress = onProgress;
  }

  async flushAll(): Promise<void> {
    for (const directory of [...this.#unsynced.files.map(dirname), ...this.#unsynced.directories])
      this.#trackIdentity(directory);
    const files = this.#unsynced.files.filter((path) => !isDerivedFromSegments(path));
    await mapConcurrently(files, maxConcurrentFlushes, (path) => this.#flushFile(path));
    await this.flushDirectories(this.#unsynced.directories);
    this.#unsynced.clear();
  }

  /** Flushes the rest of a log before one of its segments or snapshots is replaced. */
  async flushBeforeReplacing(path: string): Promise<void> {
    const directory = dirname(path);
    await this.#trackExistingFiles(directory);
    if (this.#trackIdentity(directory)) await this.flushDirectories([dirname(directory)]);
    // Compaction removes a record because a later segment has the same key, so that segment must survive.
    const files = this.#unsynced
      .filesIn(directory)
      .filter((file) => file !== path && !isDerivedFromSegments(file));
    await mapConcurrently(files, maxConcurrentFlushes, async (file) => {
      try {
        await this.#flushFile(file);
      } catch (error) {
        // A missing or unreadable segment must not prevent a repair. Its next read repairs or reports it.
        if (!['ENOENT', 'EACCES', 'EPERM'].includes(errorCode(error) ?? '')) throw error;
        this.#unsynced.remove(file);
      }
    });
    if (this.#unsynced.hasDirectory(directory)) await this.flushDirectories([directory]);
  }

  async flushDirectories(paths: readonly string[]): Promise<void> {
    await mapConcurrently(paths, maxConcurrentFlushes, async (path) => {
      await flushDirectory(join(this.#root, path));
      this.#onProgress();
    });
  }

  /** Declares that the topic ID or the epoch checkpoint of a log was replaced without a flush. */
  forgetIdentity(directory: string): void {
    this.#identifiedLogs.delete(directory);
  }

  /**
   * Tracks what the flushed records of a log depend on: its topic ID, its directory and the name of that
   * directory. An earlier process can have left them unflushed. After the flush of the directory, the epoch
   * checkpoint is current or unreadable, but never outdated.
   * @returns false if there is nothing to add
   */
  #trackIdentity(directory: string): boolean {
    const topicIdPath = `${directory}/${partitionMetadataName}`;
    if (this.#identifiedLogs.has(directory) || !existsSync(join(this.#root, topicIdPath))) return false;
    this.#identifiedLogs.add(directory);
    this.#unsynced.fileChanged(topicIdPath);
    this.#unsynced.directoryChanged(directory);
    this.#unsynced.directoryChanged(dirname(directory));
    return true;
  }

  /** A killed process can have left any file of the log unflushed. */
  async #trackExistingFiles(directory: string): Promise<void> {
    if (this.#listedDirectories.has(directory) || !existsSync(join(this.#root, directory))) return;
    this.#listedDirectories.add(directory);
    for (const name of await readdir(join(this.#root, directory)))
      if (recordFile.test(name)) this.#unsynced.fileChanged(`${directory}/${name}`);
    this.#unsynced.directoryChanged(directory);
  }

  async #flushFile(path: string): Promise<void> {
    const handle = this.#handles.get(path);
    if (handle === undefined) await flushContents(join(this.#root, path));
    else await handle.datasync();
    this.#unsynced.remove(path);
    this.#onProgress();
  }
}
