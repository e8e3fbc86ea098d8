/**
 * Which files and folders ignore files leave: `.gitignore` as Git reads it, and `.ignore`, which holds for
 * tools that search. It goes down folder by folder, since a folder that is ignored hides all that lies in it.
 */
import { readFile, stat } from 'node:fs/promises';
import { dirname, join, relative, resolve, sep } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { decodeText } from '../base/decodeText.ts';
import { readGitMetadata } from './gitFolder.ts';

/** The rules of one ignore file. */
interface IgnoreFile {
  readonly rules: Ignore;
  /** How long the path of the folder is that its patterns are relative to. */
  readonly basePathLength: number;
  /** Git's own do not hold for what Git tracks. */
  readonly isGitIgnore: boolean;
}

/** What holds for the things in a folder. */
export interface FolderIgnoreRules {
  /** The folder's path: '' or `a/b/`. */
  readonly path: string;
  /** Those that lie deeper come first, and win. */
  readonly files: readonly IgnoreFile[];
  /** Git ignores the folder: nothing is left but what it tracks all the same. */
  readonly isIgnored: boolean;
  readonly tracked: ReadonlySet<string>;
  /** How long the path of the folder is that tracked paths are relative to. */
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
 * What the repository says that the folder is part of, without what lies in the folder itself. Nothing when
 * it says that the folder is to be ignored: somebody has asked for it all the same.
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

/** The top folder of the repository that a file or folder is part of. */
export async function findWorkTree(path: string): Promise<string | undefined> {
  let folder = resolve(path);
  while (!(await pathExists(join(folder, '.git')))) {
    if (dirname(folder) === folder) return undefined;
    folder = dirname(folder);
  }
  return folder;
}

/** Adds what the folder's own files say. `names` are what lies in it, where that is known. */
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
      files: [
        ...parseIgnoreFile(decodeText(bytes)?.text ?? '', basePathLength, isGitIgnore),
        ...result.files,
      ],
    };
  }
  return result;
}

/** What the folder's files say of a thing in it; the name of a folder ends in `/`. */
export function isIgnored(rules: FolderIgnoreRules, name: string): boolean {
  const path = (rules.path + name).slice(rules.workTreePathLength).replace(/\/$/, '');
  return matchesRules(rules, name, rules.tracked.has(path));
}

/** What holds in a folder of the folder, before its own files are read. */
export function rulesForSubfolder(rules: FolderIgnoreRules, name: string): FolderIgnoreRules {
  const path = `${rules.path}${name}/`;
  if (matchesRules(rules, `${name}/`, false)) {
    return { ...rules, path, files: rules.files.filter(({ isGitIgnore }) => !isGitIgnore), isIgnored: true };
  }
  // Where a deeper file has taken the folder back, the others must not hide what lies in it on the folder's
  // account.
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

/** None for a file without a pattern. */
function parseIgnoreFile(text: string, basePathLength: number, isGitIgnore: boolean): readonly IgnoreFile[] {
  return /^[^#\r\n]/m.test(text) ? [{ rules: createMatcher(text), basePathLength, isGitIgnore }] : [];
}

/** Case counts, as it does for Git where it matters. */
function createMatcher(patterns: string | Ignore): Ignore {
  return ignore({ ignorecase: false }).add(patterns);
}

function pathExists(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    () => false,
  );
}
