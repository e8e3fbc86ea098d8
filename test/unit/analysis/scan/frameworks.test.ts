/**
 * Tests what the corpus does not cover for less common frameworks: exact name ranges, and truncated or huge
 * files.
 */
import assert from 'node:assert/strict';
import { findNamesInFile } from '../../../../src/analysis/workspace/analysis/findNamesInFile.ts';
import { projects } from '../../../corpus/projects.ts';
import { installedGrammars } from '../workspace/analysis/installedGrammars.ts';

const files = projects()
  .filter(({ kind }) => kind === 'frameworks')
  .flatMap((project) => Object.entries(project.files));

async function assertRanges(path: string, text: string): Promise<number> {
  const { names } = await findNamesInFile(installedGrammars, { path, text, topicProperties: new Set() });
  for (const { name, start, end } of names) assert.equal(text.slice(start, end), name, path);
  return names.length;
}

describe('names in less common frameworks and languages', () => {
  it('have exact ranges with LF and CRLF line endings', async () => {
    let totalCount = 0;
    for (const [path, text] of files) {
      const count = await assertRanges(path, text);
      assert.equal(await assertRanges(path, text.replaceAll('\n', '\r\n')), count, path);
      totalCount += count;
    }
    assert.ok(totalCount > 0);
  });

  it('have exact ranges in truncated files of languages without a grammar', async () => {
    let totalCount = 0;
    for (const [path, text] of files.filter(([filePath]) => /\.(?:c|cpp|ex|erl|groovy|fs)$/.test(filePath)))
      for (let end = 0; end < text.length; end += 23)
        totalCount += await assertRanges(path, text.slice(0, end));
    assert.ok(totalCount > 0);
  });

  for (const rest of ['(', 'a.', 'a().', '/*', 'a<', 'a = "b";\n'])
    it(`are found in a file that ends with thousands of ${rest.trim()}`, async () => {
      assert.equal(
        await assertRanges('a.c', `rd_kafka_topic_new(rk, "orders", 0);\n${rest.repeat(10_000)}`),
        1,
      );
    });
});
