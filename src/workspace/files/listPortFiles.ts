/**
 * Lists the files that can assign ports. The start of the cluster waits for it, so unlike a scan, it skips
 * source folders and never blocks. It includes ignored files, because `.env` usually is one.
 */
import { join } from 'node:path';
import { readFolder } from '../../base/readFolder.ts';
import { containerFolders, generatedOrIdeFolders, isSearched } from '../../base/skippedFolders.ts';

const maxFolderDepth = 8;
const maxFolders = 1_000;
const maxFiles = 200;
export const maxPortFileBytes = 256 * 1024;
const skippedFolders = [...generatedOrIdeFolders, 'obj', 'test', 'tests', 'java', 'kotlin', 'scala'];

const portFile = /^(?:application|bootstrap).*\.(?:properties|ya?ml)$|compose.*\.ya?ml$|^\.env(?:\.|$)/;
const configServerFile = /config.*\/[^/]+\.(?:properties|ya?ml)$/;

/** Returns relative paths, level by level, so that the limits exclude the deepest files. */
export async function listPortFiles(root: string): Promise<readonly string[]> {
  const files: string[] = [];
  const configFiles: string[] = [];
  let folders = [''];
  for (let depth = 0, remaining = maxFolders; depth <= maxFolderDepth; depth++) {
    const level = folders.slice(0, remaining);
    remaining -= level.length;
    const listings = await Promise.all(level.map((folder) => readFolder(join(root, folder)).catch(() => [])));
    folders = [];
    for (const [index, folder] of level.entries())
      for (const entry of listings[index] ?? []) {
        const path = folder + entry.name;
        if (entry.isDirectory() && isSearched(entry.name, skippedFolders, containerFolders))
          folders.push(`${path}/`);
        else if (entry.isFile() && portFile.test(entry.name)) files.push(path);
        else if (entry.isFile() && configServerFile.test(path)) configFiles.push(path);
      }
  }
  return [...files, ...configFiles].slice(0, maxFiles);
}
