/** Builds and installs what some jobs need, and runs them in the order of their suites. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Job, Suite } from './suites.ts';
import type { TestRun } from './testRun.ts';

const suitesWithBundles: readonly Suite[] = [
  'browser',
  'clients',
  'full',
  'interop',
  'package',
  'protocol',
  'releases',
  'soak',
];

/**
 * The replay of releases keeps both cores busy. The time limits of the soak and interop tests are for a
 * machine that runs little else. The Wine tests rebuild the bundles.
 */
const exclusiveSuites: readonly Suite[] = ['releases', 'soak', 'interop', 'wine'];

export async function runSuites(run: TestRun, jobs: readonly Job[]): Promise<void> {
  // The cache saves type stripping and compilation in every process and thread, but it makes coverage
  // imprecise.
  if (!process.env.NODE_V8_COVERAGE)
    process.env.NODE_COMPILE_CACHE ??= join(import.meta.dirname, '../../node_modules/.cache/node');

  const isBuilt = build(run, jobs);
  const jobsOf = (...suites: readonly Suite[]): readonly Job[] =>
    jobs.filter(({ suite }) => suites.includes(suite));
  const sharedJobs = jobs.filter(({ suite }) => !exclusiveSuites.includes(suite));
  await runInParallel(run, isBuilt, sharedJobs);
  for (const suite of exclusiveSuites) await runInParallel(run, isBuilt, jobsOf(suite));
  await runInBrowser(run, isBuilt, jobsOf('e2e', 'browser'));
  process.env.EDDY_WORKBENCH = 'oldest';
  await runInBrowser(run, isBuilt, jobsOf('oldest'));
}

/** Builds what the selected suites need. Returns false if the build has failed. */
async function build(run: TestRun, jobs: readonly Job[]): Promise<boolean> {
  const needsVsix = jobs.some(({ kind }) => kind === 'workbench');
  if (!needsVsix && !jobs.some(({ suite }) => suitesWithBundles.includes(suite))) return true;
  const script = needsVsix ? 'package' : 'build -- --production';
  return run.runAll(
    [{ suite: 'build', kind: 'computing', title: `npm run ${script}`, script, files: [] }],
    1,
  );
}

async function runInParallel(
  run: TestRun,
  isBuilt: Promise<boolean>,
  selected: readonly Job[],
): Promise<void> {
  const computing = selected.filter(({ kind }) => kind === 'computing');
  const waiting = selected.filter(({ kind }) => kind === 'waiting');
  const runWaiting = async () => (await isBuilt) && (await run.runAll(waiting, waiting.length));
  await Promise.all([run.runAll(computing, 2), runWaiting()]);
}

/** Runs three browsers at a time. Two would leave a core idle while tests wait for timers of the cluster. */
async function runInBrowser(
  run: TestRun,
  isBuilt: Promise<boolean>,
  selected: readonly Job[],
): Promise<void> {
  if (selected.length === 0 || !(await isBuilt)) return;
  const { findBrowser } = await import('../e2e/browser.ts');
  // Install everything once, before several processes need it at the same time.
  process.env.CHROME_PATH = await findBrowser();
  const extensions = mkdtempSync(join(tmpdir(), 'eddy-extensions-'));
  try {
    if (selected.some(({ kind }) => kind === 'workbench')) await prepareWorkbench(run, extensions);
    await run.runAll(selected, 3);
  } finally {
    rmSync(extensions, { recursive: true, force: true });
  }
}

async function prepareWorkbench(run: TestRun, extensions: string): Promise<void> {
  const { codeServerCache, hasCodeServer } = await import('../../scripts/codeServer.ts');
  const { packagedVsix } = await import('../../scripts/package.ts');
  const { prepareExtensions } = await import('../e2e/extensions.ts');
  if (!hasCodeServer())
    run.print(`Installing the VS Code workbench into ${codeServerCache}; this happens once.`);
  await prepareExtensions(extensions, packagedVsix);
  process.env.EDDY_TEST_EXTENSIONS = extensions;
}
