/** Tests the selection of `npm run test:changes` on the project's own files. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { RelatedTests } from '../mutate/relatedTests.ts';
import { selectTests } from '../runner/selectTests.ts';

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

  it('selects a changed test and the test of a page, and reports a test that needs a build', () => {
    const changed = ['README.md', 'test/unit/selectTests.test.ts', 'test/e2e/stock.test.ts'];
    assert.deepEqual(selectTests(changed, related), {
      tests: ['test/unit/docs.test.ts', 'test/unit/selectTests.test.ts'],
      untested: ['test/e2e/stock.test.ts'],
    });
  });
});
