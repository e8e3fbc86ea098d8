/** Mocha's "dot" reporter, which also writes the result to the file named by EDDY_TEST_REPORT. test/run.ts adds the results up. */
const { writeFileSync } = require('node:fs');
const Mocha = require('mocha');

module.exports = class CountingReporter extends Mocha.reporters.Dot {
  constructor(runner, options) {
    super(runner, options);
    runner.once('end', () => {
      const report = process.env.EDDY_TEST_REPORT;
      if (report === undefined) return;
      const failed = this.failures.map(
        (test) => `${test.fullTitle()}\n  ${test.err?.message ?? 'no message'}`,
      );
      writeFileSync(report, JSON.stringify({ passed: runner.stats?.passes ?? 0, failed }));
    });
  }
};
