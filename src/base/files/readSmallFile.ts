/**
 * Reads optional text files of a project. A file that is missing, unreadable, binary or too large is empty.
 */
import { readFileSync, statSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { decodeTextOrEmpty, getFallbackEncoding } from '../text/decodeText.ts';

export async function readSmallFile(path: string, maxBytes = 1_000_000): Promise<string> {
  try {
    const stats = await stat(path);
    return stats.isFile() && stats.size <= maxBytes
      ? decodeTextOrEmpty(await readFile(path), getFallbackEncoding(path))
      : '';
  } catch {
    return '';
  }
}

export function readSmallFileSync(path: string, maxBytes: number): string {
  try {
    const stats = statSync(path, { throwIfNoEntry: false });
    return stats?.isFile() && stats.size <= maxBytes
      ? decodeTextOrEmpty(readFileSync(path), getFallbackEncoding(path))
      : '';
  } catch {
    return '';
  }
}
