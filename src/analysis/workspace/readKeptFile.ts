/** Reads the file with a folder's test messages. It needs no scan of the folder. */
import { join } from 'node:path';
import { keptMessagesPath } from '../../base/files/projectPaths.ts';
import { readSmallFile } from '../../base/files/readSmallFile.ts';
import type { ReadableFile } from '../../formats/messages/shape/findSavedMessages.ts';
import { maxKeptFileBytes } from '../../formats/messages/shape/keptMessage.ts';

export async function readKeptFile(folder: string): Promise<ReadableFile> {
  const text = await readSmallFile(join(folder, keptMessagesPath), maxKeptFileBytes);
  return { path: keptMessagesPath, keptFolder: folder, readText: () => text };
}
