/**
 * Makes a mocha reporter write a `JobReport` (runJob.ts) to the file named by EDDY_TEST_REPORT. It rewrites the
 * file after each top-level suite, so that the runner can show progress.
 */
const { writeFileSync } = require('node:fs');
const { flushCompileCache } = require('node:module');
const { join, relative } = require('node:path');

module.exports = function writeReport({ runner, failures }) {
  const { EDDY_TEST_REPORT: report, EDDY_CLUSTER: cluster = 'eddy' } = process.env;
  if (report === undefined) return;
  // The test files are loaded now. Node would share their compiled code with other jobs only at the exit.
  flushCompileCache();
  const fileDurationsMs = {};
  const skipped = [];
  let startMs = 0;
  const write = (isComplete) => {
    const failed = failures.map((test) => `${test.fullTitle()}\n  ${test.err?.message ?? 'no message'}`);
    const content = { passed: runner.stats?.passes ?? 0, failed, skipped, fileDurationsMs, isComplete };
    writeFileSync(report, JSON.stringify(content));
  };
  runner.on('pending', (test) => {
    const { title, skipReason: reason } = test;
    skipped.push({ file: toProjectPath(test.file), title, fullTitle: test.fullTitle(), cluster, reason });
  });
  runner.on('suite', (suite) => {
    if (suite.parent?.root) startMs = process.uptime() * 1000;
  });
  runner.on('suite end', (suite) => {
    if (!suite.parent?.root) return;
    const file = toProjectPath(suite.file);
    fileDurationsMs[file] = (fileDurationsMs[file] ?? 0) + process.uptime() * 1000 - startMs;
    write(false);
  });
  runner.once('end', () => write(true));
};

function toProjectPath(file) {
  return relative(join(__dirname, '../..'), file).replaceAll('\\', '/');
}
