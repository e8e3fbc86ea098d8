/**
 * `node test/run.ts [SUITE…]` runs the named suites of `runner/suites.ts`, by default the quick ones of
 * `npm test`. `--electron PATH` instead runs the tests that depend on the runtime, in that executable.
 * Ends with the test counts, and with exit code 1 if anything failed or could not run.
 */
import { resolveElectron } from './runner/resolveElectron.ts';
import { runSuites } from './runner/runSuites.ts';
import { type Job, selectElectronJobs, selectJobs, suiteNames } from './runner/suites.ts';
import { TestRun } from './runner/testRun.ts';

const args = process.argv.slice(2);
const isDefaultRun = args.length === 0;
const jobs = args[0] === '--electron' ? parseElectron(args.slice(1)) : parseSuites(args);
const run = new TestRun(jobs);
await runSuites(run, jobs);
// Programs read the last line of `npm test`, which the README specifies.
process.exitCode = run.finish({ separatesSkips: isDefaultRun }) ? 0 : 1;

function parseSuites(names: readonly string[]): readonly Job[] {
  const unknown = names.filter((name) => !suiteNames.includes(name));
  if (unknown.length > 0)
    exit(`Unknown suite: ${unknown.join(', ')}. The suites are ${suiteNames.join(', ')}.`);
  return selectJobs(isDefaultRun ? ['quick'] : names);
}

function parseElectron([path, ...others]: readonly string[]): readonly Job[] {
  if (path === undefined || others.length > 0) exit('--electron takes one path, and no suite.');
  return selectElectronJobs(resolveElectron(path));
}

function exit(message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}
