/** Tests the encoding of the data file of `-- @messages:`. */
import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import iconv from 'iconv-lite';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { readRowFile } from '../../../../src/services/run/rowFile.ts';

describe('a data file', () => {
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

  it('is read if a byte order mark states its encoding', async () => {
    assert.deepEqual(await read(iconv.encode('이름\n김민준\n', 'utf16')), ['이름']);
  });

  it('is otherwise rejected', async () => {
    const damaged = Buffer.concat([Buffer.from('city\n서울특별시\n'), Buffer.from([0xff, 0x0a])]);
    for (const bytes of [iconv.encode('이름\n김민준\n이서연\n박지호\n', 'cp949'), damaged])
      assert.match(String(await read(bytes)), /a\.csv is not a text file in UTF-8\. Save it as UTF-8\.$/);
  });

  it('needs a sep= line if two separators fit', async () => {
    const table = 'price, net;count\n3,50;2\n';
    assert.match(String(await read(Buffer.from(table))), /^a\.csv:1: The separator .* such as sep=;/);
    assert.deepEqual(await read(Buffer.from(`sep=;\n${table}`)), ['price, net', 'count']);
  });
});
