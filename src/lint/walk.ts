/**
 * The files of a folder that a linter may look at: what ignore files leave, without what others have written
 * (`node_modules`). It reads none of them.
 */

import { type Dirent, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessage } from '../base/errors.ts';
import { type FolderRules, isIgnored, rulesAbove, rulesBelow, withFilesOf } from './ignoreRules.ts';

/** Why something is not looked at. */
export type SkipReason =
  | 'binary'
  | 'failed'
  | 'generated'
  | 'incomplete'
  | 'large'
  | 'unreadable'
  | 'vendored';

export interface Skipped {
  /** Relative, with `/`. */
  readonly path: string;
  readonly reason: SkipReason;
  readonly detail?: string;
}

/** The work of others, wherever it lies, and what tools leave behind. */
const vendored = new Set([
  'node_modules',
  'bower_components',
  'vendor',
  '.venv',
  'venv',
  '__pycache__',
  '.gradle',
  '.terraform',
]);
const versionControl = new Set(['.git', '.hg', '.svn']);

/** Yields paths relative to `root`, with `/`, folder by folder; links are not followed. */
export async function* filesBelow(root: string, skip: (skipped: Skipped) => void): AsyncGenerator<string> {
  const waiting: { readonly folder: string; readonly above: FolderRules }[] = [
    { folder: '', above: await rulesAbove(root) },
  ];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    const { folder, above } = next;
    const entries = entriesOf(join(root, folder), folder, skip);
    const names = entries.map(({ name }) => name);
    const rules = await withFilesOf(above, join(root, folder), names);
    const folders: typeof waiting = [];
    for (const entry of entries) {
      const { name } = entry;
      const path = folder === '' ? name : `${folder}/${name}`;
      if (versionControl.has(name)) continue;
      if (entry.isDirectory() && vendored.has(name)) skip({ path, reason: 'vendored' });
      else if (entry.isDirectory() && !isIgnored(rules, `${name}/`)) {
        folders.push({ folder: path, above: rulesBelow(rules, name) });
      } else if (entry.isFile() && !isIgnored(rules, name)) yield path;
    }
    waiting.push(...folders.reverse());
  }
}

/** A blocking call takes a fraction of the time of an asynchronous one, and a scan has its own thread. */
function entriesOf(path: string, folder: string, skip: (skipped: Skipped) => void): readonly Dirent[] {
  try {
    const entries = readdirSync(path, { withFileTypes: true });
    return entries.sort((a, b) => (a.name < b.name ? -1 : 1));
  } catch (error) {
    skip({ path: folder, reason: 'unreadable', detail: messageOf(error) });
    return [];
  }
}

export function messageOf(error: unknown): string {
  return errorMessage(error);
}
