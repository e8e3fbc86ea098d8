/** Compares the plan of `cli.cjs rename` with a cached `lint` of the same folder. The target ratio is at most 2. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { generateFolder, mixedKinds } from './lintFolders.ts';
import { options } from './options.ts';
import { median, milliseconds, printHeading, printRow } from './resultTable.ts';

const cli = process.env.EDDY_CLI ?? join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
if (!existsSync(cli)) throw new Error('build first: npm run build');
const directory = mkdtempSync(join(tmpdir(), 'eddy-bench-rename-'));
const root = join(directory, 'project');
const description = '10,000 files, a topic in every twelfth';

try {
  generateFolder(root, { description, files: 10_000, topicInterval: 12, kinds: mixedKinds });
  // The first run fills the cache.
  measureMs('lint');
  const runs = Array.from({ length: options.rounds ?? 3 }, () => ({
    lintMs: measureMs('lint'),
    renameMs: measureMs('rename', 'shop.area0.event.thing_0.v1', 'shop.area0.event.renamed.v1'),
  }));
  const lintMs = median(runs.map((run) => run.lintMs));
  const renameMs = median(runs.map((run) => run.renameMs));
  printHeading('plan of a rename', 'time', 'cached lint', 'ratio');
  printRow(
    description,
    milliseconds(renameMs),
    milliseconds(lintMs),
    `${(renameMs / lintMs).toFixed(2)} times`,
  );
} finally {
  rmSync(directory, { recursive: true, force: true });
}

function measureMs(...args: readonly string[]): number {
  const env = { ...process.env, EDDY_CACHE_DIR: join(directory, 'cache') };
  const startMs = performance.now();
  const { status, stderr } = spawnSync(process.execPath, [cli, ...args], {
    cwd: root,
    env,
    encoding: 'utf8',
  });
  assert.equal(status, 0, stderr);
  return performance.now() - startMs;
}
