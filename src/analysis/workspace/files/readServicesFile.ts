/** Reads `.eddy/services.json` of a scanned folder. The file is optional. */
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeText } from '../../../base/text/decodeText.ts';
import { parseServicesFile } from '../model/parseServicesFile.ts';
import { type ServicesFile, servicesFilePath } from '../model/servicesFile.ts';

const maxFileBytes = 200_000;

/** Never rejects. */
export async function readServicesFile(folder: string): Promise<ServicesFile> {
  try {
    const file = join(folder, servicesFilePath);
    const stats = await stat(file);
    const decoded =
      stats.isFile() && stats.size <= maxFileBytes ? decodeText(await readFile(file)) : undefined;
    if (decoded === undefined) throw new Error(`Expected a text file of at most ${maxFileBytes / 1000} kB.`);
    return parseServicesFile(decoded.text);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const problems = code === 'ENOENT' || code === 'ENOTDIR' ? [] : [`1: ${message}`];
    return { entries: [], services: [], denials: [], problems };
  }
}
