/**
 * Lists the files to scan in a folder, without reading them. It skips ignored files, other checkouts, and
 * third-party folders such as `node_modules`.
 */

import { join } from 'node:path';
import { errorMessage } from '../../../base/errors.ts';
import { isOtherCheckout } from '../../../base/files/otherCheckouts.ts';
import { type FolderEntry, readFolderSync } from '../../../base/files/readFolder.ts';
import { ignoredOutputFolders, vendoredFolders } from '../../../base/files/skippedFolders.ts';
import {
  addIgnoreFiles,
  type FolderIgnoreRules,
  isIgnored,
  loadInheritedRules,
  rulesForSubfolder,
} from './ignoreRules.ts';

/** The reason why a file or folder was not analysed. */
export type SkipReason =
  'binary' | 'failed' | 'generated' | 'incomplete' | 'large' | 'unreadable' | 'vendored';

export interface SkippedFile {
  /** The relative path, with forward slashes. */
  readonly path: string;
  readonly reason: SkipReason;
  readonly detail?: string;
}

/** Receives the paths that the walk does not yield. */
interface OmittedPathListener {
  /** Includes the files in ignored folders, except for build output. */
  readonly onIgnored: (path: string) => void;
  /** Receives symbolic links, sockets and other special files. */
  readonly onSpecial: (path: string) => void;
}

const versionControlFolders = new Set(['.git', '.hg', '.svn']);
const vendoringManifests = new Set([
  'go.mod',
  'go.work',
  'Gopkg.toml',
  'composer.json',
  'Gemfile',
  'Cargo.toml',
]);
const assetFolder = /(?:^|\/)(?:assets|public|static|webapp|wwwroot)\//;
/** The limit for one ignored folder with its subfolders. */
const maxIgnoredEntries = 10_000;

/**
 * Yields paths relative to `root` with forward slashes, folder by folder. It does not follow symbolic links.
 */
export async function* walkFiles(
  root: string,
  onSkipped: (skipped: SkippedFile) => void,
  omitted?: OmittedPathListener,
  onOtherCheckout?: (folder: string) => void,
): AsyncGenerator<string> {
  const pending: { readonly folder: string; readonly inheritedRules: FolderIgnoreRules }[] = [
    { folder: '', inheritedRules: await loadInheritedRules(root) },
  ];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { folder, inheritedRules } = next;
    const entries = readEntries(join(root, folder), folder, onSkipped);
    const names = entries.map(({ name }) => name);
    if (folder !== '' && names.includes('.git') && isOtherCheckout(root, join(root, folder))) {
      onOtherCheckout?.(folder);
      continue;
    }
    const rules = await addIgnoreFiles(inheritedRules, join(root, folder), names);
    const folders: typeof pending = [];
    for (const entry of entries) {
      const { name } = entry;
      const path = folder === '' ? name : `${folder}/${name}`;
      if (versionControlFolders.has(name)) continue;
      const isSearchedVendor = omitted !== undefined && name === 'vendor' && mayBeOwnCode(path, names);
      if (entry.isDirectory() && vendoredFolders.includes(name) && !isSearchedVendor)
        onSkipped({ path, reason: 'vendored' });
      else if (entry.isDirectory() && !isIgnored(rules, `${name}/`)) {
        folders.push({ folder: path, inheritedRules: rulesForSubfolder(rules, name) });
      } else if (entry.isFile() && !isIgnored(rules, name)) yield path;
      else if (omitted !== undefined) reportOmitted(root, { path, entry }, onSkipped, omitted);
    }
    pending.push(...folders.reverse());
  }
}

/** `vendor` is also a business term, so a search that must be complete needs evidence of dependencies. */
function mayBeOwnCode(path: string, siblings: readonly string[]): boolean {
  return !assetFolder.test(path) && !siblings.some((name) => vendoringManifests.has(name));
}

/** Reports an ignored or special entry. All contents of an ignored folder are ignored too. */
function reportOmitted(
  root: string,
  first: { readonly path: string; readonly entry: FolderEntry },
  onSkipped: (skipped: SkippedFile) => void,
  omitted: OmittedPathListener,
): void {
  const pending = [first];
  for (const { path, entry } of pending) {
    if (versionControlFolders.has(entry.name)) continue;
    if (entry.isFile()) omitted.onIgnored(path);
    else if (ignoredOutputFolders.includes(entry.name)) continue;
    else if (!entry.isDirectory()) omitted.onSpecial(path);
    else if (isOtherCheckout(root, join(root, path))) continue;
    else if (pending.length > maxIgnoredEntries) {
      onSkipped({ path: first.path, reason: 'large' });
      return;
    } else {
      const children = readEntries(join(root, path), path, onSkipped);
      // A virtual environment of Python can have any name.
      if (children.some(({ name }) => name === 'pyvenv.cfg')) continue;
      for (const child of children) pending.push({ path: `${path}/${child.name}`, entry: child });
    }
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
