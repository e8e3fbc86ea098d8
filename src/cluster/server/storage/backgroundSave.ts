/**
 * One save of a running cluster, which is written and flushed while the brokers continue. No start reads its
 * file before the final rename, so a failure or a crash leaves the previous save intact.
 */
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { TaskQueue } from '../../../base/async/taskQueue.ts';
import { open } from '../../../base/files/retryingFs.ts';
import { retryWhileBusy } from '../../../base/files/retryWhileBusy.ts';
import { backgroundPath, listMemoryFiles } from '../../../base/storedData/memoryFilePaths.ts';
import { type SaveSummary, writeSaveSummary } from '../../../base/storedData/saveSummary.ts';

export class BackgroundSave {
  readonly #file: string;
  readonly #written: Promise<void>;
  #discarded: Promise<void> | undefined;

  /** @param previous the preceding save, which must release the file first */
  constructor(file: string, parts: readonly Buffer[], previous: BackgroundSave | undefined) {
    this.#file = file;
    this.#written = this.#write(parts, previous);
  }

  /**
   * Replaces the previous save once the file is flushed. Returns false if this save was discarded.
   * @param queue runs all other changes of the saved files; they wait only for the rename
   */
  async commit(summary: SaveSummary, queue: TaskQueue): Promise<boolean> {
    try {
      await this.#written;
      return await retryWhileBusy(() => queue.run(() => this.#replacePrevious(summary)));
    } finally {
      await this.discard();
    }
  }

  /** Prevents the commit immediately, and resolves when the file is deleted. Never rejects. */
  discard(): Promise<void> {
    const remove = (): Promise<void> => removeBackgroundFile(this.#file);
    this.#discarded ??= this.#written.then(remove, remove);
    return this.#discarded;
  }

  async #write(parts: readonly Buffer[], previous: BackgroundSave | undefined): Promise<void> {
    await previous?.discard();
    const handle = await open(backgroundPath(this.#file), 'w');
    try {
      const { bytesWritten } = await handle.writev(parts);
      // Node reports an error only if no byte was written.
      if (bytesWritten < parts.reduce((sum, part) => sum + part.length, 0))
        throw new Error('The disk accepted only a part of the file.');
      if (this.#discarded === undefined) await handle.sync();
    } finally {
      await handle.close();
    }
  }

  async #replacePrevious(summary: SaveSummary): Promise<boolean> {
    if (this.#discarded !== undefined) return false;
    // The previous save still has the temporary name if its rename has failed, and a start prefers that name.
    const target = listMemoryFiles(this.#file).find((path) => existsSync(path)) ?? this.#file;
    await rename(backgroundPath(this.#file), target);
    writeSaveSummary(dirname(this.#file), summary);
    return true;
  }
}

/** Ignores errors, because the next save overwrites the file. */
export async function removeBackgroundFile(memoryFile: string): Promise<void> {
  await rm(backgroundPath(memoryFile), { force: true }).catch(() => {});
}
