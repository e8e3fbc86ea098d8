/**
 * Applies `.gitignore` files as Git does, and `.ignore` files as search tools do. The rules are built folder
 * by folder, because ignoring a folder also ignores its contents.
 */

import { readFile, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { containsPath } from '../../../base/files/containsPath.ts';
import { decodeTextOrEmpty } from '../../../base/text/decodeText.ts';
import { readGitMetadata } from './gitMetadata.ts';

/** The rules of one ignore file. */
interface IgnoreFile {
  readonly rules: Ignore;
  /** The patterns are relative to a base folder. This is the length of that folder's path. */
  readonly basePathLength: number;
  /** True for `.gitignore` and `info/exclude`, which do not apply to tracked files. */
  readonly isGitIgnore: boolean;
}

/** The ignore rules that apply to the entries of a folder. */
export interface FolderIgnoreRules {
  /** The folder's path: '' or `a/b/`. */
  readonly path: string;
  /** The ignore files in order of precedence, deepest first. */
  readonly files: readonly IgnoreFile[];
  /** True if Git ignores the folder. Only its tracked files are scanned. */
  readonly isIgnored: boolean;
  readonly tracked: ReadonlySet<string>;
  /** The length of the path of the Git work tree. The paths in `tracked` are relative to the work tree. */
  readonly workTreePathLength: number;
}

const noRules: FolderIgnoreRules = {
  path: '',
  files: [],
  isIgnored: false,
  tracked: new Set(),
  workTreePathLength: 0,
};

/**
 * Returns the rules that a folder inherits from its parent folders in the repository. If those rules ignore
 * the folder itself, they are all dropped, because the user explicitly chose to scan this folder.
 */
export async function loadInheritedRules(folder: string): Promise<FolderIgnoreRules> {
  let current = await findWorkTree(folder);
  if (current === undefined) return noRules;
  let rules = noRules;
  for (const name of relative(current, resolve(folder))
    .split(sep)
    .filter((part) => part !== '')) {
    rules = await addIgnoreFiles(rules, current);
    if (matchesRules(rules, `${name}/`, false)) return noRules;
    rules = rulesForSubfolder(rules, name);
    current = join(current, name);
  }
  return rules;
}

/** Returns the root of the Git work tree that contains a file or folder. */
export async function findWorkTree(path: string): Promise<string | undefined> {
  let folder = resolve(path);
  while (!(await pathExists(join(folder, '.git')))) {
    if (dirname(folder) === folder) return undefined;
    folder = dirname(folder);
  }
  return folder;
}

/**
 * Adds the rules from the folder's own ignore files. `names` lists the folder's entries, if the caller knows
 * them.
 */
export async function addIgnoreFiles(
  rules: FolderIgnoreRules,
  folder: string,
  names: readonly string[] = ['.git', '.gitignore', '.ignore'],
): Promise<FolderIgnoreRules> {
  const basePathLength = rules.path.length;
  let result = rules;
  if (names.includes('.git') && (await pathExists(join(folder, '.git')))) {
    const { exclude, tracked } = await readGitMetadata(folder);
    const nonGitFiles = rules.files.filter(({ isGitIgnore }) => !isGitIgnore);
    const files = [...parseIgnoreFile(exclude, basePathLength, true), ...nonGitFiles];
    result = { path: rules.path, files, isIgnored: false, tracked, workTreePathLength: basePathLength };
  }
  for (const name of ['.gitignore', '.ignore']) {
    const isGitIgnore = name === '.gitignore';
    if (!names.includes(name) || (isGitIgnore && result.isIgnored)) continue;
    const bytes = await readFile(join(folder, name)).catch(() => new Uint8Array());
    result = {
      ...result,
      files: [...parseIgnoreFile(decodeTextOrEmpty(bytes), basePathLength, isGitIgnore), ...result.files],
    };
  }
  return result;
}

/** Returns true if an entry of the folder is ignored. The name of a subfolder must end in `/`. */
export function isIgnored(rules: FolderIgnoreRules, name: string): boolean {
  const path = (rules.path + name).slice(rules.workTreePathLength).replace(/\/$/, '');
  return matchesRules(rules, name, rules.tracked.has(path));
}

/**
 * Returns the files that are ignored, or that link to an ignored file.
 * @param paths absolute paths
 */
export async function findIgnoredFiles(root: string, paths: readonly string[]): Promise<ReadonlySet<string>> {
  const realRoot = await realpath(root);
  const rootRules = await addIgnoreFiles(await loadInheritedRules(realRoot), realRoot);
  const ignored = new Set<string>();
  for (const path of paths) {
    const target = await realpath(path).catch(() => undefined);
    if (target === undefined || !containsPath(realRoot, target)) continue;
    let rules = rootRules;
    let folder = realRoot;
    for (const name of relative(realRoot, target).split(sep).slice(0, -1)) {
      folder = join(folder, name);
      rules = await addIgnoreFiles(rulesForSubfolder(rules, name), folder);
    }
    if (isIgnored(rules, basename(target))) ignored.add(path);
  }
  return ignored;
}

/** Returns the rules for a subfolder, before its own ignore files are read. */
export function rulesForSubfolder(rules: FolderIgnoreRules, name: string): FolderIgnoreRules {
  const path = `${rules.path}${name}/`;
  if (matchesRules(rules, `${name}/`, false)) {
    return { ...rules, path, files: rules.files.filter(({ isGitIgnore }) => !isGitIgnore), isIgnored: true };
  }
  // An ignore file in an outer folder may exclude this folder, while a deeper ignore file includes it again.
  // Add a negated pattern to the outer rules, so that they do not exclude the folder's contents.
  const files = rules.files.map((file) => {
    const folder = path.slice(file.basePathLength);
    if (!file.rules.test(folder).ignored) return file;
    const negation = `!/${folder.replace(/[\\*?[ ]/g, '\\$&')}`;
    return { ...file, rules: createMatcher(file.rules).add(negation) };
  });
  return { ...rules, path, files };
}

function matchesRules(
  { path, files, isIgnored: isFolderIgnored }: FolderIgnoreRules,
  name: string,
  isTracked: boolean,
): boolean {
  for (const { rules, basePathLength, isGitIgnore } of files) {
    if (isGitIgnore && isTracked) continue;
    const { ignored, unignored } = rules.test((path + name).slice(basePathLength));
    if (ignored || unignored) return ignored;
  }
  return isFolderIgnored && !isTracked;
}

/** Returns an empty list if the file has no patterns. */
function parseIgnoreFile(text: string, basePathLength: number, isGitIgnore: boolean): readonly IgnoreFile[] {
  return /^[^#\r\n]/m.test(text) ? [{ rules: createMatcher(text), basePathLength, isGitIgnore }] : [];
}

/** Creates a case-sensitive matcher, as Git uses on case-sensitive file systems. */
function createMatcher(patterns: string | Ignore): Ignore {
  return ignore({ ignorecase: false }).add(patterns);
}

function pathExists(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    () => false,
  );
}
