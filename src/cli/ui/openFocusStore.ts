/** Stores the focus of `eddy ui` in one file per cluster, so that parallel runs do not conflict. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { TaskQueue } from '../../base/async/taskQueue.ts';
import { errorMessage } from '../../base/errors.ts';
import { makeDirectory } from '../../base/files/makeDirectory.ts';
import { readSmallFileSync } from '../../base/files/readSmallFile.ts';
import { replaceFile } from '../../base/files/replaceFile.ts';
import type { UntypedStorage } from '../../base/storedData/stateStorage.ts';

const maxFileBytes = 1_000_000;

export function openFocusStore(folder: string, warn: (message: string) => void): UntypedStorage {
  const values = new Map<string, unknown>();
  const toPath = (key: string): string =>
    join(folder, `focus-${createHash('sha256').update(key).digest('hex').slice(0, 16)}.json`);
  const read = (path: string): unknown => {
    try {
      return JSON.parse(readSmallFileSync(path, maxFileBytes) || 'null');
    } catch {
      warn(`the focus in ${path} is ignored, because it is not valid JSON. Select Edit Focus to replace it`);
      return undefined;
    }
  };
  const writeQueue = new TaskQueue();
  return {
    get(key) {
      if (!values.has(key)) values.set(key, read(toPath(key)));
      return values.get(key);
    },
    update(key, value) {
      values.set(key, value);
      return writeQueue
        .run(async () => {
          await makeDirectory(folder);
          await replaceFile(toPath(key), JSON.stringify(value));
        })
        .catch((error: unknown) =>
          warn(`the focus applies to this run only, because it cannot be stored: ${errorMessage(error)}`),
        );
    },
  };
}
