/**
 * Reads the tracked files and the `info/exclude` patterns from a repository's `.git` folder. It does not run
 * Git, because a repository can configure programs that Git would start, and Git may not be installed.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findGitFolders } from '../../../base/files/otherCheckouts.ts';
import { decodeText } from '../../../base/text/decodeText.ts';
import { readGlobalIgnore } from './readGlobalIgnore.ts';

export interface GitMetadata {
  /** The patterns of the global ignore file, and then those of `info/exclude`, which override them. */
  readonly exclude: string;
  /**
   * The tracked files and their parent folders, relative to the root of the work tree, with forward slashes.
   */
  readonly tracked: ReadonlySet<string>;
}

/** Reads the metadata of a work tree. A file that cannot be read is treated as empty. */
export async function readGitMetadata(workTree: string): Promise<GitMetadata> {
  const { gitDir, commonDir } = findGitFolders(workTree);
  const isSha256 = /^\s*objectformat\s*=\s*sha256/im.test((await readText(join(commonDir, 'config'))) ?? '');
  const index = await readFile(join(gitDir, 'index')).catch(() => Buffer.alloc(0));
  const globalPatterns = await readGlobalIgnore(workTree, join(commonDir, 'config'));
  const localPatterns = (await readText(join(commonDir, 'info', 'exclude'))) ?? '';
  return {
    exclude: `${globalPatterns}\n${localPatterns}`,
    tracked: withParentFolders(parseIndexPaths(index, isSha256 ? 32 : 20)),
  };
}

async function readText(file: string): Promise<string | undefined> {
  const bytes = await readFile(file).catch(() => undefined);
  return bytes && decodeText(bytes)?.text;
}

/** Returns the paths in a Git index of version 2 to 4, or none if the index is corrupt. */
function parseIndexPaths(index: Buffer, hashLength: number): readonly string[] {
  const paths: string[] = [];
  if (index.length < 12 || index.toString('latin1', 0, 4) !== 'DIRC') return paths;
  const version = index.readUInt32BE(4);
  let previousPath = Buffer.alloc(0);
  let offset = 12;
  for (let remaining = index.readUInt32BE(8); remaining > 0; remaining -= 1) {
    const start = offset;
    // Skip ten 32-bit stat fields and the hash. The flags follow, with two more bytes if the extended flag is
    // set.
    offset += 40 + hashLength;
    if (offset + 2 > index.length) return [];
    offset += (index.readUInt16BE(offset) & 0x4000) === 0 ? 2 : 4;
    let prefixLength = 0;
    if (version === 4) {
      const removedLength = readVarint(index, offset);
      prefixLength = previousPath.length - removedLength.value;
      offset = removedLength.end;
    }
    const end = index.indexOf(0, offset);
    if (end === -1 || prefixLength < 0) return [];
    previousPath = Buffer.concat([previousPath.subarray(0, prefixLength), index.subarray(offset, end)]);
    paths.push(previousPath.toString());
    // Before version 4, entries are padded to a multiple of eight bytes.
    offset = version === 4 ? end + 1 : start + ((end - start + 8) & ~7);
  }
  return paths;
}

/** Reads Git's variable-length integer, which has seven bits per byte, most significant first. */
function readVarint(bytes: Buffer, start: number): { readonly value: number; readonly end: number } {
  let offset = start;
  let byte = bytes[offset] ?? 0;
  let value = byte & 0x7f;
  while (byte >= 0x80) {
    offset += 1;
    byte = bytes[offset] ?? 0;
    value = (value + 1) * 128 + (byte & 0x7f);
  }
  return { value, end: offset + 1 };
}

function withParentFolders(paths: readonly string[]): ReadonlySet<string> {
  const result = new Set(paths);
  for (const path of paths) {
    let folder = path.slice(0, Math.max(path.lastIndexOf('/'), 0));
    while (folder !== '' && !result.has(folder)) {
      result.add(folder);
      folder = folder.slice(0, Math.max(folder.lastIndexOf('/'), 0));
    }
  }
  return result;
}
