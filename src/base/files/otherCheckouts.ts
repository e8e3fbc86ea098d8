/** Recognizes the linked Git worktrees inside a project. Their files belong to another branch. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { containsPath } from './containsPath.ts';
import { listAncestors } from './listAncestors.ts';
import { readFolderSync } from './readFolder.ts';
import { readSmallFileSync } from './readSmallFile.ts';

const maxGitFileBytes = 1024 * 1024;

/** Returns true if a search of `root` must skip this subfolder. */
export function isOtherCheckout(root: string, folder: string): boolean {
  try {
    return isInnerWorktree(folder) && !holdsOnlyWorktrees(root);
  } catch {
    // The search itself reports an unreadable folder.
    return false;
  }
}

export function isInOtherCheckout(root: string, path: string): boolean {
  return listAncestors(path).some((folder) => !containsPath(folder, root) && isOtherCheckout(root, folder));
}

/** In a linked worktree or a submodule, `.git` is a file that contains the path of the real folder. */
export function findGitFolders(workTree: string): { readonly gitDir: string; readonly commonDir: string } {
  const link = /^gitdir: (.+)/.exec(readGitFile(join(workTree, '.git')))?.[1];
  const gitDir = resolve(workTree, link ?? '.git');
  return { gitDir, commonDir: resolve(gitDir, readGitFile(join(gitDir, 'commondir'))) };
}

function isInnerWorktree(folder: string): boolean {
  if (!existsSync(join(folder, '.git'))) return false;
  const link = findGitFolders(folder).gitDir;
  return listAncestors(dirname(realpathSync(folder))).some((parent) => {
    const { gitDir, commonDir } = findGitFolders(parent);
    const registration = join(commonDir, 'worktrees', basename(link));
    if (!existsSync(registration) || isBare(gitDir)) return false;
    // The link is absolute, so it is broken if the repository was moved or is mounted in a container.
    return !existsSync(link) || realpathSync.native(link) === realpathSync.native(registration);
  });
}

/** `git sparse-checkout` moves `core.bare` to `config.worktree`. */
function isBare(gitDir: string): boolean {
  return ['config', 'config.worktree'].some((name) =>
    /^\s*bare\s*=\s*true/im.test(readGitFile(join(gitDir, name))),
  );
}

function holdsOnlyWorktrees(folder: string): boolean {
  return readFolderSync(folder).every((entry) => {
    if (entry.name.startsWith('.')) return entry.name !== '.git';
    const path = join(folder, entry.name);
    return entry.isDirectory() && (isInnerWorktree(path) || holdsOnlyWorktrees(path));
  });
}

function readGitFile(path: string): string {
  return readSmallFileSync(path, maxGitFileBytes).trim();
}
