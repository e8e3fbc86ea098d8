/** Mocha's "spec" reporter, with one line for each retry and each failure. `run.ts` repeats them at its end. */
const { stripVTControlCharacters } = require('node:util');
const Mocha = require('mocha');
const writeReport = require('../runner/writeReport.cjs');

const maxReasonLength = 500;

module.exports = class RetryReporter extends Mocha.reporters.Spec {
  constructor(runner, options) {
    super(runner, options);
    writeReport(this);
    runner.on('retry', (test, error) => printAttempt('retried', test, error));
    runner.on('fail', (test, error) => printAttempt('failed', test, error));
  }
};

function printAttempt(result, test, error) {
  // The first line of a failed comparison does not contain the values.
  const reason = stripVTControlCharacters(String(error)).replace(/\s+/g, ' ').slice(0, maxReasonLength);
  console.log(`${result}: ${test.fullTitle()} (${process.env.EDDY_CLUSTER}): ${reason}`);
}
