/** Stores the file records of a folder on disk, so that the next process analyses only what has changed. */

import { mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { replaceFileSync } from '../../../base/files/replaceFile.ts';
import { type FileRecord, hashContent } from './sourceFile.ts';

export type FileRecords = ReadonlyMap<string, FileRecord>;

/** The maximum number of cached folders. The least recently saved caches are deleted first. */
const maxCacheFiles = 20;
const cacheFileName = /^[\w-]{27}\.lint$/;

/**
 * The cache file of one folder. Its first line is a checksum of the linter's build ID and the cached data. If
 * the checksum does not match, the file is ignored.
 */
export class ScanCache {
  readonly #directory: string;
  readonly #file: string;
  readonly #buildId: string;

  /** @param buildId identifies the linter's code, because a different build may find different names */
  constructor(directory: string, scannedFolder: string, buildId: string) {
    this.#directory = directory;
    this.#file = join(directory, `${hashContent(scannedFolder)}.lint`);
    this.#buildId = buildId;
  }

  /** Returns no records if the cache is missing, damaged or outdated. */
  load(): FileRecords {
    try {
      const content = readFileSync(this.#file);
      const data = content.subarray(content.indexOf('\n') + 1);
      const header = content.subarray(0, content.length - data.length).toString();
      return header === this.#createHeader(data) ? (deserialize(data) as FileRecords) : new Map();
    } catch {
      return new Map();
    }
  }

  /** Does nothing if the directory is not writable. The next scan is then slower, but has the same result. */
  save(records: FileRecords): void {
    try {
      const data = serialize(records);
      // Only the owner may read the cache, because the records contain parts of the user's sources.
      mkdirSync(this.#directory, { recursive: true, mode: 0o700 });
      const header = Buffer.from(this.#createHeader(data));
      replaceFileSync(this.#file, Buffer.concat([header, data]), { mode: 0o600 });
      this.#deleteOldFiles();
    } catch {
      // The cache is optional.
    }
  }

  #createHeader(data: Uint8Array): string {
    return `${hashContent(`${this.#buildId} ${hashContent(data)}`)}\n`;
  }

  #deleteOldFiles(): void {
    const files = readdirSync(this.#directory)
      .filter((name) => cacheFileName.test(name))
      .map((name) => join(this.#directory, name))
      .map((file) => ({ file, modifiedMs: statSync(file).mtimeMs }))
      .sort((a, b) => b.modifiedMs - a.modifiedMs);
    for (const { file } of files.slice(maxCacheFiles)) rmSync(file, { force: true });
  }
}
