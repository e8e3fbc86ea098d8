/**
 * A mocha reporter that records which mutants each test file executes, while the sources are unchanged.
 * Node replaces types with spaces, so the offsets in V8's coverage are those of the source. The coverage
 * does not include worker threads and child processes.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { type Profiler, Session } from 'node:inspector';
import { relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Runner } from 'mocha';
import type { Mutant } from './findMutants.ts';

export interface TestCoverage {
  readonly file: string;
  durationMs: number;
  hasFailed: boolean;
  /** The positions of the executed mutants in the input. */
  readonly mutantIndexes: number[];
}

type ScriptsByUrl = ReadonlyMap<string, Profiler.ScriptCoverage>;

const mutants: readonly Mutant[] = JSON.parse(readFileSync('mutants.json', 'utf8'));
const session = new Session();
session.connect();
session.post('Profiler.enable');
session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });

class CoverageReporter {
  readonly #tests = new Map<string, TestCoverage>();
  /** Mocha has loaded all test files when it creates the reporter. */
  readonly #loadCoverage = takeCoverage();
  #startMs = performance.now();
  #hasFailed = false;

  constructor(runner: Runner) {
    runner.on('fail', () => {
      this.#hasFailed = true;
    });
    runner.on('suite end', (suite) => {
      if (suite.parent?.root) this.#record(relative('.', suite.file ?? '').replaceAll('\\', '/'));
    });
    runner.once('end', () => writeFileSync('coverage.json', JSON.stringify([...this.#tests.values()])));
  }

  #record(file: string): void {
    const test = this.#tests.get(file) ?? { file, durationMs: 0, hasFailed: false, mutantIndexes: [] };
    this.#tests.set(file, test);
    test.durationMs += performance.now() - this.#startMs;
    test.hasFailed ||= this.#hasFailed;
    const coverage = takeCoverage();
    for (const [index, mutant] of mutants.entries()) {
      // Code that ran while the modules were loaded can affect every test.
      if (isExecuted(mutant, coverage) || isExecuted(mutant, this.#loadCoverage))
        test.mutantIndexes.push(index);
    }
    this.#hasFailed = false;
    this.#startMs = performance.now();
  }
}

// Mocha loads a reporter with require().
export { CoverageReporter as 'module.exports' };

/** Returns the counts since the previous call. A session in the same thread responds synchronously. */
function takeCoverage(): ScriptsByUrl {
  const scripts = new Map<string, Profiler.ScriptCoverage>();
  session.post('Profiler.takePreciseCoverage', (error, coverage) => {
    if (error !== null) throw error;
    for (const script of coverage.result) scripts.set(script.url, script);
  });
  return scripts;
}

/** V8 lists outer ranges first, so the last match is the innermost one. */
function isExecuted({ file, start }: Mutant, scripts: ScriptsByUrl): boolean {
  const ranges = scripts.get(pathToFileURL(file).href)?.functions.flatMap(({ ranges }) => ranges);
  const innermost = ranges?.findLast((range) => range.startOffset <= start && start < range.endOffset);
  return innermost !== undefined && innermost.count > 0;
}
