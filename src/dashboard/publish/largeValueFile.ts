/**
 * Keeps a value of the Publish form that is too long for what a page or a workspace remembers, so that it
 * outlives the window.
 */
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';

export interface LargeValueStore {
  /** Empty when there is none. */
  read(): Promise<string>;
  /** An empty one is forgotten. */
  write(value: string): Promise<void>;
}

export function createLargeValueStore(path: string): LargeValueStore {
  let writeQueue: Promise<unknown> = Promise.resolve();
  const save = async (value: string): Promise<void> => {
    if (value === '') return await rm(path, { force: true });
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, value);
  };
  return {
    read: async () => await readFile(path, 'utf8').catch(() => ''),
    async write(value) {
      // One after another: the last one holds. A disk that takes nothing costs the value only when the window
      // closes.
      writeQueue = writeQueue.then(() => save(value)).catch(() => undefined);
      await writeQueue;
    },
  };
}
