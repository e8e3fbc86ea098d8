/**
 * Mocha's "dot" reporter, which also writes a `JobReport` (runner/runJob.ts) to the file named by
 * EDDY_TEST_REPORT. It rewrites the file after each top-level suite, so that the runner can show progress.
 */
const { writeFileSync } = require('node:fs');
const { flushCompileCache } = require('node:module');
const { relative } = require('node:path');
const Mocha = require('mocha');

module.exports = class CountingReporter extends Mocha.reporters.Dot {
  constructor(runner, options) {
    super(runner, options);
    const report = process.env.EDDY_TEST_REPORT;
    if (report === undefined) return;
    // The test files are loaded now. Node would share their compiled code with other jobs only at the exit.
    flushCompileCache();
    const fileDurationsMs = {};
    let startMs = 0;
    const write = (isComplete) => {
      const failed = this.failures.map(
        (test) => `${test.fullTitle()}\n  ${test.err?.message ?? 'no message'}`,
      );
      const content = { passed: runner.stats?.passes ?? 0, failed, fileDurationsMs, isComplete };
      writeFileSync(report, JSON.stringify(content));
    };
    runner.on('suite', (suite) => {
      if (suite.parent?.root) startMs = process.uptime() * 1000;
    });
    runner.on('suite end', (suite) => {
      if (!suite.parent?.root) return;
      const file = relative(process.cwd(), suite.file).replaceAll('\\', '/');
      fileDurationsMs[file] = (fileDurationsMs[file] ?? 0) + process.uptime() * 1000 - startMs;
      write(false);
    });
    runner.once('end', () => write(true));
  }
};
