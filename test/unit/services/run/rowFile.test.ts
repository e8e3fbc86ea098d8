/** Tests the encoding of the data file of `-- @messages:`. */
import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import iconv from 'iconv-lite';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { readRowFile } from '../../../../src/services/run/rowFile.ts';

describe('a data file that is not UTF-8', () => {
  let folder: string;
  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-rows-'));
  });
  after(() => rm(folder, { recursive: true, force: true }));

  async function read(bytes: Buffer) {
    await writeFile(join(folder, 'a.csv'), bytes);
    const file = await readRowFile('a.csv', { folder, l10n: englishLocalizer });
    return 'failure' in file ? file.failure : file.columns;
  }

  it('is read if its encoding is clear', async () => {
    assert.deepEqual(await read(iconv.encode('이름\n김민준\n이서연\n박지호\n', 'cp949')), ['이름']);
  });

  it('is rejected if several encodings are likely', async () => {
    const failure = await read(iconv.encode('city\nΑθήνα\nΘεσσαλονίκη\nΠάτρα\n', 'windows1253'));
    assert.equal(failure, 'The encoding of a.csv is not clear. Save the file in UTF-8.');
  });

  it('is rejected if a character is damaged', async () => {
    const bytes = Buffer.concat([Buffer.from('city\n서울특별시\n'), Buffer.from([0xff, 0x0a])]);
    assert.equal(await read(bytes), 'a.csv:3: This is not valid UTF-8.');
  });
});
