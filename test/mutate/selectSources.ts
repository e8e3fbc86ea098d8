/** Selects the source lines to mutate, by their paths and by the changes since a commit. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';

export interface SelectedSource {
  /** The path relative to the project, with forward slashes. */
  readonly file: string;
  /** The selected line numbers, which start at 1. Without them, the whole file is selected. */
  readonly lines?: ReadonlySet<number>;
}

const maxGitOutputBytes = 64 * 1024 * 1024;

/** Uncommitted changes and untracked files count as changed since the commit. */
export function selectSources(
  paths: readonly string[],
  since: string | undefined,
): readonly SelectedSource[] {
  if (since === undefined)
    return listProjectFiles(paths)
      .filter(isSource)
      .map((file) => ({ file }));
  const changed = listPaths(['diff', '-z', '--name-only', '--diff-filter=d', since, '--', ...paths]);
  const untracked = listPaths(['ls-files', '-z', '--others', '--exclude-standard', '--', ...paths]);
  return [
    ...changed.filter(isSource).map((file) => ({ file, lines: findChangedLines(file, since) })),
    ...untracked.filter(isSource).map((file) => ({ file })),
  ];
}

/** Returns the files of the work tree that Git does not ignore. */
export function listProjectFiles(paths: readonly string[]): readonly string[] {
  const files = listPaths(['ls-files', '-z', '--cached', '--others', '--exclude-standard', '--', ...paths]);
  return files.filter((file) => existsSync(file));
}

function isSource(file: string): boolean {
  return /^(src|webview)\/.*(?<!\.d)\.ts$/.test(file);
}

function findChangedLines(file: string, since: string): ReadonlySet<number> {
  const diff = runGit(['diff', '--no-color', '--no-ext-diff', '--unified=0', since, '--', file]);
  const lines = new Set<number>();
  for (const [, first, count = '1'] of diff.matchAll(/^@@ \S+ \+(\d+)(?:,(\d+))? @@/gm))
    for (let index = 0; index < Number(count); index++) lines.add(Number(first) + index);
  return lines;
}

function listPaths(args: readonly string[]): readonly string[] {
  return runGit(args).split('\0').slice(0, -1).sort();
}

function runGit(args: readonly string[]): string {
  return execFileSync('git', args, { encoding: 'utf8', stdio: 'pipe', maxBuffer: maxGitOutputBytes });
}
