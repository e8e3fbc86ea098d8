/** Tests a sample of mutants in rounds, and prints the progress and the summary. */
import type { TestCoverage } from './coverageReporter.ts';
import type { Mutant } from './findMutants.ts';
import type { MutantStatus, Sandbox } from './sandbox.ts';

export class MutationRun {
  readonly #mutants: readonly Mutant[];
  readonly #sandboxes: readonly Sandbox[];
  readonly #statuses: Map<Mutant, MutantStatus>;
  readonly #coverageByTest = new Map<string, TestCoverage>();

  constructor(mutants: readonly Mutant[], sandboxes: readonly Sandbox[]) {
    this.#mutants = mutants;
    this.#sandboxes = sandboxes;
    this.#statuses = new Map(mutants.map((mutant) => [mutant, 'not covered']));
  }

  /** Tests each undetected mutant with those of the selected tests that execute its code. */
  async runRound(selectTests: (source: string) => readonly string[]): Promise<void> {
    const mutants = this.#listUndetected();
    await this.#measureCoverage(mutants.flatMap(({ file }) => selectTests(file)));
    const queue = mutants.values();
    const work = async (sandbox: Sandbox): Promise<void> => {
      for (const mutant of queue) {
        const tests = selectTests(mutant.file)
          .flatMap((test) => this.#coverageByTest.get(test) ?? [])
          .filter((test) => !test.hasFailed && test.mutantIndexes.includes(this.#mutants.indexOf(mutant)));
        if (tests.length === 0) continue;
        const { status, failure } = await sandbox.test(mutant, tests);
        this.#statuses.set(mutant, status);
        console.log(`  ${status.padEnd(9)}  ${mutant.file}:${mutant.line} (test files: ${tests.length})`);
        if (failure !== undefined) console.log(`             ${failure}`);
      }
    };
    await Promise.all(this.#sandboxes.map(work));
  }

  printSummary(): void {
    for (const [mutant, status] of this.#statuses) {
      if (status === 'detected') continue;
      console.log(`\n${status}: ${mutant.file}:${mutant.line}`);
      console.log(`  - ${mutant.original.replace(/\s+/g, ' ')}`);
      console.log(`  + ${mutant.replacement.replace(/\s+/g, ' ')}`);
    }
    const detectedCount = this.#mutants.length - this.#listUndetected().length;
    console.log(`\n${detectedCount} of ${this.#mutants.length} mutants detected`);
  }

  #listUndetected(): readonly Mutant[] {
    return this.#mutants.filter((mutant) => {
      const status = this.#statuses.get(mutant);
      return status === 'survived' || status === 'not covered';
    });
  }

  async #measureCoverage(tests: readonly string[]): Promise<void> {
    const newTests = [...new Set(tests)].filter((test) => !this.#coverageByTest.has(test)).sort();
    if (newTests.length === 0) return;
    console.log(`Measuring the coverage of the unchanged sources (test files: ${newTests.length})`);
    const reports = this.#sandboxes.map((sandbox, sandboxIndex) => {
      const share = newTests.filter((_, index) => index % this.#sandboxes.length === sandboxIndex);
      return sandbox.measureCoverage(share, this.#mutants);
    });
    for (const test of (await Promise.all(reports)).flat()) {
      this.#coverageByTest.set(test.file, test);
      if (test.hasFailed) console.log(`  ${test.file} fails without a mutant, so it is not used`);
    }
  }
}
