/**
 * Lists the files that can assign ports. The start of the cluster waits for it, so unlike a scan, it skips
 * source folders. It includes ignored files, because `.env` usually is one.
 */
import { posix, relative, sep } from 'node:path';
import { listFiles } from '../../../base/files/listFiles.ts';
import { containerFolders, nonSettingsFolders } from '../../../base/files/skippedFolders.ts';

const searchOptions = {
  maxDepth: 8,
  maxFolders: 1_000,
  skippedFolders: nonSettingsFolders,
  hiddenFolders: containerFolders,
};
const maxFiles = 200;
export const maxPortFileBytes = 256 * 1024;

const portFile = /^(?:application|bootstrap).*\.(?:properties|ya?ml)$|compose.*\.ya?ml$|^\.env(?:\.|$)/;
const configServerFile = /config.*\/[^/]+\.(?:properties|ya?ml)$/;

/** Returns relative paths, level by level, so that the limits exclude the deepest files. */
export function listPortFiles(root: string): readonly string[] {
  const paths = listFiles(root, searchOptions).map((path) => relative(root, path).replaceAll(sep, '/'));
  const ownFiles = paths.filter((path) => portFile.test(posix.basename(path)));
  const servedFiles = paths.filter((path) => configServerFile.test(path));
  return [...new Set([...ownFiles, ...servedFiles])].slice(0, maxFiles);
}
