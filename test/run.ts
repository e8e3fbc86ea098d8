/**
 * `node test/run.ts [SUITE…]` runs the named suites of `runner/suites.ts`, by default the quick ones of
 * `npm test`. Ends with "N passed, N failed", and with exit code 1 if anything failed or could not run.
 */
import { runSuites } from './runner/runSuites.ts';
import { selectJobs, suiteNames } from './runner/suites.ts';
import { TestRun } from './runner/testRun.ts';

const names = process.argv.length > 2 ? process.argv.slice(2) : ['quick'];
const unknown = names.filter((name) => !suiteNames.includes(name));
if (unknown.length > 0) {
  process.stderr.write(`Unknown suite: ${unknown.join(', ')}. The suites are ${suiteNames.join(', ')}.\n`);
  process.exit(2);
}

const jobs = selectJobs(names);
const run = new TestRun(jobs);
await runSuites(run, jobs);
process.exitCode = run.finish() ? 0 : 1;
