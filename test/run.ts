/**
 * `node test/run.ts [SUITE…]` runs the named suites of `runner/suites.ts`, by default the quick ones of
 * `npm test`. Ends with "N passed, N failed", and with exit code 1 if anything failed or could not run.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Job, type Suite, selectJobs, suiteNames } from './runner/suites.ts';
import { TestRun } from './runner/testRun.ts';

const suitesWithBundles: readonly Suite[] = [
  'browser',
  'clients',
  'full',
  'package',
  'protocol',
  'releases',
  'soak',
];

const names = process.argv.length > 2 ? process.argv.slice(2) : ['quick'];
const unknown = names.filter((name) => !suiteNames.includes(name));
if (unknown.length > 0) {
  process.stderr.write(`Unknown suite: ${unknown.join(', ')}. The suites are ${suiteNames.join(', ')}.\n`);
  process.exit(2);
}

// The cache saves type stripping and compilation in every process and thread, but it makes coverage
// imprecise.
if (!process.env.NODE_V8_COVERAGE)
  process.env.NODE_COMPILE_CACHE ??= join(import.meta.dirname, '../node_modules/.cache/node');

const jobs = selectJobs(names);
const run = new TestRun(jobs);
const isBuilt = build();
await runInParallel(jobs.filter(({ suite }) => suite !== 'soak' && suite !== 'releases'));
// The replay keeps both cores busy by itself.
await runInParallel(jobs.filter(({ suite }) => suite === 'releases'));
// The time limits of the soak tests are for a machine that runs nothing else.
await runInParallel(jobs.filter(({ suite }) => suite === 'soak'));
await runInBrowser(jobs.filter(({ suite }) => suite === 'e2e' || suite === 'browser'));
process.env.EDDY_WORKBENCH = 'oldest';
await runInBrowser(jobs.filter(({ suite }) => suite === 'oldest'));
process.exitCode = run.finish() ? 0 : 1;

/** Builds what the selected suites need. Returns false if the build has failed. */
async function build(): Promise<boolean> {
  const needsVsix = jobs.some(({ kind }) => kind === 'workbench');
  if (!needsVsix && !jobs.some(({ suite }) => suitesWithBundles.includes(suite))) return true;
  const script = needsVsix ? 'package' : 'build -- --production';
  return run.runAll(
    [{ suite: 'build', kind: 'computing', title: `npm run ${script}`, script, files: [] }],
    1,
  );
}

async function runInParallel(selected: readonly Job[]): Promise<void> {
  const computing = selected.filter(({ kind }) => kind === 'computing');
  const waiting = selected.filter(({ kind }) => kind === 'waiting');
  const runWaiting = async () => (await isBuilt) && (await run.runAll(waiting, waiting.length));
  await Promise.all([run.runAll(computing, 2), runWaiting()]);
}

/** Runs three browsers at a time. Two would leave a core idle while tests wait for timers of the cluster. */
async function runInBrowser(selected: readonly Job[]): Promise<void> {
  if (selected.length === 0 || !(await isBuilt)) return;
  const { findBrowser } = await import('./e2e/browser.ts');
  // Install everything once, before several processes need it at the same time.
  process.env.CHROME_PATH = await findBrowser();
  const extensions = mkdtempSync(join(tmpdir(), 'eddy-extensions-'));
  try {
    if (selected.some(({ kind }) => kind === 'workbench')) await prepareWorkbench(extensions);
    await run.runAll(selected, 3);
  } finally {
    rmSync(extensions, { recursive: true, force: true });
  }
}

async function prepareWorkbench(extensions: string): Promise<void> {
  const { codeServerCache, hasCodeServer } = await import('../scripts/codeServer.ts');
  const { packagedVsix } = await import('../scripts/package.ts');
  const { prepareExtensions } = await import('./e2e/extensions.ts');
  if (!hasCodeServer())
    run.print(`Installing the VS Code workbench into ${codeServerCache}; this happens once.`);
  await prepareExtensions(extensions, packagedVsix);
  process.env.EDDY_TEST_EXTENSIONS = extensions;
}
