/** Mocha's "dot" reporter, which also writes a report for the runner. */
const Mocha = require('mocha');
const writeReport = require('./runner/writeReport.cjs');

module.exports = class CountingReporter extends Mocha.reporters.Dot {
  constructor(runner, options) {
    super(runner, options);
    writeReport(this);
  }
};
