/** A temporary copy of the work tree, in which one mocha process runs at a time. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { registryVariable, serversVariable } from '../../src/services/project/clusterVariables.ts';
import { toMochaArguments } from '../runner/toMochaArguments.ts';
import type { TestCoverage } from './coverageReporter.ts';
import { applyMutant, type Mutant } from './findMutants.ts';

export type MutantStatus = 'detected' | 'timed out' | 'survived' | 'not covered';

export interface MutantResult {
  readonly status: MutantStatus;
  /** The title of the failed test. It shows whether the mutant has really caused the failure. */
  readonly failure?: string;
}

interface MochaResult {
  readonly hasPassed: boolean;
  readonly hasTimedOut: boolean;
  readonly errorOutput: string;
  readonly failedTest: string | undefined;
}

const coverageTimeoutMs = 30 * 60_000;
/** A mutant's tests may take this many times longer than they did on the unchanged sources. */
const maxSlowdown = 3;
const startupTimeoutMs = 45_000;
const maxErrorOutputLength = 4_000;
/** A mutant can allocate in an endless loop. */
const heapLimit = '--max-old-space-size=2048';
const hasProcessGroups = process.platform !== 'win32';

export class Sandbox {
  readonly root = realpathSync(mkdtempSync(join(tmpdir(), 'eddy-mutate-')));
  #mocha: ChildProcess | undefined;

  /** Copies the files from another folder, and links the packages of the work tree. */
  copyFrom(folder: string, files: readonly string[]): void {
    for (const file of files) cpSync(join(folder, file), join(this.root, file));
    symlinkSync(resolve('node_modules'), join(this.root, 'node_modules'), 'junction');
  }

  read(file: string): string {
    return readFileSync(join(this.root, file), 'utf8');
  }

  /** Runs the test files on the unchanged sources. */
  async measureCoverage(tests: readonly string[], mutants: readonly Mutant[]): Promise<TestCoverage[]> {
    if (tests.length === 0) return [];
    const reportPath = join(this.root, 'coverage.json');
    rmSync(reportPath, { force: true });
    writeFileSync(join(this.root, 'mutants.json'), JSON.stringify(mutants));
    const args = ['--reporter', join(import.meta.dirname, 'coverageReporter.ts')];
    // Cached code has no counters for its blocks.
    const { errorOutput } = await this.#runMocha(tests, args, coverageTimeoutMs, {
      NODE_DISABLE_COMPILE_CACHE: '1',
    });
    if (!existsSync(reportPath))
      throw new Error(`The tests did not finish on the unchanged sources. Fix them first.\n${errorOutput}`);
    return JSON.parse(readFileSync(reportPath, 'utf8'));
  }

  /** Runs the fastest tests first, and stops at the first failure. */
  async test(mutant: Mutant, tests: readonly TestCoverage[]): Promise<MutantResult> {
    const files = tests
      .toSorted((first, second) => first.durationMs - second.durationMs)
      .map(({ file }) => file);
    const usualMs = tests.reduce((sum, test) => sum + test.durationMs, 0);
    const source = this.read(mutant.file);
    writeFileSync(join(this.root, mutant.file), applyMutant(source, mutant));
    const args = ['--bail', '--reporter', 'tap'];
    const result = await this.#runMocha(files, args, startupTimeoutMs + maxSlowdown * usualMs, {
      NODE_COMPILE_CACHE: join(this.root, '.cache/node'),
    });
    writeFileSync(join(this.root, mutant.file), source);
    if (result.hasTimedOut) return { status: 'timed out' };
    if (result.hasPassed) return { status: 'survived' };
    const [firstErrorLine] = result.errorOutput.trim().split('\n');
    return { status: 'detected', failure: result.failedTest ?? `mocha ended early: ${firstErrorLine}` };
  }

  dispose(): void {
    this.#killMocha();
    rmSync(this.root, { recursive: true, force: true, maxRetries: 3 });
  }

  async #runMocha(
    files: readonly string[],
    args: readonly string[],
    timeoutMs: number,
    variables: NodeJS.ProcessEnv,
  ): Promise<MochaResult> {
    // An editor's terminal can name a cluster, which the tests must not use.
    const env = { ...process.env, ...variables, [serversVariable]: undefined, [registryVariable]: undefined };
    const mochaArgs = toMochaArguments(files, join(this.root, 'testFiles.json'));
    const mocha = spawn(process.execPath, [heapLimit, ...mochaArgs, ...args], {
      cwd: this.root,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: hasProcessGroups,
    });
    this.#mocha = mocha;
    let errorOutput = '';
    mocha.stderr.setEncoding('utf8').on('data', (text: string) => {
      errorOutput = (errorOutput + text).slice(-maxErrorOutputLength);
    });
    let failedTest: string | undefined;
    createInterface(mocha.stdout).on('line', (line) => {
      failedTest ??= /^not ok \d+ (.*)/.exec(line)?.[1];
    });
    let hasTimedOut = false;
    const timer = setTimeout(() => {
      hasTimedOut = true;
      this.#killMocha();
    }, timeoutMs);
    mocha.once('exit', () => {
      clearTimeout(timer);
      this.#killMocha();
    });
    const [exitCode] = await once(mocha, 'close');
    return { hasPassed: exitCode === 0, hasTimedOut, errorOutput, failedTest };
  }

  /** Also ends the processes that a failed test has left behind. */
  #killMocha(): void {
    const pid = this.#mocha?.pid;
    this.#mocha = undefined;
    if (pid === undefined) return;
    try {
      process.kill(hasProcessGroups ? -pid : pid, 'SIGKILL');
    } catch {
      // All of its processes have already exited.
    }
  }
}
