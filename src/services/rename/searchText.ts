/**
 * Searches all text files of a project. Unlike the linter, it includes ignored files, because local settings
 * usually are ignored. It skips dependencies, and ignored build output and logs.
 */
import { closeSync, fstatSync, openSync, readFileSync, readSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type SkippedFile, walkFiles } from '../../analysis/workspace/files/walk.ts';
import { forEachInSlices } from '../../base/async/slices.ts';
import { errorCode } from '../../base/errors.ts';
import { containsPath } from '../../base/files/containsPath.ts';
import { type DecodedText, decodeText, getFallbackEncoding } from '../../base/text/decodeText.ts';

interface FolderPath {
  readonly root: string;
  /** The path relative to `root`, with forward slashes. */
  readonly path: string;
}

interface ListedFile extends FolderPath {
  readonly isIgnored: boolean;
}

export interface SearchedText extends ListedFile, DecodedText {}

interface TextSearchResult {
  /** The files that contain at least one of the terms. */
  readonly texts: readonly SearchedText[];
  /** The files and folders that are unreadable, exceed a limit, or link to a place outside the folders. */
  readonly unsearched: readonly FolderPath[];
  /** All files, including those that contain no term. */
  readonly listed: readonly ListedFile[];
}

const maxFilesPerFolder = 500_000;
const maxFileBytes = 16 * 1024 * 1024;
/** The limit for the text of all matching files together. */
const maxRetainedLength = 128 * 1024 * 1024;
const filesPerTurn = 512;
const logFile = /\.log(?:\.[\d.-]+)?$/;

/** Most files fit into this buffer. For the others, it is enough to detect binary contents. */
const headBytes = 64 * 1024;

/**
 * @param terms case-sensitive substrings
 * @param getEncoding returns the user's encoding for the files that are not valid UTF-8
 */
export async function searchText(
  roots: readonly string[],
  terms: readonly string[],
  signal?: AbortSignal,
  getEncoding?: (root: string) => string | undefined,
): Promise<TextSearchResult> {
  const listed: ListedFile[] = [];
  const texts: SearchedText[] = [];
  const unsearched: FolderPath[] = [];
  const head = Buffer.allocUnsafe(headBytes);
  let retainedLength = 0;
  const search = (file: ListedFile, encoding: string | undefined): void => {
    listed.push(file);
    const decoded = readText(join(file.root, file.path), head, getFallbackEncoding(file.path, encoding));
    if (decoded === undefined) return;
    if (decoded !== 'unsearched' && !terms.some((term) => decoded.text.includes(term))) return;
    if (decoded === 'unsearched' || retainedLength + decoded.text.length > maxRetainedLength) {
      unsearched.push({ root: file.root, path: file.path });
      return;
    }
    retainedLength += decoded.text.length;
    texts.push({ ...file, ...decoded });
  };
  for (const root of new Set(roots)) {
    const files = await listFolder(root, roots, (path) => unsearched.push({ root, path }), signal);
    const encoding = getEncoding?.(root);
    await forEachInSlices(
      files,
      (file) => search(file, encoding),
      () => !signal?.aborted,
    );
    signal?.throwIfAborted();
  }
  return { texts, unsearched, listed };
}

/** If the folders are nested, a file belongs to the innermost one. */
async function listFolder(
  root: string,
  roots: readonly string[],
  onUnsearched: (path: string) => void,
  signal: AbortSignal | undefined,
): Promise<readonly ListedFile[]> {
  const files: ListedFile[] = [];
  const onSkipped = ({ path, reason }: SkippedFile): void => {
    if (reason !== 'vendored') onUnsearched(path || '.');
  };
  const onIgnored = (path: string): void => {
    if (!logFile.test(path)) files.push({ root, path, isIgnored: true });
  };
  const onSpecial = (path: string): void => {
    if (linksOutside(join(root, path), roots)) onUnsearched(path);
  };
  for await (const path of walkFiles(root, onSkipped, { onIgnored, onSpecial })) {
    if (files.length >= maxFilesPerFolder) {
      onUnsearched('.');
      break;
    }
    files.push({ root, path, isIgnored: false });
    if (files.length % filesPerTurn === 0) await nextTurn();
    signal?.throwIfAborted();
  }
  const innerRoots = roots.filter((other) => other !== root && containsPath(root, other));
  return files.filter(({ path }) => !innerRoots.some((inner) => containsPath(inner, join(root, path))));
}

/** A target inside the folders is searched under its own path. */
function linksOutside(path: string, roots: readonly string[]): boolean {
  try {
    const stats = statSync(path);
    if (!stats.isFile() && !stats.isDirectory()) return false;
    const target = realpathSync(path);
    return !roots.some((root) => containsPath(realpathSync(root), target));
  } catch (error) {
    return errorCode(error) !== 'ENOENT';
  }
}

/** Returns undefined for a binary or deleted file. */
function readText(path: string, head: Buffer, fallback: string): DecodedText | 'unsearched' | undefined {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, 'r');
    const { size } = fstatSync(descriptor);
    const length = readSync(descriptor, head, 0, head.length, 0);
    const decoded = decodeText(head.subarray(0, length), fallback);
    if (decoded === undefined || length >= size) return decoded;
    return size > maxFileBytes ? 'unsearched' : decodeText(readFileSync(path), fallback);
  } catch (error) {
    return errorCode(error) === 'ENOENT' ? undefined : 'unsearched';
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
