/** Explains on the command line why a scan has read no file. */
import { join } from 'node:path';
import { walkFiles } from './walk.ts';

/** Returns a note if the scan has read no file, and the folder has worktrees that it skips. */
export async function describeSkippedCheckouts(root: string, fileCount: number): Promise<readonly string[]> {
  if (fileCount > 0) return [];
  const folders: string[] = [];
  const onOtherCheckout = (folder: string) => folders.push(join(root, folder));
  for await (const _path of walkFiles(root, () => {}, undefined, onOtherCheckout))
    if (folders.length > 0) break;
  if (folders.length === 0) return [];
  return [
    `no file was read, because Eddy skips the Git worktrees inside a repository, such as ${folders[0]}. Run the command in a worktree`,
  ];
}
