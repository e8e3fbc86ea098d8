/**
 * What Git keeps beside a work tree: which files it tracks, and the patterns of `info/exclude`. Git is not
 * run for it: a repository may name programs that Git would start, and not every machine has Git.
 */
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { decodeText } from '../base/decodeText.ts';

export interface GitFolder {
  /** The text of `info/exclude`. */
  readonly exclude: string;
  /** Files and the folders they lie in, from the top of the work tree, with `/`. */
  readonly tracked: ReadonlySet<string>;
}

/** For a folder with `.git` in it. What cannot be read is as though it were empty. */
export async function gitFolderOf(workTree: string): Promise<GitFolder> {
  const entry = join(workTree, '.git');
  // In a linked work tree and in a submodule `.git` is a file that names the folder.
  const link = /^gitdir: (.+)/.exec((await textOf(entry)) ?? '')?.[1]?.trim();
  const own = link === undefined ? entry : resolve(workTree, link);
  const common = resolve(own, (await textOf(join(own, 'commondir')))?.trim() ?? '');
  const isSha256 = /^\s*objectformat\s*=\s*sha256/im.test((await textOf(join(common, 'config'))) ?? '');
  const index = await readFile(join(own, 'index')).catch(() => Buffer.alloc(0));
  return {
    exclude: (await textOf(join(common, 'info', 'exclude'))) ?? '',
    tracked: withFolders(pathsInIndex(index, isSha256 ? 32 : 20)),
  };
}

async function textOf(file: string): Promise<string | undefined> {
  const bytes = await readFile(file).catch(() => undefined);
  return bytes && decodeText(bytes)?.text;
}

/** Entries of an index in Git's versions 2 to 4; none of one that is damaged. */
function pathsInIndex(index: Buffer, hashLength: number): readonly string[] {
  const paths: string[] = [];
  if (index.length < 12 || index.toString('latin1', 0, 4) !== 'DIRC') return paths;
  const version = index.readUInt32BE(4);
  let before = Buffer.alloc(0);
  let at = 12;
  for (let left = index.readUInt32BE(8); left > 0; left -= 1) {
    const start = at;
    // Behind ten numbers of the file and its hash: flags, with two more bytes where they say so.
    at += 40 + hashLength;
    if (at + 2 > index.length) return [];
    at += (index.readUInt16BE(at) & 0x4000) === 0 ? 2 : 4;
    let kept = 0;
    if (version === 4) {
      const dropped = numberAt(index, at);
      kept = before.length - dropped.value;
      at = dropped.end;
    }
    const end = index.indexOf(0, at);
    if (end === -1 || kept < 0) return [];
    before = Buffer.concat([before.subarray(0, kept), index.subarray(at, end)]);
    paths.push(before.toString());
    // Entries begin at multiples of eight, but for version 4.
    at = version === 4 ? end + 1 : start + ((end - start + 8) & ~7);
  }
  return paths;
}

/** A number of seven bits a byte, the high ones first, as Git packs them. */
function numberAt(bytes: Buffer, start: number): { readonly value: number; readonly end: number } {
  let at = start;
  let byte = bytes[at] ?? 0;
  let value = byte & 0x7f;
  while (byte >= 0x80) {
    at += 1;
    byte = bytes[at] ?? 0;
    value = (value + 1) * 128 + (byte & 0x7f);
  }
  return { value, end: at + 1 };
}

function withFolders(paths: readonly string[]): ReadonlySet<string> {
  const all = new Set(paths);
  for (const path of paths) {
    let folder = path.slice(0, Math.max(path.lastIndexOf('/'), 0));
    while (folder !== '' && !all.has(folder)) {
      all.add(folder);
      folder = folder.slice(0, Math.max(folder.lastIndexOf('/'), 0));
    }
  }
  return all;
}
