/**
 * Lists the files to scan in a folder, without reading them. It skips ignored files and third-party folders
 * such as `node_modules`.
 */

import { join } from 'node:path';
import { errorMessage } from '../../../base/errors.ts';
import { type FolderEntry, readFolderSync } from '../../../base/readFolder.ts';
import { vendoredFolders } from '../../../base/skippedFolders.ts';
import {
  addIgnoreFiles,
  type FolderIgnoreRules,
  isIgnored,
  loadInheritedRules,
  rulesForSubfolder,
} from './ignoreRules.ts';

/** The reason why a file or folder was not analysed. */
export type SkipReason =
  | 'binary'
  | 'failed'
  | 'generated'
  | 'incomplete'
  | 'large'
  | 'unreadable'
  | 'vendored';

export interface SkippedFile {
  /** The relative path, with forward slashes. */
  readonly path: string;
  readonly reason: SkipReason;
  readonly detail?: string;
}

const versionControlFolders = new Set(['.git', '.hg', '.svn']);

/**
 * Yields paths relative to `root` with forward slashes, folder by folder. It does not follow symbolic links.
 */
export async function* walkFiles(
  root: string,
  onSkipped: (skipped: SkippedFile) => void,
): AsyncGenerator<string> {
  const pending: { readonly folder: string; readonly inheritedRules: FolderIgnoreRules }[] = [
    { folder: '', inheritedRules: await loadInheritedRules(root) },
  ];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { folder, inheritedRules } = next;
    const entries = readEntries(join(root, folder), folder, onSkipped);
    const names = entries.map(({ name }) => name);
    const rules = await addIgnoreFiles(inheritedRules, join(root, folder), names);
    const folders: typeof pending = [];
    for (const entry of entries) {
      const { name } = entry;
      const path = folder === '' ? name : `${folder}/${name}`;
      if (versionControlFolders.has(name)) continue;
      if (entry.isDirectory() && vendoredFolders.includes(name)) onSkipped({ path, reason: 'vendored' });
      else if (entry.isDirectory() && !isIgnored(rules, `${name}/`)) {
        folders.push({ folder: path, inheritedRules: rulesForSubfolder(rules, name) });
      } else if (entry.isFile() && !isIgnored(rules, name)) yield path;
    }
    pending.push(...folders.reverse());
  }
}

/**
 * Lists a folder synchronously. That is much faster than an asynchronous call, and the scan has its own
 * thread.
 */
function readEntries(
  path: string,
  folder: string,
  onSkipped: (skipped: SkippedFile) => void,
): readonly FolderEntry[] {
  try {
    return readFolderSync(path).sort((a, b) => (a.name < b.name ? -1 : 1));
  } catch (error) {
    onSkipped({ path: folder, reason: 'unreadable', detail: describeError(error) });
    return [];
  }
}

export function describeError(error: unknown): string {
  return errorMessage(error);
}
