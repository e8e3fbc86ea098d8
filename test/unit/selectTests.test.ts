/** Tests the selection of `npm run test:changes` on the project's own files. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { RelatedTests } from '../mutate/relatedTests.ts';
import { findTests } from '../runner/findTests.ts';
import { selectTests } from '../runner/selectTests.ts';
import { selectFileJobs } from '../runner/suites.ts';

describe('selectTests', () => {
  let related: RelatedTests;

  before(() => {
    related = new RelatedTests(join(import.meta.dirname, '../..'));
  });

  it("selects a source's own test and the code rules, but no test of another folder", () => {
    const { tests } = selectTests(['src/base/shortenNames.ts'], related);
    assert.ok(tests.includes('test/unit/base/shortenNames.test.ts'));
    assert.ok(tests.includes('test/tidy.test.ts'));
    assert.ok(!tests.some((test) => test.startsWith('test/integration/')));
  });

  it('selects the tests of all commands for a change of one command', () => {
    const { tests } = selectTests(['src/cli/wait/waitCommand.ts'], related);
    assert.ok(tests.includes('test/unit/cli/help/help.test.ts'));
    assert.ok(tests.includes('test/unit/manual.test.ts'));
  });

  it('selects the test of a page, and reports a file without a test', () => {
    assert.deepEqual(selectTests(['README.md', 'LICENSE', 'test/unit/deleted.test.ts'], related), {
      tests: ['test/unit/docs.test.ts'],
      untested: ['LICENSE', 'test/unit/deleted.test.ts'],
    });
  });

  it('runs all cases of a long test only if it was edited', () => {
    const files = ['test/unit/formats/protocol/roundTrip.test.ts'];
    assert.equal(selectFileJobs(files, files)[0]?.suite, 'full');
    assert.equal(selectFileJobs(files, [])[0]?.suite, 'unit');
  });

  it('runs every edited test once, in every suite', () => {
    const edited = findTests(['**/*']);
    const jobs = selectFileJobs(selectTests(edited, related).tests, edited);
    const args = jobs.flatMap(({ script, files }) => script?.split(' ') ?? files);
    assert.deepEqual(args.filter((arg) => arg.endsWith('.test.ts')).sort(), edited);
  });
});
