/** Mocha's "spec" reporter, with one line for each retry and each failure. `run.ts` repeats them at its end. */
const Mocha = require('mocha');
const writeReport = require('../runner/writeReport.cjs');

module.exports = class RetryReporter extends Mocha.reporters.Spec {
  constructor(runner, options) {
    super(runner, options);
    writeReport(this);
    runner.on('retry', (test, error) => printAttempt('retried', test, error));
    runner.on('fail', (test, error) => printAttempt('failed', test, error));
  }
};

function printAttempt(result, test, error) {
  const [reason] = String(error).split('\n');
  console.log(`${result}: ${test.fullTitle()} (${process.env.EDDY_CLUSTER}): ${reason}`);
}
