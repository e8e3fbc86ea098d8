/** Tests the selection of `npm run test:changes` on the project's own files. */
// @slow

import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { RelatedTests } from '../mutate/relatedTests.ts';
import { fallbackTests, outputTests } from '../runner/bundleTests.ts';
import { findTests } from '../runner/findTests.ts';
import { selectTests } from '../runner/selectTests.ts';
import { isSlow, selectFileJobs } from '../runner/suites.ts';

const root = join(import.meta.dirname, '../..');
const listFiles = (pattern: string): readonly string[] =>
  globSync(pattern, { cwd: root }).map((path) => path.replaceAll('\\', '/'));

describe('selectTests', () => {
  let related: RelatedTests;

  before(() => {
    related = new RelatedTests(root);
  });

  it("selects a source's own test and the code rules, but no test of another folder", () => {
    const { tests } = selectTests(['src/base/text/shortenNames.ts'], related);
    assert.ok(tests.includes('test/unit/base/text/shortenNames.test.ts'));
    assert.ok(tests.includes('test/tidy.test.ts'));
    assert.ok(!tests.some((test) => test.startsWith('test/integration/')));
  });

  for (const [relation, path] of [
    ['in a subfolder that the sources lack', 'src/views/dashboard/publish/idCounters.ts'],
    ['in a folder of the same name', 'src/formats/messages/ids/idNames.ts'],
    ['of a file that imports the source', 'src/formats/messages/shape/raiseId.ts'],
  ] as const)
    it(`selects the tests ${relation}`, () => {
      const { tests } = selectTests([path], related);
      assert.ok(tests.includes('test/unit/views/dashboard/publish/ids/idTable.test.ts'));
    });

  it('selects the tests of all commands for a change of one command', () => {
    const { tests } = selectTests(['src/cli/wait/waitCommand.ts'], related);
    assert.ok(tests.includes('test/unit/cli/help/help.test.ts'));
    assert.ok(tests.includes('test/unit/manual.test.ts'));
  });

  for (const path of [
    'src/cli/admin/groupCommand.ts',
    'src/mcp/tools/readTool.ts',
    'test/releases/uses/read.sh',
  ])
    it(`selects the replay of releases for ${path}`, () => {
      assert.ok(selectTests([path], related).tests.includes('test/releases/replay.test.ts'));
    });

  it('selects a test for every file of the command line, the MCP server and the package', () => {
    assert.deepEqual(selectTests(listFiles('src/{cli,mcp,package}/**/*.ts'), related).untested, []);
  });

  it('selects the browser test of a view that no test imports', () => {
    const { tests } = selectTests(['webview/flow/flowView.ts'], related);
    assert.deepEqual(
      tests.filter((test) => test.startsWith('test/browser/')),
      ['test/browser/flow.test.ts'],
    );
  });

  it('maps only existing sources to existing tests', () => {
    const sources = listFiles('{src,webview}/**/*.ts');
    for (const [paths, pattern] of [...outputTests, ...fallbackTests]) {
      assert.ok(
        sources.some((source) => paths.test(source)),
        `No source matches ${paths}.`,
      );
      assert.notDeepEqual(findTests([pattern]), [], `No test matches ${pattern}.`);
    }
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

  it('runs a related test that `npm test` omits', () => {
    const slowTest = 'test/unit/views/dashboard/groups/lagTrend.test.ts';
    const { tests } = selectTests(['src/views/dashboard/groups/lagTrend.ts'], related);
    assert.ok(isSlow(slowTest));
    assert.ok(selectFileJobs(tests, []).some(({ files }) => files.includes(slowTest)));
  });

  it('needs no build for an edited unit test that is slow', () => {
    const files = ['test/unit/client/failureHandling.test.ts'];
    assert.ok(files.every(isSlow));
    assert.equal(selectFileJobs(files, files)[0]?.suite, 'unit');
  });

  it('runs every edited test once, in every suite', () => {
    const edited = findTests(['**/*']);
    const jobs = selectFileJobs(selectTests(edited, related).tests, edited);
    const args = jobs.flatMap(({ script, files }) => script?.split(' ') ?? files);
    assert.deepEqual(args.filter((arg) => arg.endsWith('.test.ts')).sort(), edited);
  });
});
