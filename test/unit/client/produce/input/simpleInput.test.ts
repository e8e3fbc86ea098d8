/** Tests the key and header options, the lines of Kafka's console tools, and CSV rows as objects. */
// @slow

import assert from 'node:assert/strict';
import { parseOverrides } from '../../../../../src/cli/publish/publishOverrides.ts';
import type { PayloadEncoders } from '../../../../../src/client/produce/encoding/payloadEncoders.ts';
import type { MessageReaderOptions } from '../../../../../src/client/produce/input/messageReader.ts';
import { toCodeRowType, toRowType } from '../../../../../src/client/produce/input/rowTypes.ts';
import type { MessageOverrides } from '../../../../../src/formats/messages/input/messageOverrides.ts';
import { readSchema } from '../../../../../src/formats/schema/kinds.ts';
import type { SchemaKind } from '../../../../../src/formats/schema/schema.ts';
import { type Input, readInput } from './readInput.ts';

/** Formats each message as `key=value header:value`, followed by the error if there is one. */
async function read(
  input: Input,
  overrides: MessageOverrides,
  fileName?: string,
): Promise<readonly string[]> {
  const { messages, error } = await readInput(input, { overrides, fileName });
  const texts = messages.map(({ key, value, headers = [] }) =>
    [
      `${key ?? '∅'}=${value ?? '∅'}`,
      ...headers.map((header) => `${header.key}:${header.value ?? '∅'}`),
    ].join(' '),
  );
  return error === '' ? texts : [...texts, error];
}

describe('the key, header and partition options', () => {
  it('apply to every layout', async () => {
    const overrides = { keyField: 'id', headers: [{ key: 'h', value: Buffer.from('new') }], partition: 2 };
    for (const [fileName, text] of [
      [undefined, '{"id":4}\n\n'],
      ['a.jsonl', '{"id":4}'],
      ['a.json', '[{"id":4}]'],
      ['a.jsonl', '{"partition":0,"key":"old","value":"{\\"id\\":4}","headers":{"h":"old"}}'],
      ['a.csv', 'key,value\nold,"{""id"":4}"'],
      ['a.csv', 'id\n4'],
    ] as const) {
      assert.deepEqual(await read(text, overrides, fileName), ['4={"id":4} h:new']);
      assert.equal((await readInput(text, { fileName, overrides })).messages[0]?.partition, 2);
    }
  });

  it('are rejected if they are invalid or contradict each other', () => {
    for (const [values, expected] of [
      [{ key: 'a', 'key-field': 'b' }, /either --key or --key-field/],
      [{ 'key-separator': '' }, /must not be empty/],
      [{ 'key-separator': ':', format: 'csv' }, /remove --format csv/],
      [{ header: ['a:b'] }, /NAME=VALUE/],
      [{ partition: '1,2' }, /one partition number/],
      [{ partition: '0', 'keep-partition': true }, /either --partition/],
    ] as const)
      assert.throws(() => parseOverrides(values), expected);
  });

  it('do not report a missing key', async () => {
    const { warnings } = await readInput('{"key":"a","value":1,"unit":"kg"}', {
      overrides: { keyField: 'key' },
    });
    assert.match(warnings.join(), /sent as a value, because/);
  });

  it('follow a path, and keep long integers', async () => {
    const json = '{"a":[{"b":9007199254740993}]}';
    for (const keyField of ['a[0].b', 'a.0.b', 'value.a[0]["b"]', '$.a[0].b', '.a[0].b'])
      assert.deepEqual(await read(json, { keyField }), [`9007199254740993=${json}`]);
    for (const keyField of ['b', 'a[', 'a[1]', 'value'])
      assert.match((await read(json, { keyField })).join(), /^1 The key field .* is missing/);
    assert.match((await read('hello', { keyField: 'a' })).join(), /^1 The value is not JSON/);
    assert.deepEqual(await read('{"key":"k","value":null}', { keyField: 'a' }), ['k=∅']);
  });

  it("drop the header with the old key's schema ID, and keep the others", async () => {
    const line =
      '{"key":"old","value":"v","headers":[["__key_schema_id",{"base64":"AAAAAAE="}],["a","1"],["b","1"]]}';
    const headers = ['b', 'c'].map((key) => ({ key, value: Buffer.from('2') }));
    assert.deepEqual(await read(line, { key: 'new', headers }), ['new=v a:1 b:2 c:2']);
  });

  it('keep an empty line, and reject a tombstone that has no key', async () => {
    assert.deepEqual(await read('a\n\n', { key: 'k', partition: undefined }), ['k=a', 'k=']);
    assert.match((await read('{"value":null}', { keyField: 'id' })).join(), /^1 /);
  });

  it('allow a key format only if the input can have keys', async () => {
    const encoders: PayloadEncoders = new Map([['key', { format: { name: 'short' }, isExplicit: true }]]);
    const readError = async (overrides: MessageOverrides) =>
      (await readInput('-:v', { encoders, overrides })).error;
    assert.equal(await readError({ keySeparator: ':', nullMarker: '-' }), '');
    assert.match(await readError({ partition: 0 }), /but there is no key/);
  });

  it('encode the new key, also in an export', async () => {
    for (const isExplicit of [true, false]) {
      const encoders: PayloadEncoders = new Map([['key', { format: { name: 'short' }, isExplicit }]]);
      for (const [text, overrides] of [
        ['{"offset":1,"key":"old","value":"v"}', { key: '5' }],
        ['{"id":5}', { keyField: 'id' }],
        ['5:v', { keySeparator: ':' }],
      ] as const)
        assert.deepEqual(
          [...((await readInput(text, { encoders, overrides })).messages[0]?.key ?? [])],
          [0, 5],
        );
    }
  });
});

describe("the lines of Kafka's console tools", () => {
  it('are split at the first separator', async () => {
    assert.deepEqual(await read('a:{"n":1}\r\n\n:\nb', { keySeparator: ':' }), [
      'a={"n":1}',
      '=',
      '4 The key separator ":" is missing. Add it after the key.',
    ]);
    const utf16 = Buffer.from('\uFEFF{"value":1}→주문\r\n', 'utf16le');
    assert.deepEqual(await read(utf16, { keySeparator: '→' }, 'a.json'), ['{"value":1}=주문']);
    assert.deepEqual(await read('Partition:3\tv', { keySeparator: '\\t' }), ['Partition:3=v']);
  });

  it('cause one warning if the separator cuts a JSON key', async () => {
    const overrides = { keySeparator: ':' };
    const text = 'p-1:{"kg":2}\n{"id":2}:{"kg":3}\n{"id":3}:{"kg":4}';
    assert.deepEqual(await read(text, overrides), ['p-1={"kg":2}', '{"id"=2}:{"kg":3}', '{"id"=3}:{"kg":4}']);
    const { warnings } = await readInput(text, { overrides });
    assert.equal(warnings.length, 1);
    assert.match(warnings.join(), /JSON in line 2.*--key-separator/);
    assert.equal((await readInput('[1,2],v', { overrides: { keySeparator: ',' } })).warnings.length, 1);
    for (const whole of ['[1]:{"kg":3}', '[12:30] started', '{user:7', '{}:a:b'])
      assert.deepEqual((await readInput(whole, { overrides })).warnings, []);
  });

  it('can have the headers of the producer', async () => {
    const overrides = { keySeparator: ':', parsesHeaders: true, nullMarker: '-' };
    assert.deepEqual(await read('출처:a:b,n:-\tk:v\n-\t-:-', overrides), ['k=v 출처:a:b n:∅', '∅=∅']);
    assert.deepEqual(await read('h:1\tv\tw', { parsesHeaders: true }), ['∅=v\tw h:1']);
    for (const text of ['k:v', 'h\tk:v'])
      assert.match((await read(text, overrides)).join(), /^1 The line must start with headers/);
  });

  it("cannot give a key to a share group's empty dead letter", async () => {
    const line = '__dlq.errors.topic:orders,__dlq.errors.partition:1,__dlq.errors.offset:41\tnull';
    const result = await read(line, { key: 'k', parsesHeaders: true, nullMarker: 'null' });
    assert.match(result.join(), /^1 This dead letter has no key.*topic orders, partition 1, offset 41/);
  });

  it('can have the metadata of the consumer', async () => {
    for (const keySeparator of ['\t', ' | ']) {
      const lines = 'CreateTime:1790000000000 Partition:1 Offset:8 h:1 k v\nNO_TIMESTAMP NO_HEADERS k null';
      const [text, overrides] = [
        lines.replaceAll(' ', keySeparator),
        { keySeparator, parsesHeaders: true, nullMarker: 'null' },
      ];
      assert.deepEqual(await read(text, overrides), ['k=v h:1', 'k=∅']);
      const [first] = (await readInput(text, { overrides })).messages;
      assert.deepEqual([first?.timestamp, first?.partition], [1790000000000, 1]);
    }
  });

  it('can have metadata without a key', async () => {
    for (const metadata of [
      'CreateTime:5',
      'NO_TIMESTAMP',
      'Partition:1\tOffset:8',
      'CreateTime:5\tOffset:8',
    ]) {
      for (const overrides of [{ keySeparator: '\t' }, { nullMarker: 'null' }]) {
        assert.deepEqual(await read(`${metadata}\tv\n${metadata}\tv\tw`, overrides), ['∅=v', '∅=v\tw']);
        assert.deepEqual(await read(`${metadata}\th:1\tv`, { ...overrides, parsesHeaders: true }), [
          '∅=v h:1',
        ]);
      }
    }
    const { messages, warnings } = await readInput('CreateTime:5\tPartition:1\tv', {
      overrides: { keySeparator: '\t' },
    });
    assert.deepEqual([messages[0]?.timestamp, messages[0]?.partition], [5, 1]);
    assert.match(warnings.join(), /^Line 1 has no key/);
  });

  it('need a key after the metadata if the first line has one', async () => {
    const lines = await read('CreateTime:5\tk\tv\nCreateTime:5\tv', { keySeparator: '\t' });
    assert.match(lines.join(), /^k=v,2 The key separator/);
  });

  it('cause a warning if a column can be metadata or a key', async () => {
    const { warnings } = await readInput('Offset:8\tv', { overrides: { keySeparator: '\t' } });
    assert.match(warnings.join(), /may be metadata.*--null-marker/);
    assert.deepEqual(await read('Offset:8\tv', { nullMarker: 'null' }), ['∅=v']);
  });

  it('are rejected without options, and stay whole in the format text', async () => {
    for (const text of ['CreateTime:5\tk\tv', 'h:1\tk\tv\nNO_HEADERS\tk\tv']) {
      assert.match((await readInput(text, { fileName: 'a.txt' })).error, /--key-separator/);
      const { messages } = await readInput(text, { format: 'text' });
      assert.equal(messages.map(({ value }) => value).join('\n'), text);
    }
  });

  it('cause one warning for each option that seems to be missing', async () => {
    const { warnings } = await readInput('h:1\tk\tv\nk\tnull\nk\tnull', {
      overrides: { keySeparator: '\t' },
    });
    assert.deepEqual(
      warnings.map((text) => /--[\w-]+/.exec(text)?.[0]),
      ['--parse-headers', '--null-marker'],
    );
  });
});

describe('CSV without a value column', () => {
  async function readRows(text: string, options: Partial<MessageReaderOptions> = {}) {
    const { messages, warnings, error } = await readInput(text, { fileName: 'a.csv', ...options });
    assert.equal(error, '');
    return { values: messages.map(({ value }) => String(value)), notes: warnings.join('\n') };
  }

  it('gives each column one type, and keeps codes and long numbers', async () => {
    const { values, notes } = await readRows(
      'a,b,c,d,e,f\n007,12345678901234567,1.50,TRUE,"1",""\n12,1,,false,2,',
    );
    assert.deepEqual(values, [
      '{"a":"007","b":"12345678901234567","c":1.50,"d":true,"e":"1","f":""}',
      '{"a":"12","b":"1","c":null,"d":false,"e":"2","f":null}',
    ]);
    assert.match(notes, /inferred/);
  });

  it('reads the variants that spreadsheets save', async () => {
    for (const text of [
      'sep=;\r\na;b;\r\nx;1;\r\n;;',
      '"a","b"\n"x","1"',
      'Loans,\n\na,b\nx,1',
      'a | b\nx | 1',
      ',a,b\n,x,1',
    ])
      assert.deepEqual((await readRows(text)).values, ['{"a":"x","b":1}']);
  });

  it('treats a value column as a field with the format values', async () => {
    assert.deepEqual((await readRows('unit,value\nkg,2', { format: 'values' })).values, [
      '{"unit":"kg","value":2}',
    ]);
  });

  it('removes quotes after a space, but only around a whole cell', async () => {
    const { values } = await readRows('key, "value"\na, "x, y" \nb, "x" y\nc, "z');
    assert.deepEqual(values, ['x, y', '"x" y', '"z']);
  });

  it('takes the types of the best matching message type, and reports a cell that differs', async () => {
    const [zip, count] = [
      { name: 'zip', type: 'string', symbols: [] },
      { name: 'count', type: 'integer', symbols: [] },
    ];
    const findRowTypes = async () => [
      { name: 'Place', fields: [zip] },
      { name: 'Loan', fields: [zip, count] },
    ];
    const { values, notes } = await readRows('zip,count\n10115,02\n1,many\n2,', { findRowTypes });
    assert.deepEqual(values, ['{"zip":"10115","count":2}', '{"zip":"1","count":"many"}', '{"zip":"2"}']);
    assert.match(notes, /types of Loan.\n"count" in line 3 does not have the type integer/);
  });

  it("reports the first cell of a column that the listener's type may reject", async () => {
    const instant = { type: 'string', format: 'date-time' };
    for (const [at, valid, invalid] of [
      [instant, '2026-03-01T09:30:00.5+09:00', '2026-03-01 09:30'],
      [instant, '2024-02-29T09:30:00Z', '2026-02-29T09:30:00Z'],
      [{ anyOf: [instant, { type: 'null' }] }, '', '2026-03-01T09:30:00'],
      [{ type: 'string', format: 'local-date-time' }, '2026-03-01T09:30', '46082.4'],
      [{ type: 'string', format: 'local-time' }, '09:30:00', '9:30 AM'],
      [{ type: 'string', format: 'date' }, '2026-03-01', '3/1/2026'],
      [{ type: 'string', format: 'uuid' }, '0f8fad5b-d9cb-469f-a165-70867728950e', '7'],
      [{ enum: ['NEW', 'PAID'] }, 'PAID', 'paid'],
    ] as const) {
      const findRowTypes = async () => [toCodeRowType({ typeName: 'Loan', value: { properties: { at } } })];
      const { values, notes } = await readRows(`n,at\n1,${valid}\n2,${invalid}\n3,${invalid}`, {
        findRowTypes,
      });
      assert.match(notes, /types of Loan.\n"at" in line 3 may not be valid for Loan. [^\n]+$/);
      assert.equal(values[1], `{"n":2,"at":"${invalid}"}`);
    }
  });

  it('reads a number without a zero before its point', async () => {
    const { values } = await readRows('rate,note\n.73,.\n-.5,.x\n2,.7');
    assert.deepEqual(values, [
      '{"rate":0.73,"note":"."}',
      '{"rate":-0.5,"note":".x"}',
      '{"rate":2,"note":".7"}',
    ]);
  });

  describe('with dots in the column names', () => {
    const address = { type: 'object', properties: { zip: { type: 'string' } } };
    const customer = { type: 'object', properties: { id: { type: 'integer' }, address } };
    const properties = {
      customer: { anyOf: [customer, { type: 'null' }] },
      stops: { type: 'array', items: address },
      'app.version': { type: 'string' },
      shopId: { type: 'integer' },
      code: { type: 'string' },
    };
    const findRowTypes = async () => [toCodeRowType({ typeName: 'Loan', value: { properties } })];

    it('nests the paths of the type, with their declared types', async () => {
      const table = 'customer.id,app.version,customer.address.zip\n7,2,10115\n,3,';
      const { values, notes } = await readRows(table, { findRowTypes });
      assert.deepEqual(values, [
        '{"customer":{"id":7,"address":{"zip":"10115"}},"app.version":"2"}',
        '{"customer":null,"app.version":"3"}',
      ]);
      assert.match(notes, /types of Loan\.$/);
    });

    it('names the other columns, and does not claim to use the type', async () => {
      const table = 'code,app.version,customer.id,stops.zip,shop.id\n1,2,3,4,5';
      const { values, notes } = await readRows(table, { findRowTypes });
      assert.deepEqual(values, [
        '{"code":"1","app.version":"2","customer":{"id":3},"stops.zip":4,"shop.id":5}',
      ]);
      assert.match(
        notes,
        /line 1\. These columns are not nested, because Loan has no such paths: stops.zip, shop.id\.$/,
      );
    });

    it('accepts a column for the whole object only in the rows without its fields', async () => {
      const table = 'customer,customer.id\n,7\n"{""id"":8}",\n"{""id"":8}",9';
      const { messages, error } = await readInput(table, { fileName: 'a.csv', findRowTypes });
      assert.deepEqual(
        messages.map(({ value }) => String(value)),
        ['{"customer":{"id":7}}', '{"customer":{"id":8}}'],
      );
      assert.match(error, /^4 Both "customer" and one of its fields/);
    });

    it('nests the paths of a schema', async () => {
      const text =
        'syntax = "proto3"; message Loan { Person first_owner = 1; } message Person { string zip = 1; }';
      const schema = readSchema({ kind: 'PROTOBUF', text, references: [] });
      const { values } = await readRows('first_owner.zip\n10115', {
        findRowTypes: async () => [toRowType(schema)],
      });
      assert.deepEqual(values, ['{"first_owner":{"zip":"10115"}}']);
    });

    it('leaves a Protobuf message unset if all its cells are empty', async () => {
      const text =
        'syntax = "proto3"; message Fee { oneof by { Means card = 1; Means cash = 2; } } message Means { string id = 1; }';
      const schema = readSchema({ kind: 'PROTOBUF', text, references: [] });
      const { values } = await readRows('card.id,cash.id\nc7,', {
        findRowTypes: async () => [toRowType(schema)],
      });
      assert.deepEqual(values, ['{"card":{"id":"c7"},"cash":null}']);
      assert.equal(schema.encode(values[0] ?? '').problems, undefined);
    });
  });

  it('converts cells to inferred types, but accepts other words', async () => {
    const rowType = toCodeRowType({
      typeName: 'Loan',
      value: {
        properties: { n: { type: 'integer' }, status: { enum: ['URGENT'] }, due: { type: 'boolean' } },
      },
      declared: {
        value: { properties: { status: { type: 'string' } } },
        requiresKey: false,
        requiredHeaders: [],
      },
    });
    const { values, notes } = await readRows('n,status,due\n1,LOW,true\nnone,LOW,Q2', {
      findRowTypes: async () => [rowType],
    });
    assert.deepEqual(values, ['{"n":1,"status":"LOW","due":true}', '{"n":"none","status":"LOW","due":"Q2"}']);
    assert.match(notes, /types of Loan\.$/);
  });

  for (const cell of ['12,000', '1 200', '$12.50', '12,000원', '15%', '(500)']) {
    it(`reports that ${cell} stays text if the code uses the field as a number`, async () => {
      const rowType = toCodeRowType({
        typeName: 'JsonNode',
        value: { properties: { amount: { type: 'integer' } } },
        declared: { value: {}, requiresKey: false, requiredHeaders: [] },
      });
      const { values, notes } = await readRows(`item,amount\npen,900\nlamp,"${cell}"`, {
        findRowTypes: async () => [rowType],
      });
      assert.deepEqual(values, ['{"item":"pen","amount":900}', `{"item":"lamp","amount":"${cell}"}`]);
      assert.match(notes, /"amount" in line 3 does not have the type integer, so it stays text/);
    });
  }

  for (const cell of ['Y', 'n', 'yes', '1']) {
    it(`reports that ${cell} stays text if the code uses the field as a boolean`, async () => {
      const rowType = toCodeRowType({
        typeName: 'JsonNode',
        value: { properties: { paid: { type: 'boolean' } } },
        declared: { value: {}, requiresKey: false, requiredHeaders: [] },
      });
      const { notes } = await readRows(`item,paid\npen,true\nlamp,${cell}`, {
        findRowTypes: async () => [rowType],
      });
      assert.match(notes, /"paid" in line 3 does not have the type boolean, so it stays text/);
    });
  }

  const avroTypes = {
    zip_code: ['null', 'string'],
    id: 'long',
    tags: { type: 'array', items: 'string' },
    day: { type: 'int', logicalType: 'date' },
    fee: { type: 'bytes', logicalType: 'decimal', precision: 5, scale: 2 },
  };
  const schemas: readonly (readonly [SchemaKind, string])[] = [
    [
      'AVRO',
      JSON.stringify({
        type: 'record',
        name: 'L',
        fields: Object.entries(avroTypes).map(([name, type]) => ({ name, type })),
      }),
    ],
    [
      'PROTOBUF',
      'syntax="proto3"; message L { string zip_code=1; int64 id=2; repeated string tags=3; string day=4; double fee=5; }',
    ],
    ['JSON', '{"properties":{"zip_code":{"type":"string"},"id":{"type":"integer"},"tags":{"type":"array"}}}'],
  ];
  for (const [kind, text] of schemas) {
    it(`creates rows that a ${kind} schema accepts`, async () => {
      const schema = readSchema({ kind, text, references: [] });
      const { values } = await readRows(
        'zip_code,id,tags,day,fee\n10115,9007199254740993,["a"],2026-03-01,1.25',
        {
          findRowTypes: async () => [{ name: 'L', fields: schema.fieldsAt([]) }],
        },
      );
      assert.deepEqual(values, [
        '{"zip_code":"10115","id":9007199254740993,"tags":["a"],"day":"2026-03-01","fee":1.25}',
      ]);
      assert.equal(schema.encode(values.join()).problems, undefined);
    });
  }
});

describe('a large file', () => {
  it('can have more columns than a spreadsheet, but at most a million', async () => {
    const header = Array.from({ length: 20_000 }, (_, index) => `c${index}`).join();
    assert.deepEqual(await read(header, {}, 'a.csv'), []);
    assert.match(
      (await read(`a,b\n${'1,'.repeat(1_000_000)}1`, {}, 'a.csv')).join(),
      /^2 This row has more than 1000000 cells/,
    );
    assert.deepEqual(await read(`${header},x,y`, {}, 'a.txt'), [`∅=${header},x,y`]);
  });

  it('reports the line of a syntax error beyond the limits of the exact parser', async () => {
    for (const end of ['"open', '1,'])
      assert.match(
        (await read(`[\n${'1'.repeat(1001)},\n${end}`, {}, 'a.json')).join(),
        /^3 This is not valid JSON/,
      );
  });
});

describe('the first row of a CSV file', () => {
  it('is rejected as a header if it looks like data', async () => {
    for (const text of [
      's-9,Seoul\ns-10,Busan',
      'ann@example.com\nbob@example.com',
      'ann,TRUE\nbob,FALSE',
      'home,https://example.com\nhelp,none',
      '0f8fad5b-d9cb-469f-a165-70867728950e,ann',
    ])
      assert.match((await read(text, {}, 'a.csv')).join(), /^1 .*names its columns/);
  });

  it('can have names with digits or an at sign', async () => {
    assert.deepEqual(await read('line1,@type\nroad 2,a', {}, 'a.csv'), ['∅={"line1":"road 2","@type":"a"}']);
  });
});
