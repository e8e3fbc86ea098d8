/**
 * `npm test`: builds, checks, and runs every test except interop, soak and wine. `node test/run.ts SUITE…`
 * runs only the named suites, with the same settings. Ends with "N passed, N failed", and with exit code 1 if
 * anything failed or a suite could not run.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installCodeServer } from '../scripts/codeServer.ts';
import { packagedVsix } from '../scripts/package.ts';
import { shellCommand } from '../scripts/shellCommand.ts';
import { findBrowser } from './e2e/browser.ts';
import { prepareExtensions } from './e2e/extensions.ts';

interface Result {
  readonly passed: number;
  readonly failed: readonly string[];
}

/** One process. */
interface Job {
  readonly suite: string;
  readonly run: () => Promise<Result>;
}

const root = join(import.meta.dirname, '..');
const endToEndTimeoutMs = 300_000;
/**
 * Conformance tests start the command line hundreds of times. The bundle starts several times faster than the
 * sources.
 */
const builtCluster = { EDDY_CLUSTER: process.env.EDDY_CLUSTER ?? 'dist' };

/** Jobs that keep a core busy. They run two at a time, the longest first. */
const computingJobs: readonly Job[] = [
  mochaJob('simulation', ['test/simulation/**/*.test.ts']),
  mochaJob('unit', [
    'test/unit/**/*.test.ts',
    '--ignore',
    'test/unit/{broker,client,clusters,host,server}/**',
  ]),
  mochaJob('unit', ['test/unit/broker/**/*.test.ts']),
  mochaJob('soak', ['test/simulation/{cluster,transactions,*Group}.test.ts'], { EDDY_SOAK: '1' }),
  scriptJob('types', 'check:types'),
  scriptJob('dead-code', 'check:dead'),
  scriptJob('lint', 'check:lint'),
  mochaJob('tidy', ['test/tidy.test.ts']),
];

/** Jobs that mostly wait for timeouts of the protocol. They all run at the same time, after the build. */
const waitingJobs: readonly Job[] = [
  mochaJob('unit', ['test/unit/{client,host}/**/*.test.ts']),
  mochaJob('unit', ['test/unit/{clusters,server}/**/*.test.ts']),
  mochaJob('conformance', ['test/conformance/*.test.ts'], builtCluster),
  mochaJob(
    'conformance',
    ['test/conformance/*/**/*.test.ts', '--ignore', '**/conformance/eddy/**'],
    builtCluster,
  ),
  mochaJob('conformance', ['test/conformance/eddy/[a-f]*.test.ts'], builtCluster),
  mochaJob(
    'conformance',
    ['test/conformance/eddy/**/*.test.ts', '--ignore', '**/eddy/[a-f]*.test.ts'],
    builtCluster,
  ),
  mochaJob('package', ['test/package/**/*.test.ts']),
  mochaJob('soak', ['test/conformance/eddy/crashes.test.ts'], { ...builtCluster, EDDY_SOAK: '1' }),
];

const suites = [...new Set([...computingJobs, ...waitingJobs].map(({ suite }) => suite)), 'e2e'];
const selected = process.argv.length > 2 ? process.argv.slice(2) : suites.filter((suite) => suite !== 'soak');
const unknown = selected.filter((suite) => !suites.includes(suite));
if (unknown.length > 0) {
  process.stderr.write(`Unknown suite: ${unknown.join(', ')}. The suites are ${suites.join(', ')}.\n`);
  process.exit(2);
}

// The cache saves type stripping and compilation in every process and thread, but it makes coverage
// imprecise.
if (!process.env.NODE_V8_COVERAGE) process.env.NODE_COMPILE_CACHE ??= join(root, 'node_modules/.cache/node');

const reportDirectory = mkdtempSync(join(tmpdir(), 'eddy-test-'));
let reportCount = 0;
const outcomes: (Result & { readonly suite: string; readonly startMs: number; readonly endMs: number })[] =
  [];
const retried: string[] = [];

const isSelected = ({ suite }: Job): boolean => selected.includes(suite);
await Promise.all([
  runJobs(computingJobs.filter(isSelected), 2),
  build().then(() => runJobs(waitingJobs.filter(isSelected), waitingJobs.length)),
]);
if (selected.includes('e2e')) await runEndToEnd();
rmSync(reportDirectory, { recursive: true, force: true });
process.exitCode = printSummary() ? 0 : 1;

/** Builds what the selected suites need. */
async function build(): Promise<void> {
  if (selected.includes('e2e')) {
    await runJobs([scriptJob('build', 'package')], 1);
  } else if (['conformance', 'package', 'soak'].some((suite) => selected.includes(suite))) {
    await runJobs([scriptJob('build', 'build', '--', '--production')], 1);
  }
}

/**
 * Runs three workbenches at a time, the slowest files first. Two would leave a core idle while tests wait for
 * timers of the cluster.
 */
async function runEndToEnd(): Promise<void> {
  // Install everything once, before several processes need it at the same time.
  installCodeServer((line) => process.stdout.write(`${line}\n`));
  process.env.CHROME_PATH = await findBrowser();
  const extensions = mkdtempSync(join(tmpdir(), 'eddy-extensions-'));
  try {
    prepareExtensions(extensions, packagedVsix);
    process.env.EDDY_TEST_EXTENSIONS = extensions;
    const slowest = ['product', 'learn', 'windows', 'remote', 'schemas', 'dashboard'].map((name) =>
      join('test', 'e2e', `${name}.test.ts`),
    );
    const files = new Set([...slowest, ...globSync('test/e2e/*.test.ts', { cwd: root })]);
    await runJobs([...files].map(endToEndJob), 3);
  } finally {
    rmSync(extensions, { recursive: true, force: true });
  }
}

/**
 * The tests of a file depend on each other, so a single test cannot be retried. The file stops at its first
 * failure, and runs once more in a new workbench. No other suite has a retry.
 */
function endToEndJob(file: string): Job {
  const { suite, run } = mochaJob('e2e', [file, '--bail', '--timeout', String(endToEndTimeoutMs)]);
  return {
    suite,
    async run() {
      const first = await run();
      retried.push(...first.failed);
      return first.failed.length === 0 ? first : await run();
    },
  };
}

async function runJobs(jobs: readonly Job[], concurrency: number): Promise<void> {
  const queue = jobs.values();
  const work = async (): Promise<void> => {
    for (const { suite, run } of queue) {
      const startMs = performance.now();
      const result = await run();
      outcomes.push({ ...result, suite, startMs, endMs: performance.now() });
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));
}

/** An npm script, which counts as one test. */
function scriptJob(suite: string, ...args: readonly string[]): Job {
  return {
    suite,
    async run() {
      const succeeded = await runProcess(suite, 'npm', ['run', '--silent', ...args], {});
      return succeeded ? { passed: 1, failed: [] } : { passed: 0, failed: [suite] };
    },
  };
}

/**
 * A mocha process with the settings in package.json. It has failed if it ends without a report, whatever its
 * exit code is.
 */
function mochaJob(suite: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Job {
  const title = `${suite}: ${args[0]}`;
  const mocha = ['node_modules/mocha/bin/mocha.js', '--reporter', join(root, 'test/reporter.cjs')];
  return {
    suite,
    async run() {
      const report = join(reportDirectory, `${++reportCount}.json`);
      const succeeded = await runProcess(title, process.execPath, [...mocha, ...args], {
        ...env,
        EDDY_TEST_REPORT: report,
      });
      const result = readReport(report);
      const isUnexplained = result.failed.length === 0 && (result.passed === 0 || !succeeded);
      return isUnexplained ? { ...result, failed: [title] } : result;
    },
  };
}

/**
 * Prints the output when the process has ended, so that parallel jobs do not mix their lines. Returns whether
 * it succeeded.
 */
async function runProcess(
  title: string,
  command: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<boolean> {
  const startMs = performance.now();
  const stdio: ['ignore', 'pipe', 'pipe'] = ['ignore', 'pipe', 'pipe'];
  const child = spawn(...shellCommand(command, args, { cwd: root, stdio, env: { ...process.env, ...env } }));
  const output: string[] = [];
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => output.push(text));
  const [status] = await once(child, 'close');
  process.stdout.write(`\n== ${title} (${formatSeconds(performance.now() - startMs)})\n${output.join('')}`);
  return status === 0;
}

function readReport(report: string): Result {
  try {
    return JSON.parse(readFileSync(report, 'utf8')) as Result;
  } catch {
    return { passed: 0, failed: [] };
  }
}

/** Returns whether the run has passed. */
function printSummary(): boolean {
  const lines = ['', '== time from the first start to the last end of each suite (suites overlap)'];
  for (const suite of new Set(outcomes.map((outcome) => outcome.suite))) {
    const jobs = outcomes.filter((outcome) => outcome.suite === suite);
    const durationMs =
      Math.max(...jobs.map(({ endMs }) => endMs)) - Math.min(...jobs.map(({ startMs }) => startMs));
    lines.push(`${suite.padEnd(12)}${formatSeconds(durationMs).padStart(6)}`);
  }
  lines.push(`${'total'.padEnd(12)}${formatSeconds(performance.now()).padStart(6)}`);
  const passed = outcomes.reduce((sum, outcome) => sum + outcome.passed, 0);
  const failed = outcomes.flatMap((outcome) => outcome.failed);
  lines.push(...retried.map((test) => `\nretried: ${test}`), ...failed.map((test) => `\nfailed: ${test}`));
  process.stdout.write(`${lines.join('\n')}\n\n${passed} passed, ${failed.length} failed\n`);
  return failed.length === 0 && passed > 0;
}

function formatSeconds(durationMs: number): string {
  return `${Math.round(durationMs / 1000)} s`;
}
