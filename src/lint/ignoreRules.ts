/**
 * Which files and folders ignore files leave: `.gitignore` as Git reads it, and `.ignore`, which holds for
 * tools that search. It goes down folder by folder, since a folder that is ignored hides all that lies in it.
 */
import { readFile, stat } from 'node:fs/promises';
import { dirname, join, relative, resolve, sep } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { decodeText } from '../base/decodeText.ts';
import { gitFolderOf } from './gitFolder.ts';

/** The rules of one ignore file. */
interface IgnoreFile {
  readonly rules: Ignore;
  /** How long the path of the folder is that its patterns are relative to. */
  readonly from: number;
  /** Git's own do not hold for what Git tracks. */
  readonly isGits: boolean;
}

/** What holds for the things in a folder. */
export interface FolderRules {
  /** The folder's path: '' or `a/b/`. */
  readonly path: string;
  /** Those that lie deeper come first, and win. */
  readonly files: readonly IgnoreFile[];
  /** Git ignores the folder: nothing is left but what it tracks all the same. */
  readonly isIgnored: boolean;
  readonly tracked: ReadonlySet<string>;
  /** How long the path of the folder is that tracked paths are relative to. */
  readonly trackedFrom: number;
}

const noRules: FolderRules = { path: '', files: [], isIgnored: false, tracked: new Set(), trackedFrom: 0 };

/**
 * What the repository says that the folder is part of, without what lies in the folder itself. Nothing when
 * it says that the folder is to be ignored: somebody has asked for it all the same.
 */
export async function rulesAbove(folder: string): Promise<FolderRules> {
  let above = await workTreeOf(folder);
  if (above === undefined) return noRules;
  let rules = noRules;
  for (const name of relative(above, resolve(folder))
    .split(sep)
    .filter((part) => part !== '')) {
    rules = await withFilesOf(rules, above);
    if (isHidden(rules, `${name}/`, false)) return noRules;
    rules = rulesBelow(rules, name);
    above = join(above, name);
  }
  return rules;
}

/** The top folder of the repository that a file or folder is part of. */
export async function workTreeOf(path: string): Promise<string | undefined> {
  let folder = resolve(path);
  while (!(await isThere(join(folder, '.git')))) {
    if (dirname(folder) === folder) return undefined;
    folder = dirname(folder);
  }
  return folder;
}

/** Adds what the folder's own files say. `names` are what lies in it, where that is known. */
export async function withFilesOf(
  rules: FolderRules,
  folder: string,
  names: readonly string[] = ['.git', '.gitignore', '.ignore'],
): Promise<FolderRules> {
  const from = rules.path.length;
  let all = rules;
  if (names.includes('.git') && (await isThere(join(folder, '.git')))) {
    const { exclude, tracked } = await gitFolderOf(folder);
    const others = rules.files.filter(({ isGits }) => !isGits);
    const files = [...fileOf(exclude, from, true), ...others];
    all = { path: rules.path, files, isIgnored: false, tracked, trackedFrom: from };
  }
  for (const name of ['.gitignore', '.ignore']) {
    const isGits = name === '.gitignore';
    if (!names.includes(name) || (isGits && all.isIgnored)) continue;
    const bytes = await readFile(join(folder, name)).catch(() => new Uint8Array());
    all = { ...all, files: [...fileOf(decodeText(bytes)?.text ?? '', from, isGits), ...all.files] };
  }
  return all;
}

/** What the folder's files say of a thing in it; the name of a folder ends in `/`. */
export function isIgnored(rules: FolderRules, name: string): boolean {
  const path = (rules.path + name).slice(rules.trackedFrom).replace(/\/$/, '');
  return isHidden(rules, name, rules.tracked.has(path));
}

/** What holds in a folder of the folder, before its own files are read. */
export function rulesBelow(rules: FolderRules, name: string): FolderRules {
  const path = `${rules.path}${name}/`;
  if (isHidden(rules, `${name}/`, false)) {
    return { ...rules, path, files: rules.files.filter(({ isGits }) => !isGits), isIgnored: true };
  }
  // Where a deeper file has taken the folder back, the others must not hide what lies in it on the folder's
  // account.
  const files = rules.files.map((file) => {
    const folder = path.slice(file.from);
    if (!file.rules.test(folder).ignored) return file;
    const back = `!/${folder.replace(/[\\*?[ ]/g, '\\$&')}`;
    return { ...file, rules: rulesOf(file.rules).add(back) };
  });
  return { ...rules, path, files };
}

function isHidden(
  { path, files, isIgnored: isOutside }: FolderRules,
  name: string,
  isTracked: boolean,
): boolean {
  for (const { rules, from, isGits } of files) {
    if (isGits && isTracked) continue;
    const { ignored, unignored } = rules.test((path + name).slice(from));
    if (ignored || unignored) return ignored;
  }
  return isOutside && !isTracked;
}

/** None for a file without a pattern. */
function fileOf(text: string, from: number, isGits: boolean): readonly IgnoreFile[] {
  return /^[^#\r\n]/m.test(text) ? [{ rules: rulesOf(text), from, isGits }] : [];
}

/** Case counts, as it does for Git where it matters. */
function rulesOf(patterns: string | Ignore): Ignore {
  return ignore({ ignorecase: false }).add(patterns);
}

function isThere(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    () => false,
  );
}
