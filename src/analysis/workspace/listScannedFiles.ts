/** Lists and opens the files of a scan. */
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { readSmallFileSync } from '../../base/files/readSmallFile.ts';
import { getFallbackEncoding } from '../../base/text/decodeText.ts';
import type { LanguageFamily } from '../scan/code/resolve/outline.ts';
import { findRecogniser } from '../scan/recognisers.ts';
import type { TextFile } from './analysis/payloadWorkspace.ts';
import { type FileRecord, maxFileBytes, SourceFile } from './analysis/sourceFile.ts';
import { type SkippedFile, walkFiles } from './files/walk.ts';
import type { ScanOptions } from './folderScan.ts';
import { BuildFiles } from './modules/buildFiles.ts';

export interface FileListing {
  readonly schemaFiles: readonly TextFile[];
  readonly files: readonly SourceFile[];
  readonly paths: readonly string[];
  readonly build: BuildFiles;
  readonly skipped: readonly SkippedFile[];
  /** The number of files that had to be read. */
  readonly readCount: number;
}

/**
 * The scan yields to the event loop after this many files, so that other requests can run. This is necessary
 * because files are read with blocking calls, which are much faster for small files.
 */
const filesPerYield = 64;

/** @param records the cached records by path. The new records are added. */
export async function listScannedFiles(
  folder: string,
  records: Map<string, FileRecord>,
  { paths: selectedPaths, excluded = [], encoding, signal, progress }: ScanOptions,
): Promise<FileListing> {
  const listing = {
    files: [] as SourceFile[],
    paths: [] as string[],
    schemaFiles: [] as TextFile[],
    skipped: [] as SkippedFile[],
    readCount: 0,
  };
  const build = new BuildFiles(folder);
  const indexedFamilies = new Set<LanguageFamily | undefined>();
  let seenCount = 0;
  let finished = 0;
  for await (const path of selectedPaths ?? walkFiles(folder, (skipped) => listing.skipped.push(skipped))) {
    seenCount += 1;
    if (seenCount % filesPerYield === 0) {
      progress?.({ finished });
      await setImmediate();
      signal?.throwIfAborted();
    }
    build.add(path);
    if (path.endsWith('.avsc'))
      listing.schemaFiles.push({
        path,
        readText: () => readSmallFileSync(join(folder, path), maxFileBytes),
      });
    const recogniser = findRecogniser(path);
    if (recogniser === undefined) continue;
    listing.paths.push(path);
    const previous = records.get(path);
    const file: SourceFile | SkippedFile = excluded.includes(path)
      ? { path, reason: 'incomplete' }
      : SourceFile.open(
          join(folder, path),
          path,
          recogniser,
          previous,
          getFallbackEncoding(path, encoding),
          indexedFamilies,
        );
    if (!(file instanceof SourceFile)) {
      listing.skipped.push(file);
      continue;
    }
    listing.files.push(file);
    records.set(path, file.record);
    if (file.record !== previous) listing.readCount += 1;
    if (file.record.mayNameTopics) indexedFamilies.add(file.family);
    else finished += 1;
  }
  return { ...listing, build };
}
