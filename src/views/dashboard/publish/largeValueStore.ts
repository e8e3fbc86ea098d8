/**
 * Stores the Publish form's value in a file, so that it survives a restart. Used for values that are too
 * large for the webview state or the workspace state.
 */

import { dirname } from 'node:path';
import { TaskQueue } from '../../../base/async/taskQueue.ts';
import { replaceFile } from '../../../base/files/replaceFile.ts';
import { mkdir, readFile, rm } from '../../../base/files/retryingFs.ts';

export interface LargeValueStore {
  /** Returns the stored value, or an empty string if there is none. */
  read(): Promise<string>;
  /** Stores the value. An empty value deletes the file. */
  write(value: string): Promise<void>;
}

export function createLargeValueStore(path: string): LargeValueStore {
  const writeQueue = new TaskQueue();
  const save = async (value: string): Promise<void> => {
    if (value === '') return await rm(path, { force: true });
    await mkdir(dirname(path), { recursive: true });
    await replaceFile(path, value);
  };
  return {
    read: async () => await readFile(path, 'utf8').catch(() => ''),
    async write(value) {
      // Writes run in order, so the last one wins. Errors are ignored, because the value stays in memory
      // until the window closes.
      await writeQueue.run(() => save(value)).catch(() => undefined);
    },
  };
}
