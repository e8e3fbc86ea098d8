/** Tests the files whose meaning is ambiguous. */
import assert from 'node:assert/strict';
import type { MessageReaderOptions } from '../../../../../src/client/produce/input/messageReader.ts';
import type { RowType } from '../../../../../src/formats/messages/csv/csvTypes.ts';
import { type Input, readInput } from './readInput.ts';

async function read(input: Input, options: Partial<MessageReaderOptions> = {}) {
  const { messages, warnings, error } = await readInput(input, { fileName: 'a.csv', ...options });
  const notes = warnings.filter((text) => !text.startsWith('Each row is sent')).join('\n');
  return { messages, values: messages.map(({ value }) => String(value)), notes, error };
}

describe('ambiguous spreadsheets', () => {
  it('names a point that may separate thousands', async () => {
    assert.match((await read('item;count\nbolt;1.200\n')).notes, /write 1200/);
  });

  it('converts decimal commas, and names the columns', async () => {
    const text = 'item;size;count;price;ids\nnut;4;15;-1.000,20;"1,2"\nbolt;8;1.200;3,50;"3"\n';
    const { values, notes } = await read(text);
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
    const { values } = await read('code;price\n1.200;3,50\n', { findRowTypes });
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
      const { values, notes } = await read(text);
      assert.match(values.join(), /:1\.200/);
      assert.match(notes, /write 1200/);
    });

  it('names the cell that turns a column into text', async () => {
    const { values, notes } = await read('item,kg,ok\nbolt,2,?\nnut,3,true\nnail,n/a,false\n');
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
    const text = 'key,value\ns-1,21.5\n';
    const overrides = { keyField: 'key' };
    assert.match((await read(text, { overrides })).error, /^2 .*--format values/);
    assert.equal(String((await read(text, { overrides, format: 'values' })).messages[0]?.key), 's-1');
  });

  it('reads exponents among decimals as numbers, and keeps codes as text', async () => {
    const { values } = await read('a,b,c,d\n0.5,12E3,1e-05,7\n4E-5,14E2,0,3E8\n');
    assert.deepEqual(values, [
      '{"a":0.5,"b":"12E3","c":1e-05,"d":"7"}',
      '{"a":4E-5,"b":"14E2","c":0,"d":"3E8"}',
    ]);
    assert.deepEqual((await read('a;b\n0,5;1E1\n4,5E-05;2E2\n')).values, [
      '{"a":0.5,"b":"1E1"}',
      '{"a":4.5E-05,"b":"2E2"}',
    ]);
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

describe('the numbers of a table without semicolons', () => {
  const fields = [{ name: 'price', type: 'double', symbols: [] }];
  const declared = { fileName: 'a.tsv', findRowTypes: async () => [{ name: 'Item', fields }] };

  it('stay text if they have a comma', async () => {
    for (const separator of ['\t', '|'])
      assert.deepEqual((await read('ids_price\n3,17_12,000\n'.replaceAll('_', separator))).values, [
        '{"ids":"3,17","price":"12,000"}',
      ]);
  });

  it('have a decimal comma if a number is declared', async () => {
    const { values } = await read('id\tprice\na\t3,50\nb\t0,125\nc\t1.200,5\n', declared);
    assert.deepEqual(
      values.map((value) => JSON.parse(value).price),
      [3.5, 0.125, 1200.5],
    );
  });

  it('are rejected if a declared number has two meanings', async () => {
    assert.match((await read('id,price\na,"12,000"\n', declared)).error, /^2 .* Write 12000 or 12\.0000\./);
    assert.match((await read('id\tprice\na\t1.200\nb\t3,50\n', declared)).error, /^2 The number 1\.200 /);
  });
});

describe('the separator of a table', () => {
  const unclear = 'size, net;count\n1,5;2\n';

  it('is the one that gives each row the width of the header', async () => {
    const { values } = await read(`${unclear}${'2,5;3\n'.repeat(100)}4;5\n`);
    assert.equal(values[0], '{"size, net":1.5,"count":2}');
    assert.deepEqual((await read('name,tags\nann,a;b\nbob,c;d\n')).values[0], '{"name":"ann","tags":"a;b"}');
  });

  it('must be stated if two fit', async () => {
    assert.match(
      (await read(unclear)).error,
      /^1 The separator is not clear.*--separator .?,.*--separator ';'/,
    );
    for (const [text, options] of [
      [unclear, { separator: ';' }],
      [unclear, { separator: ';', fileName: undefined }],
      [`sep=;\n${unclear}`, {}],
    ] as const)
      assert.deepEqual((await read(text, options)).values, ['{"size, net":1.5,"count":2}']);
  });

  it('must be stated if a tab and a comma fit in a .csv file', async () => {
    assert.match((await read('a,b\tc\nx,y\tz\n')).error, /^1 The separator is not clear/);
  });

  it('is not the comma of a title that is padded or ends with an empty line', async () => {
    for (const title of ['Loans, May\n\n', 'Loans, May;;\n'])
      assert.deepEqual((await read(`${title}a;b;c\nx;y;1\n`)).values, ['{"a":"x","b":"y","c":1}'], title);
    assert.match((await read('Loans, May\na;b;c\nx;y;1\n')).error, /^1 The separator is not clear/);
  });

  it('is a tab in a .tsv file whose header has one', async () => {
    const options = { fileName: 'a.TSV' };
    assert.deepEqual((await read('a, b\tc\nx, y\tz\n', options)).values, ['{"a, b":"x, y","c":"z"}']);
    assert.deepEqual((await read('a,b\nx,y\n', options)).values, ['{"a":"x","b":"y"}']);
  });
});

describe('the lines around the rows of a table', () => {
  it('are a title if there are one or two, or if they end with an empty line', async () => {
    for (const title of [
      'Loans\n',
      'Loans,,\nMay,,\n',
      'A\nB\nC\nD\n\n',
      'Source,Bank\n\nDay,Monday\n\n',
      'Loans,May,\n,,\n',
    ]) {
      const { values, notes } = await read(`${title}a,b,c\nx,y,1\n`);
      assert.deepEqual(values, ['{"a":"x","b":"y","c":1}'], title);
      assert.match(notes, /above the header/);
    }
  });

  for (const above of ['shop,city\n1,Bonn\n\n', 'Shops\nshop,city,\nNorth,Bonn,\nSouth,Ulm,\n,,\n'])
    it(`are no title if they can be another table: ${JSON.stringify(above)}`, async () => {
      const { values, error } = await read(`${above}a,b,c\nx,y,1\n`);
      assert.deepEqual(values, []);
      assert.match(error, /^[12] This can be a title or another table above the header in line [46]\./);
    });

  for (const [text, line] of [
    ['street\nOak Lane\nMill Road\nLeeds, West\nYork, East\n', 4],
    ['street\nLeeds, West\nOak\nYork, East\n', 3],
    ['A\nB\nC\na;b\nx;1\n', 4],
    ['A;\nB;\nC;\na;b\nx;1\n', 4],
    [`street\n${'Oak Lane\n'.repeat(100)}a;b\n`, 102],
    ['Loans,May,\na,b,c\nx,y,1\n', 1],
    ['a,b\nx,1\nSource: the bank\n', 3],
    ['a,b\nx,1\n합계\n', 3],
    ['a,b\nx,1\n\x1a', 3],
    ['a,b,c\nx,y,1\nNotes\nBank, 2020\n', 3],
    ['a,b,c\nx,y,1\n\nTotal,1\n', 4],
    ['key,value\na,1\nb\n', 3],
    ['Orders\nkey,value\na,1\nb\n', 4],
  ] as const)
    it(`stop at line ${line} of ${JSON.stringify(text.slice(0, 40))}`, async () => {
      const { values, error } = await read(text);
      assert.match(error, new RegExp(`^${line} `));
      assert.ok(!values.includes('null'));
    });

  it('need a header, also if the first row repeats a cell', async () => {
    assert.match((await read('7;bolt;7\n8;nut;9\n')).error, /^1 A CSV file needs a first line/);
    assert.match((await read('a;b;a\n8;nut;9\n')).error, /^1 Two columns are named "a"/);
  });

  it('include a message with only an empty string', async () => {
    assert.deepEqual((await read('key,value\n,""\n,\n')).values, ['']);
  });

  it('include a row that is named like the column of a message', async () => {
    assert.equal((await read('term\nkey\nvalue\nheader\n')).values.length, 3);
  });

  it('stop at a short row, and name the option only if it can pad that row', async () => {
    assert.match((await read('a,b,c\nx,1\ny,z,2\n')).error, /^2 Cells in this row: 2.*add --pad-rows\.$/);
    for (const text of ['a,b\nx,y,z\n', 'key,value\na\n'])
      assert.match((await read(text, { padsRows: true })).error, /^2 Cells in this row(?!.*--pad-rows)/);
  });

  it('can omit empty last cells on request, and the name of the last column', async () => {
    assert.deepEqual((await read('a,b,\nOak Lane\nx,1,2\ny,3\n', { padsRows: true })).values, [
      '{"a":"Oak Lane","b":null,"column3":null}',
      '{"a":"x","b":1,"column3":2}',
      '{"a":"y","b":3,"column3":null}',
    ]);
  });
});

describe('rows with a field "value"', () => {
  it('are sent whole if they have other columns and no key', async () => {
    const text = 'Country,Year,Value\nPeru,2020,7.5\n';
    for (const options of [{}, { fileName: undefined, format: 'csv' }] as const)
      assert.deepEqual((await read(text, options)).values, ['{"Country":"Peru","Year":2020,"Value":7.5}']);
    assert.deepEqual((await read(text, { format: 'csv-messages' })).values, ['7.5']);
  });

  it('keep a column that has data but no name', async () => {
    assert.deepEqual((await read(',,value\n0,,5\n')).values, ['{"column1":0,"value":5}']);
  });

  for (const [fields, ambiguous] of [
    [{ timestamp: 5, value: 4 }, 'timestamp'],
    [{ size: 5, value: 4 }, 'size'],
    [{ topic: 'sports', offset: 5, value: 4 }, 'topic, offset'],
    [{ key: 'k', size: 5, value: 4 }, 'size'],
  ] as const)
    it(`are rejected with the fields ${Object.keys(fields)}, until the format decides`, async () => {
      const json = JSON.stringify(fields);
      for (const [text, fileName, format] of [
        [`${Object.keys(fields)}\n${Object.values(fields)}`, 'a.csv', 'csv-messages'],
        [json, 'a.jsonl', 'json'],
        [`[\n${json}]`, 'a.json', 'json'],
      ] as const) {
        for (const options of [{ fileName }, { fileName: undefined }]) {
          const { values, error } = await read(text, options);
          assert.deepEqual(values, []);
          assert.match(
            error,
            new RegExp(`fields: ${ambiguous}\\. .*--format values.*--format ${format}\\.$`),
          );
        }
        assert.deepEqual((await read(text, { fileName, format })).values, ['4']);
        assert.deepEqual((await read(text, { fileName, format: 'values' })).values, [json]);
      }
    });

  it('are rejected if a key and a value have another column', async () => {
    assert.match((await read('key,value,note\na,1,x\n')).error, /^1 .*fields: note\./);
  });
});

describe('large CSV cells', () => {
  it('keep their quotes and characters', async () => {
    const { values } = await read(`key,value\na,"${'한""😀""""'.repeat(20_000)}"\n`);
    assert.deepEqual(values, ['한"😀""'.repeat(20_000)]);
  });

  it('are rejected above the limit', async () => {
    const { error } = await read(`key,value\na,"${'x'.repeat(100 * 2 ** 20 + 1)}"\n`);
    assert.match(error, /^2 Cell 2 .* larger than 100 MiB/);
  });
});

describe('an export of the message viewer of Confluent', () => {
  const metadata = { value_metadata: { data_format: 'JSON' } };
  const headers = [{ key: 'a', value: 'b' }];
  const item = JSON.stringify({ partition_id: 0, offset: 5, headers, key: 'k', value: { id: 1 }, metadata });
  const text = `[\n\t${item}\n]`;

  it('is sent whole on request', async () => {
    assert.deepEqual((await read(text, { fileName: 'a.json', format: 'values' })).values, [item]);
  });

  it('is read as messages', async () => {
    for (const options of [{ format: 'confluent' }, {}] as const) {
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
