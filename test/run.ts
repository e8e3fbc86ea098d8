/**
 * `npm test`: builds, packages, and runs every test but interop, fast ones first. Ends with "N passed, N failed",
 * and with exit code 1 when anything failed or a suite could not run.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installCodeServer } from '../scripts/codeServer.ts';
import { packagedVsix } from '../scripts/package.ts';

interface Suite {
  readonly name: string;
  /** Each part is a mocha of its own. They run at the same time, which is worth it where tests mostly wait. */
  readonly parts: readonly (readonly string[])[];
  readonly timeoutMs: number;
  /** How often a failed test may be tried again: only where other people's programs set the pace. */
  readonly retries: number;
}

const suites: readonly Suite[] = [
  { name: 'tidy', parts: [['test/tidy.test.ts']], timeoutMs: 60_000, retries: 0 },
  {
    name: 'unit',
    parts: [['test/unit/[a-m]*/**/*.test.ts'], ['test/unit/[n-z]*/**/*.test.ts', 'test/unit/*.test.ts']],
    timeoutMs: 60_000,
    retries: 0,
  },
  { name: 'simulation', parts: [['test/simulation/**/*.test.ts']], timeoutMs: 120_000, retries: 0 },
  {
    name: 'conformance',
    parts: [
      ['test/conformance/eddy/[a-n]*.test.ts'],
      ['test/conformance/eddy/[o-z]*.test.ts'],
      ['test/conformance/*.test.ts', 'test/conformance/{kafkajs,platformatic,raw}/**/*.test.ts'],
      ['test/package/*.test.ts'],
    ],
    timeoutMs: 120_000,
    retries: 2,
  },
];

/** Its files are run one by one: see `runEndToEnd`. */
const endToEnd: Suite = { name: 'e2e', parts: [], timeoutMs: 300_000, retries: 0 };

const wanted = process.argv.slice(2);
const root = join(import.meta.dirname, '..');
const results = mkdtempSync(join(tmpdir(), 'eddy-test-'));
let passed = 0;
/** Said again at the end, since the parts print much. */
const failed: string[] = [];
const triedAgain: string[] = [];

if (wanted.length === 0 || wanted.includes('e2e')) {
  step('package', ['npm', 'run', '--silent', 'package']);
  process.env.EDDY_VSIX = packagedVsix;
  // Once, before several runs need it at the same time.
  installCodeServer((line) => process.stdout.write(`${line}\n`));
}
if (wanted.length === 0) {
  step('types', ['npm', 'run', '--silent', 'check:types']);
  step('lint', ['npm', 'run', '--silent', 'check:lint']);
  step('dead code', ['npm', 'run', '--silent', 'check:dead']);
}
// The simulation only computes, and the conformance tests mostly wait.
for (const together of [['tidy'], ['unit'], ['simulation', 'conformance']]) {
  const names = together.filter((name) => wanted.length === 0 || wanted.includes(name));
  await Promise.all(suites.filter(({ name }) => names.includes(name)).map(runSuite));
}
if (wanted.length === 0 || wanted.includes('e2e')) await runEndToEnd();
rmSync(results, { recursive: true, force: true });

for (const test of triedAgain) process.stdout.write(`\ntried again: ${test}\n`);
for (const test of failed) process.stdout.write(`\nfailed: ${test}\n`);
process.stdout.write(`\n${passed} passed, ${failed.length} failed\n`);
process.exit(failed.length === 0 && passed > 0 ? 0 : 1);

/** Something that is not a mocha suite: it passes or it fails. */
function step(name: string, [command = '', ...args]: readonly string[]): void {
  process.stdout.write(`\n== ${name}\n`);
  const { status } = spawnSync(command, args, { cwd: root, stdio: 'inherit' });
  if (status === 0) passed += 1;
  else failed.push(name);
}

async function runSuite(suite: Suite): Promise<void> {
  process.stdout.write(`\n== ${suite.name}\n`);
  await Promise.all(suite.parts.map((files, part) => runMocha(suite, files, part).then(count)));
}

/**
 * Two workbenches at a time, the longest files first. The steps of a file build on each other, so a step cannot be tried again:
 * the file ends at its first failure, and is run once more in a new workbench.
 */
async function runEndToEnd(): Promise<void> {
  process.stdout.write('\n== e2e\n');
  const sizeOf = (file: string): number => statSync(join(root, file)).size;
  const files = globSync('test/e2e/*.test.ts', { cwd: root }).sort((a, b) => sizeOf(b) - sizeOf(a));
  let part = 0;
  const run = (file: string): Promise<Result> => runMocha(endToEnd, [file, '--bail'], ++part);
  const work = async (): Promise<void> => {
    for (let file = files.shift(); file !== undefined; file = files.shift()) {
      const first = await run(file);
      count(first.failed.length === 0 ? first : { ...(await run(file)), triedAgain: first.failed });
    }
  };
  await Promise.all([work(), work()]);
}

function count(result: Result): void {
  passed += result.passed;
  failed.push(...result.failed);
  triedAgain.push(...result.triedAgain);
}

/**
 * Counts what mocha counts; a run that ends without a result has failed, whatever its exit code says. What the first
 * part says is shown at once, and what others say when they have ended.
 */
async function runMocha(
  { name, timeoutMs, retries }: Suite,
  files: readonly string[],
  part: number,
): Promise<Result> {
  const report = join(results, `${name}-${part}.json`);
  const mocha = join(root, 'node_modules', 'mocha', 'bin', 'mocha.js');
  const settings = ['--exit', '--timeout', String(timeoutMs), '--retries', String(retries)];
  const reporter = ['--reporter', join(root, 'test', 'reporter.cjs')];
  const output = part === 0 ? 'inherit' : 'pipe';
  const child = spawn(process.execPath, [mocha, ...settings, ...reporter, ...files], {
    cwd: root,
    stdio: ['ignore', output, output],
    env: { ...process.env, EDDY_TEST_REPORT: report },
  });
  const said: string[] = [];
  child.stdout?.setEncoding('utf8').on('data', (text: string) => said.push(text));
  child.stderr?.setEncoding('utf8').on('data', (text: string) => said.push(text));
  const [status] = await once(child, 'close');
  process.stdout.write(said.join(''));
  const result = readResult(report);
  const isUnexplained = result.failed.length === 0 && (result.passed === 0 || status !== 0);
  return isUnexplained ? { ...result, failed: [`${name}: ${files[0]}`] } : result;
}

interface Result {
  readonly passed: number;
  readonly failed: readonly string[];
  readonly triedAgain: readonly string[];
}

function readResult(report: string): Result {
  try {
    return JSON.parse(readFileSync(report, 'utf8')) as Result;
  } catch {
    return { passed: 0, failed: [], triedAgain: [] };
  }
}
