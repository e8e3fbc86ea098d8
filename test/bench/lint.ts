/**
 * What it costs to lint a large folder: `cli.cjs lint` on some thousand generated files, as a ratio to `rg -il kafka` on the same
 * files in the same run. Before that, what long files cost. `EDDY_CLI` names another build's `cli.cjs` to compare with.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { generate, generatedFolders } from './lintFolders.ts';
import { costOf, measureLongFiles } from './lintLongFiles.ts';
import { heading, mebibyte, mebibytes, median, milliseconds, say } from './say.ts';

const rounds = 3;
const cli = process.env.EDDY_CLI ?? join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const hasRipgrep = spawnSync('rg', ['--version']).status === 0;

if (!existsSync(cli)) throw new Error('build first: npm run build');
measureLongFiles(cli);
heading('lint of a folder', 'time', 'memory', 'ripgrep', 'ratio');
for (const folder of generatedFolders) {
  const root = mkdtempSync(join(tmpdir(), 'eddy-bench-lint-'));
  try {
    generate(root, folder);
    say(`${folder.files.toLocaleString('en')} files ${folder.what}`, ...measure(root));
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

function measure(folder: string): readonly string[] {
  const lint: number[] = [];
  const memory: number[] = [];
  const search: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    lint.push(timeOf(() => memory.push(costOf(cli, folder).mebibytes * mebibyte)));
    search.push(timeOf(() => spawnSync('rg', ['-il', 'kafka', folder], { maxBuffer: 2 ** 28 })));
  }
  const peer = [milliseconds(median(search)), `${(median(lint) / median(search)).toFixed(1)} times`];
  return [milliseconds(median(lint)), mebibytes(median(memory)), ...(hasRipgrep ? peer : ['not installed'])];
}

function timeOf(work: () => unknown): number {
  const began = performance.now();
  work();
  return performance.now() - began;
}
