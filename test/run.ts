/**
 * `node test/run.ts [SUITE…]` runs the named suites of `runner/suites.ts`, by default the quick ones of
 * `npm test`. Ends with the test counts, and with exit code 1 if anything failed or could not run.
 */
import { runSuites } from './runner/runSuites.ts';
import { selectJobs, suiteNames } from './runner/suites.ts';
import { TestRun } from './runner/testRun.ts';

const isDefaultRun = process.argv.length === 2;
const names = isDefaultRun ? ['quick'] : process.argv.slice(2);
const unknown = names.filter((name) => !suiteNames.includes(name));
if (unknown.length > 0) {
  process.stderr.write(`Unknown suite: ${unknown.join(', ')}. The suites are ${suiteNames.join(', ')}.\n`);
  process.exit(2);
}

const jobs = selectJobs(names);
const run = new TestRun(jobs);
await runSuites(run, jobs);
// Programs read the last line of `npm test`, which the README specifies.
process.exitCode = run.finish({ separatesSkips: isDefaultRun }) ? 0 : 1;
