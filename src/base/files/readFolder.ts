/**
 * Lists a folder with the type of each entry. On Windows, `readdir` reports every reparse point as a symbolic
 * link, including the regular files and folders in OneDrive. Only `lstat` distinguishes them from real links.
 */
import { type Dirent, lstatSync, readdirSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';

/** A symbolic link is neither a file nor a directory. */
export type FolderEntry = Pick<Dirent, 'name' | 'isFile' | 'isDirectory'>;

export async function readFolder(folder: string): Promise<FolderEntry[]> {
  return (await readdir(folder, { withFileTypes: true })).map((entry) => resolveType(folder, entry));
}

export function readFolderSync(folder: string): FolderEntry[] {
  return readdirSync(folder, { withFileTypes: true }).map((entry) => resolveType(folder, entry));
}

function resolveType(folder: string, entry: Dirent): FolderEntry {
  if (!entry.isSymbolicLink()) return entry;
  try {
    const stats = lstatSync(join(folder, entry.name));
    return { name: entry.name, isFile: () => stats.isFile(), isDirectory: () => stats.isDirectory() };
  } catch {
    // One deleted or inaccessible entry must not hide the others.
    return entry;
  }
}
