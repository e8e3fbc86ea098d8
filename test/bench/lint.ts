/**
 * Measures `cli.cjs lint` on large folders, without and with its cache, as a ratio to `rg -c topic` in the
 * same run. Without arguments, it measures long files and generated folders. `EDDY_CLI` names the `cli.cjs`
 * of another build.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { generate, generatedFolders } from './lintFolders.ts';
import { costOf, measureLongFiles } from './lintLongFiles.ts';
import { heading, mebibyte, mebibytes, median, milliseconds, say } from './say.ts';

const rounds = 3;
const cli = process.env.EDDY_CLI ?? join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const hasRipgrep = spawnSync('rg', ['--version']).status === 0;

if (!existsSync(cli)) throw new Error('build first: npm run build');
const givenFolders = process.argv.slice(2);
if (givenFolders.length === 0) measureLongFiles(cli);
heading('lint of a folder', 'time', 'memory', 'ripgrep', 'ratio');
for (const folder of givenFolders) measure(basename(resolve(folder)), folder);
for (const folder of givenFolders.length === 0 ? generatedFolders : []) {
  const root = mkdtempSync(join(tmpdir(), 'eddy-bench-lint-'));
  try {
    generate(root, folder);
    measure(`${folder.files.toLocaleString('en')} files ${folder.what}`, root);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

function measure(label: string, folder: string): void {
  const runs = Array.from({ length: rounds }, () => {
    const cache = mkdtempSync(join(tmpdir(), 'eddy-bench-cache-'));
    try {
      const searchMs = timeOf(() => spawnSync('rg', ['-c', 'topic', folder], { maxBuffer: 2 ** 28 }));
      return { searchMs, first: runLint(folder, cache), cached: runLint(folder, cache) };
    } finally {
      rmSync(cache, { recursive: true, force: true });
    }
  });
  const searchMs = median(runs.map((run) => run.searchMs));
  for (const kind of ['first', 'cached'] as const) {
    const timeMs = median(runs.map((run) => run[kind].timeMs));
    const memory = mebibytes(median(runs.map((run) => run[kind].sizeBytes)));
    const peer = hasRipgrep
      ? [milliseconds(searchMs), `${(timeMs / searchMs).toFixed(0)} times`]
      : ['not installed'];
    say(kind === 'first' ? label : '  again, with the cache', milliseconds(timeMs), memory, ...peer);
  }
}

function runLint(folder: string, cache: string): { readonly timeMs: number; readonly sizeBytes: number } {
  const start = performance.now();
  const sizeBytes = costOf(cli, folder, { ...process.env, EDDY_CACHE_DIR: cache }).mebibytes * mebibyte;
  return { timeMs: performance.now() - start, sizeBytes };
}

function timeOf(work: () => unknown): number {
  const began = performance.now();
  work();
  return performance.now() - began;
}
