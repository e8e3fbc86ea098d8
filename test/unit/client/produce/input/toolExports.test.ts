/** Tests reading the exports of other tools, and JSON that only resembles an export. */
import assert from 'node:assert/strict';
import iconv from 'iconv-lite';
import type { MessageReaderOptions } from '../../../../../src/client/produce/input/messageReader.ts';
import type { ToolFormat } from '../../../../../src/formats/messages/input/inputFormat.ts';
import { type Input, readInput } from './readInput.ts';

async function read(input: Input, options: Partial<MessageReaderOptions> = {}) {
  const formats: string[] = [];
  const result = await readInput(input, { onFormat: (format) => formats.push(format), ...options });
  const values = result.messages.map(({ value }) => value && String(value));
  return { ...result, values, format: formats.join(), notes: result.warnings.join('\n') };
}

const toLines = (...items: readonly object[]): string =>
  items.map((item) => `${JSON.stringify(item)}\n`).join('');
const [topic, partition, offset, timestamp, key] = ['seats', 2, 9, 1790000000123, 's-4'];
const date = new Date(timestamp).toISOString();
const seat = { city: '서울', rows: [1, 'a: b'] };
const value = JSON.stringify(seat);
const headers = [{ key: 'via', value: 'app' }];

const samples = {
  kcat: {
    topic,
    partition,
    offset,
    tstype: 'create',
    ts: timestamp,
    broker: 1,
    headers: ['via', 'app'],
    key,
    payload: value,
  },
  rpk: { topic, key, value, headers, timestamp, partition, offset },
  kaf: { headers: [{ Key: 'dmlh', Value: 'YXBw' }], key, offset, partition, payload: value, timestamp: date },
  kafkactl: {
    Partition: partition,
    Offset: offset,
    Headers: { via: 'app' },
    Key: key,
    Value: value,
    Timestamp: date,
  },
  kafbat: {
    Value: value,
    Offset: offset,
    Key: key,
    Partition: partition,
    Headers: { via: 'app' },
    Timestamp: date,
  },
  akhq: {
    partition,
    offset,
    timestamp: timestamp / 1000,
    keySchemaId: null,
    valueSchemaId: null,
    headers,
    key,
    value,
  },
  'redpanda-console': {
    partitionID: partition,
    offset,
    timestamp,
    compression: 'uncompressed',
    isTransactional: false,
    headers: [{ key: 'via', value: { payload: '"app"', encoding: 'text' } }],
    key: { payload: key, encoding: 'text' },
    value: { payload: seat, encoding: 'json' },
  },
  confluent: { key, value, partition_id: partition, timestamp, headers: [{ name: 'via', value: 'app' }] },
};
const tombstones: Readonly<Record<ToolFormat, object>> = {
  kcat: { payload: null },
  rpk: { value: undefined },
  // It has no tombstones.
  kaf: {},
  kafkactl: { Value: null },
  kafbat: { Value: undefined },
  akhq: { value: null },
  'redpanda-console': { value: { payload: '', encoding: 'null' } },
  confluent: { value: null },
};

describe('exports of other tools', () => {
  for (const tool of Object.keys(samples) as ToolFormat[]) {
    const items = [{ ...samples[tool], ...tombstones[tool] }, samples[tool]];

    it(`reads ${tool} as lines, an array and formatted objects, also from Windows`, async () => {
      const formatted = items.map((item) => JSON.stringify(item, null, 4)).join('\n');
      const common = {
        partition,
        timestamp,
        key: Buffer.from(key),
        headers: [{ key: 'via', value: Buffer.from('app') }],
      };
      const expected = [
        { ...common, value: tool === 'kaf' ? Buffer.from(value) : null },
        { ...common, value: Buffer.from(value) },
      ];
      for (const text of [toLines(...items), JSON.stringify(items), formatted]) {
        const saved = ['utf8', 'utf16le'].map((encoding) =>
          read(iconv.encode(text.replaceAll('\n', '\r\n'), encoding, { addBOM: true }), {
            fileName: 'saved',
          }),
        );
        for (const result of await Promise.all([read(text), read(text, { format: tool }), ...saved])) {
          assert.deepEqual([result.format, result.error], [tool, '']);
          assert.deepEqual(
            result.messages.map(({ line: _line, offset: _offset, ...message }) => message),
            expected,
          );
        }
      }
    });

    it(`sends whole objects on request, or without the full signature of ${tool}`, async () => {
      const whole = items.map((item) => JSON.stringify(item));
      for (const text of [toLines(...items), JSON.stringify(items)])
        assert.deepEqual((await read(text, { format: 'values' })).values, whole);
      const other = JSON.stringify({ ...samples[tool], constructor: 1 });
      assert.deepEqual((await read(other, { fileName: 'a.json' })).values, [other]);
    });
  }

  it('keeps the binary data of kcat', async () => {
    const payload = '\0\xff"\x80';
    const line = Buffer.from(toLines({ ...samples.kcat, payload }), 'latin1');
    for (const fileName of [undefined, 'a.json'])
      assert.deepEqual((await read(line, { fileName })).messages[0]?.value, Buffer.from(payload, 'latin1'));
  });

  it('skips the status lines of kcat', async () => {
    const status = '% Reached end of topic seats [0] at offset 0\n';
    const { values, notes } = await read(status + toLines(samples.kcat) + status, { fileName: 'a.txt' });
    assert.deepEqual(values, [value]);
    assert.match(notes, /^Status lines .* line 1\.$/);
    const formatted = await read(`${JSON.stringify(samples.kcat, null, 2)}\n${status}`);
    assert.deepEqual([formatted.values, formatted.error], [[value], '']);
  });

  it('does not turn missing data into a tombstone', async () => {
    for (const item of [
      { ...samples.kcat, payload: null, payload_error: 'unknown schema' },
      { ...samples.rpk, value: undefined, value_size: 3 },
      { ...samples['redpanda-console'], value: { payload: 'x', encoding: 'binary' } },
    ])
      assert.match((await read(toLines(item))).error, /^1 .* did not export the bytes/);
    assert.match((await read(toLines(samples.rpk, { key }))).error, /^2 .* format of rpk/);
    assert.equal((await read(toLines({ topic, partition, offset, timestamp, key }))).format, 'text');
  });

  it('rejects a message whose data is lost, also if the format is stated', async () => {
    for (const [tool, change, reason] of [
      ['kaf', { payload: '' }, /^2 .*a tombstone and an empty value alike/],
      ['rpk', { value: 'a\uFFFD' }, /^2 .*bytes are lost/],
      ['akhq', { key: '\uFFFD' }, /^2 .*bytes are lost/],
    ] as const)
      for (const format of [undefined, tool])
        assert.match(
          (await read(toLines(samples[tool], { ...samples[tool], ...change }), { format })).error,
          reason,
        );
  });

  it('sends text that can be the base64 of kafkactl only if the format is stated', async () => {
    const text = toLines({ ...samples.kafkactl, Value: 'AP8=' });
    assert.match((await read(text)).error, /^1 .*base64.*add --format kafkactl\.$/);
    assert.deepEqual((await read(text, { format: 'kafkactl' })).values, ['AP8=']);
  });

  it('rejects a cell that has lost data, only below the CSV header of Kafbat UI', async () => {
    const header = 'Value,Offset,Key,Partition,Headers,Timestamp';
    const readRow = (names: string, valueCell: string, keyCell: string) =>
      read(`${names}\n${valueCell},"4",${keyCell},"0","{}","${date}"\n`, { fileName: 'a.csv' });
    assert.match((await readRow(header, '""', '"k"')).error, /^2 .*its JSON export/);
    assert.match((await readRow(header, '"v"', '""')).error, /^2 .*its JSON export/);
    assert.match((await readRow(header, '"\uFFFD"', '"k"')).error, /^2 .*bytes are lost/);
    assert.deepEqual((await readRow(header, '"v"', '')).values, ['v']);
    assert.deepEqual((await readRow(header.toLowerCase(), '""', '"k"')).values, ['']);
  });

  it('notes each kind of loss once', async () => {
    for (const [tool, change, note] of [
      ['akhq', { valueSchemaId: '3' }, /decoded data/],
      ['redpanda-console', { value: { rawPayload: 'AP8=', encoding: 'binary' } }, /rawPayload/],
      ['confluent', { value_schema: {} }, /ignored, first in line 2: value_schema/],
      ['kcat', { remark: 1 }, /ignored, first in line 2: remark/],
    ] as const) {
      const changed = { ...samples[tool], ...change };
      const { warnings, notes } = await read(toLines(samples[tool], changed, changed));
      assert.match(notes, note);
      assert.equal(warnings.length, 1);
    }
  });

  it('accepts null as the headers of an export, and reports headers that are not a list', async () => {
    for (const format of ['rpk', 'kaf', 'redpanda-console'] as const) {
      const absent = await read(toLines({ ...samples[format], headers: null }), { format });
      assert.deepEqual([absent.values, absent.error], [[value], '']);
      const invalid = await read(toLines({ ...samples[format], headers: 7 }), { format });
      assert.match(invalid.error, /^1 .*headers/);
    }
  });

  it('reads a header of Redpanda Console whose value is plain text or missing', async () => {
    const item = { ...samples['redpanda-console'], headers: [...headers, { key: 'trace' }] };
    assert.deepEqual((await read(toLines(item))).messages[0]?.headers, [
      { key: 'via', value: Buffer.from('app') },
      { key: 'trace', value: null },
    ]);
  });
});

describe('JSON that resembles an export', () => {
  it('is sent whole, with a note that names the tool and the differing fields', async () => {
    for (const [item, note] of [
      [{ ...samples.kcat, remark: 1 }, /format of kcat .*: remark\.$/],
      [{ ...samples.kaf, offset: '9' }, /format of kaf .*: offset\.$/],
      [{ ...samples.kafkactl, Timestamp: 'today' }, /format of kafkactl .*: Timestamp\.$/],
      [{ topic, partition, offset, timestamp, key, lag: 4 }, /^$/],
    ] as const) {
      for (const text of [toLines(item), JSON.stringify([item])]) {
        const { values, notes } = await read(text, { fileName: 'a.json' });
        assert.deepEqual(values, [JSON.stringify(item)]);
        assert.match(notes, note);
      }
    }
  });

  it('is not reported as CSV if its syntax is invalid', async () => {
    const { error } = await read(`[${JSON.stringify(samples.akhq)},]`, { fileName: 'a.json' });
    assert.match(error, /^1 This is not valid JSON/);
  });

  it('is sent whole if a field has a value that no export writes', async () => {
    for (const field of [{ transaction: 'x9' }, { size: 'XL' }, { offset: 0.5 }, { topic: 'room/1' }]) {
      const text = JSON.stringify({ ...field, value: 4 });
      for (const fileName of [undefined, 'a.jsonl'])
        assert.deepEqual((await read(text, { fileName })).values, [text]);
    }
  });

  it('is a message if it has a key, and any text as its topic', async () => {
    const { values, notes } = await read(toLines({ topic: '<your topic>', key, value: 'v' }));
    assert.deepEqual(values, ['v']);
    assert.match(notes, /line 1: topic\.$/);
  });

  it('is sent whole with a note if it has no key, and its own partition, timestamp or headers', async () => {
    for (const field of [
      { partition: 'sda1' },
      { timestamp: '12:30' },
      { timestamp: 1.5 },
      { headers: ['a'] },
    ]) {
      const text = JSON.stringify({ ...field, value: 4 });
      for (const fileName of [undefined, 'a.json']) {
        const { values, notes } = await read(text, { fileName });
        assert.deepEqual(values, [text]);
        assert.ok(notes.endsWith(`: ${Object.keys(field)}.`), notes);
      }
      assert.match((await read(toLines({ ...field, key, value }))).error, /must be/);
    }
    assert.match((await read(toLines({ timestamp: '2026-11-31', key, value }))).error, /not a valid date/);
  });

  it('is not a tombstone if it contains only a position', async () => {
    const text = JSON.stringify({ topic, timestamp, partition, offset });
    assert.deepEqual((await read(text)).values, [text]);
  });

  it('has a note for each dropped field, except for the position of an export', async () => {
    const { notes } = await read(toLines({ size: 4, value }, { size: 5, transaction: 'x9', value }), {
      format: 'json',
    });
    assert.match(notes, /line 1: size\.\n.*line 2: transaction\.$/);
    const exported = await read(toLines({ topic, partition, offset, timestamp, key, value, headers: [] }));
    assert.deepEqual([exported.format, exported.notes], ['json', '']);
  });

  it('sends a numeric header as typed, and names an invalid header', async () => {
    for (const json of [
      '{"a":9007199254740993,"b":1.0,"c":true}',
      '[["a",9007199254740993],{"key":"b","value":1.0},["c",true]]',
    ]) {
      const { messages } = await read(`{"value":1,"headers":${json}}`);
      assert.equal(messages[0]?.headers?.map((header) => header.value).join(), '9007199254740993,1.0,true');
    }
    const { messages } = await read('value,headers\nv,"{""a"":1.0}"', { format: 'csv' });
    assert.equal(String(messages[0]?.headers?.[0]?.value), '1.0');
    assert.match((await read('{"value":1,"headers":{"tags":[]}}')).error, /header "tags"/);
  });
});

describe('JSON that spans lines of a stream', () => {
  it('is one message, even if the lines arrive separately', async () => {
    assert.deepEqual((await read(['{"a":1,\n', '"b":2,\n', '"c":3}\n'])).values, ['{"a":1,\n"b":2,\n"c":3}']);
    assert.deepEqual((await read(['{"value":"v",\n', '"key":"k"}\n'])).values, ['v']);
  });

  it('is not confused with a truncated message', async () => {
    for (const lines of [['{"a":'], ['{"a":1', '{"a":2}'], ['[1] a', 'b']])
      assert.deepEqual((await read(lines.map((line) => `${line}\n`))).values, lines);
    // The second line can continue the first.
    assert.match((await read('{"a":\n{"a":2}\n')).error, /not valid JSON.*--format text/);
  });
});
