/** `npm run test:changes [-- COMMIT]` formats, checks and tests the files that changed since that commit. */
import { RelatedTests } from '../mutate/relatedTests.ts';
import { listChangedFiles, runBiome } from './changedFiles.ts';
import { runSuites } from './runSuites.ts';
import { selectTests } from './selectTests.ts';
import { scriptJob, selectFileJobs } from './suites.ts';
import { TestRun } from './testRun.ts';

const [commit = 'HEAD'] = process.argv.slice(2);
const changed = listChangedFiles(commit);
if (changed === undefined) {
  console.error(`Git cannot list the changes since ${commit}. Name an existing commit, or run "npm test".`);
  process.exit(2);
}
if (changed.length === 0) {
  console.log(`No file has changed since ${commit}.`);
  process.exit(0);
}
if (!runBiome(changed, '--write')) process.exit(1);

// Start clusters from the sources, because most changes need no build, and the last one is outdated.
process.env.EDDY_CLUSTER ??= 'eddy';
const { tests, untested } = selectTests(changed, new RelatedTests('.'));
const jobs = [
  scriptJob('types', 'check:types -- --incremental --tsBuildInfoFile node_modules/.cache/types.json'),
  ...selectFileJobs(tests, changed),
];
const run = new TestRun(jobs);
await runSuites(run, jobs);
for (const path of untested) run.print(`not tested: ${path}`);
process.exitCode = run.finish() ? 0 : 1;
