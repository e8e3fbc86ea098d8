/**
 * Measures `cli.cjs lint` on large folders, without and with its cache, as a ratio to `rg -c topic` in the
 * same run. Without arguments, it measures long files and generated folders. `EDDY_CLI` names the `cli.cjs`
 * of another build.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { generatedFolders, generateFolder } from './lintFolders.ts';
import { measureLint, measureLongFiles } from './lintLongFiles.ts';
import { options } from './options.ts';
import { mebibyte, mebibytes, median, milliseconds, printHeading, printRow } from './resultTable.ts';

const rounds = options.rounds ?? 3;
const cli = process.env.EDDY_CLI ?? join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const hasRipgrep = spawnSync('rg', ['--version']).status === 0;

if (!existsSync(cli)) throw new Error('build first: npm run build');
const folderArguments = options.positionals;
if (folderArguments.length === 0) measureLongFiles(cli);
printHeading('lint of a folder', 'time', 'memory', 'ripgrep', 'ratio');
for (const folder of folderArguments) measure(basename(resolve(folder)), folder);
for (const folder of folderArguments.length === 0 ? generatedFolders : []) {
  const root = mkdtempSync(join(tmpdir(), 'eddy-bench-lint-'));
  try {
    generateFolder(root, folder);
    measure(`${folder.files.toLocaleString('en')} files ${folder.description}`, root);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

function measure(label: string, folder: string): void {
  const runs = Array.from({ length: rounds }, () => {
    const cache = mkdtempSync(join(tmpdir(), 'eddy-bench-cache-'));
    try {
      const searchMs = measureMs(() => spawnSync('rg', ['-c', 'topic', folder], { maxBuffer: 2 ** 28 }));
      return { searchMs, first: runLint(folder, cache), cached: runLint(folder, cache) };
    } finally {
      rmSync(cache, { recursive: true, force: true });
    }
  });
  const searchMs = median(runs.map((run) => run.searchMs));
  for (const kind of ['first', 'cached'] as const) {
    const timeMs = median(runs.map((run) => run[kind].timeMs));
    const memory = mebibytes(median(runs.map((run) => run[kind].sizeBytes)));
    const ripgrepColumns = hasRipgrep
      ? [milliseconds(searchMs), `${(timeMs / searchMs).toFixed(0)} times`]
      : ['not installed'];
    printRow(
      kind === 'first' ? label : '  again, with the cache',
      milliseconds(timeMs),
      memory,
      ...ripgrepColumns,
    );
  }
}

function runLint(folder: string, cache: string): { readonly timeMs: number; readonly sizeBytes: number } {
  const start = performance.now();
  const sizeBytes = measureLint(cli, folder, { ...process.env, EDDY_CACHE_DIR: cache }).mebibytes * mebibyte;
  return { timeMs: performance.now() - start, sizeBytes };
}

function measureMs(work: () => unknown): number {
  const startMs = performance.now();
  work();
  return performance.now() - startMs;
}
