/** Files whose meaning is ambiguous. Scripts keep their bytes, and get a warning that names the cause. */
import assert from 'node:assert/strict';
import type { MessageReaderOptions } from '../../../../../src/client/produce/input/messageReader.ts';
import { findCsvTable } from '../../../../../src/formats/messages/csv/csvText.ts';
import type { RowType } from '../../../../../src/formats/messages/csv/csvTypes.ts';
import { type Input, readInput } from './readInput.ts';

async function read(input: Input, options: Partial<MessageReaderOptions> = {}) {
  const { messages, warnings, error } = await readInput(input, { fileName: 'a.csv', ...options });
  const notes = warnings.filter((text) => !text.startsWith('Each row is sent')).join('\n');
  return { messages, values: messages.map(({ value }) => String(value)), notes, error };
}

describe('ambiguous spreadsheets', () => {
  it('names a point that may separate thousands', async () => {
    const { values, notes } = await read('item;count;price\nnut;15;0,20\nbolt;1.200;3,50\n');
    assert.equal(values[1], '{"item":"bolt","count":1.200,"price":"3,50"}');
    assert.match(notes, /"count" in line 3 is 1\.200, .* write 1200\./);
    assert.match(notes, /"price" is sent as text, because line 2 has "0,20"/);
    assert.match((await read('item;count\nbolt;1.200\n')).notes, /write 1200/);
  });

  it('converts decimal commas for a preview, and names the columns', async () => {
    const text = 'item;size;count;price;ids\nnut;4;15;-1.000,20;"1,2"\nbolt;8;1.200;3,50;"3"\n';
    const { values, notes } = await read(text, { hasPreview: true });
    assert.deepEqual(values, [
      '{"item":"nut","size":4,"count":15,"price":-1000.20,"ids":"1,2"}',
      '{"item":"bolt","size":8,"count":1200,"price":3.50,"ids":"3"}',
    ]);
    assert.match(notes, /decimal commas.*: count, price\./);
    assert.doesNotMatch(notes, /write 1200|"price" is sent as text/);
  });

  it('converts decimal commas only in the declared numbers', async () => {
    const fields = [
      { name: 'code', type: 'string', symbols: [] },
      { name: 'price', type: 'double', symbols: [] },
    ];
    const findRowTypes = async () => [{ name: 'Item', fields } as unknown as RowType];
    const { values } = await read('code;price\n1.200;3,50\n', { hasPreview: true, findRowTypes });
    assert.deepEqual(values, ['{"code":"1.200","price":3.50}']);
  });

  for (const text of [
    'a;b\nx;1.200\n',
    'a;b\n1,200;1.200\n',
    'a;b;c\n3,50;1.200;2.5\n',
    'a;b\n1,2;1.200\n1,2,3;5\n',
    'a,b\n"1,2",1.200\n',
    '"a","b"\n"1,2","1.200"\n',
  ])
    it(`does not guess decimal commas in ${JSON.stringify(text)}`, async () => {
      const preview = await read(text, { hasPreview: true });
      assert.deepEqual(preview, await read(text));
      assert.match(preview.notes, /write 1200/);
    });

  it('names the cell that turns a column into text', async () => {
    const { values, notes } = await read('item,kg,ok\nbolt,2,?\nnut,3,true\nnail,n/a,false\n');
    assert.match((await read('item,kg\nbolt,1.2E+03\n')).notes, /"kg" is sent as text/);
    assert.equal(values[0], '{"item":"bolt","kg":"2","ok":"?"}');
    assert.match(notes, /"kg" is sent as text, because line 4 has "n\/a".*\n.*"ok" .* line 2 has "\?"/);
  });

  for (const text of [
    'a,b\nx,1.200\n',
    'a;b\nx;1.200\ny;2.5\n',
    'a,b\nx,007\ny,123\n',
    'a,b\nx,"1"\ny,"z"\n',
  ])
    it(`does not warn about ${JSON.stringify(text)}`, async () => assert.equal((await read(text)).notes, ''));

  it('names the option for a key column next to "value"', async () => {
    const text = 'sensor,value,unit\ns-1,21.5,C\n';
    const overrides = { keyField: 'sensor' };
    assert.match((await read(text, { overrides })).error, /^2 .*--format values/);
    assert.equal(String((await read(text, { overrides, format: 'values' })).messages[0]?.key), 's-1');
  });

  it('accepts years as column names with --format values', async () => {
    const text = 'region,2025,2026\nnorth,1,2\n';
    assert.match((await read(text)).error, /--format values/);
    assert.deepEqual((await read(text, { format: 'values' })).values, [
      '{"region":"north","2025":1,"2026":2}',
    ]);
    assert.match((await read('north,2025\nsouth,2026\n', { format: 'values' })).error, /names its columns/);
  });

  it('reports plain lines that are not UTF-8, and keeps their bytes', async () => {
    const line = Buffer.from('bcadbfef20bacebbea', 'hex');
    const { messages, notes } = await read(['a\n', line], { fileName: 'a.txt' });
    assert.deepEqual(messages[1]?.value, line);
    assert.match(notes, /^Line 2 is not UTF-8/);
    assert.equal((await read(line, { fileName: 'a.txt', format: 'text' })).notes, '');
  });
});

describe('large CSV cells', () => {
  it('keep their quotes and characters', async () => {
    const { values } = await read(`key,value\na,"${'한""😀""""'.repeat(20_000)}"\n`);
    assert.deepEqual(values, ['한"😀""'.repeat(20_000)]);
  });

  it('are rejected above the limit', () => {
    const table = findCsvTable(`key,value\na,"${'x'.repeat(100 * 2 ** 20 + 1)}"\n`);
    assert.throws(() => table?.rows().next(), { line: 2, message: /Cell 2 .* larger than 100 MB/ });
  });
});

describe('an export of the message viewer of Confluent', () => {
  const metadata = { value_metadata: { data_format: 'JSON' } };
  const headers = [{ key: 'a', value: 'b' }];
  const item = JSON.stringify({ partition_id: 0, offset: 5, headers, key: 'k', value: { id: 1 }, metadata });
  const text = `[\n\t${item}\n]`;

  it('is sent whole by a script, with a warning that names the option', async () => {
    const { values, notes } = await read(text, { fileName: 'a.json' });
    assert.deepEqual(values, [item]);
    assert.match(notes, /--format confluent/);
  });

  it('is read as messages with the option, or for a preview', async () => {
    for (const options of [{ format: 'confluent' }, { hasPreview: true }] as const) {
      const { messages, values, notes } = await read(text, { fileName: 'a.json', ...options });
      assert.deepEqual([String(messages[0]?.key), values, notes], ['k', ['{"id":1}'], '']);
      assert.equal(messages[0]?.headers?.[0]?.key, 'a');
    }
  });

  it('reports decoded Avro', async () => {
    const { notes } = await read(text.replace('JSON', 'AVRO'), { format: 'confluent' });
    assert.match(notes, /exported decoded data/);
  });
});
