/** Tests the formats `json` and `connect-json`, and searches in JSON whose bytes differ from its text. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { RecordDecoder } from '../../../../src/client/formats/recordDecoder.ts';
import { createPrefilter } from '../../../../src/client/search/createPrefilter.ts';
import { compileFilter, type MessageFilter } from '../../../../src/formats/messages/filter/filter.ts';
import { writeJsonLine } from '../../../../src/formats/messages/jsonLines/jsonLine.ts';
import { readJsonText } from '../../../../src/formats/messages/jsonLines/readJsonLine.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { toProducerText } from '../../../../src/formats/messages/producerForm.ts';
import { encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { formatForClipboard } from '../../../../src/views/dashboard/messages/recordActions.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

const batchHeaderBytes = 61;

function createDecoder(format: string, detectsConnectJson = true): RecordDecoder {
  const choices = { value: { format } };
  return new RecordDecoder({ registry: undefined, choices, detectsConnectJson, l10n: englishLocalizer });
}

async function decode(decoder: RecordDecoder, text: string): Promise<StoredRecord> {
  const [decoded] = await decoder.decode([record(0, { key: null, value: Buffer.from(text) })]);
  assert.ok(decoded);
  return decoded;
}

function publish(line: string): string {
  const parsed = readJsonText(line);
  assert.ok('message' in parsed && parsed.message.value && parsed.editedSides.length === 0);
  return Buffer.from(parsed.message.value).toString();
}

/** Returns `skipped` if the prefilter rejects the value, or else the result of the filter. */
async function search(value: string, mode: MessageFilter['mode'], text: string): Promise<unknown> {
  const [filter, decoder] = [{ mode, text, matchCase: false }, createDecoder('auto')];
  const batch = encodeBatch({
    records: [{ key: null, value: Buffer.from(value), timestamp: 0, headers: [] }],
  });
  const prefilter = createPrefilter({ filters: [filter] }, () => decoder)?.('t');
  if (prefilter !== undefined && prefilter(batch.subarray(batchHeaderBytes)) === undefined) return 'skipped';
  const compiled = compileFilter(filter);
  assert.ok('test' in compiled);
  return compiled.test?.(await decode(decoder, value));
}

describe('the format json', () => {
  const exportLine = async (text: string) => writeJsonLine(await decode(createDecoder('json'), text));

  it('writes an object in one line, with all digits', async () => {
    assert.match(await exportLine('{\n "id": 9007199254740993\n}'), /"value":\{"id":9007199254740993\},/);
  });

  it('publishes the original bytes, or the edited JSON', async () => {
    for (const text of ['{ "a": 1.0, "b": "\\ud55c" }', '{"base64":"AA=="}', '"a"', 'null', '7', '', '{a'])
      assert.equal(publish(await exportLine(text)), text);
    assert.equal(publish((await exportLine('{ "a": 1 }')).replace('{"a":1}', '{"a":2}')), '{"a":2}');
  });

  it('reports other text, and does not turn the text null into a tombstone', async () => {
    assert.match((await decode(createDecoder('json'), 'hi')).decoded?.value?.reason ?? '', /format json/);
    assert.match(await exportLine('null'), /"value":"null"/);
  });
});

describe('the format connect-json', () => {
  const connect = (name: string) => ({ name: `org.apache.kafka.connect.data.${name}` });
  const debezium = (name: string) => ({ name: `io.debezium.${name}` });
  const decimal = { ...connect('Decimal'), parameters: { scale: '3' } };
  const envelope = (schema: object, json: string): string =>
    `{"schema":${JSON.stringify({ type: 'struct', fields: [{ field: 'x', ...schema }] })},"payload":{"x":${json},"city":"Oslo"}}`;
  const price = envelope(decimal, '"MDk="');

  it('converts each logical type, and leaves a value that does not fit its type', async () => {
    const cases: readonly (readonly [schema: object, stored: string, shown?: string])[] = [
      [decimal, '"MDk="', '"12.345"'],
      [decimal, '"/w=="', '"-0.001"'],
      [debezium('data.VariableScaleDecimal'), '{"scale":1,"value":"MDk="}', '"1234.5"'],
      [connect('Date'), '-1', '"1969-12-31"'],
      [connect('Timestamp'), '1', '"1970-01-01T00:00:00.001Z"'],
      [debezium('time.MicroTime'), '3600000001', '"01:00:00.000001"'],
      [debezium('time.NanoTimestamp'), '1700000000123456789', '"2023-11-14T22:13:20.123456789"'],
      [{ type: 'array', items: decimal }, '["AQ==",null]', '["0.001",null]'],
      [{ type: 'map', values: decimal }, '{"a":"AQ=="}', '{"a":"0.001"}'],
      [{ type: 'map', keys: connect('Date'), values: decimal }, '[[0,"AQ=="]]', '[["1970-01-01","0.001"]]'],
      [decimal, '12.5'],
      [decimal, '"12.5"'],
      [decimal, '""'],
      [connect('Decimal'), '"MDk="'],
      [{ ...decimal, parameters: { scale: '999999999' } }, '"MDk="'],
      [connect('Date'), '1.5'],
      [debezium('time.Time'), '90000000'],
    ];
    const decoder = createDecoder('connect-json');
    for (const [schema, stored, shown = stored] of cases) {
      const { decoded } = await decode(decoder, envelope(schema, stored));
      assert.equal(decoded?.value?.json, envelope(schema, shown));
    }
  });

  it('is detected only for display, and only in complete JSON with a logical type', async () => {
    const decoder = createDecoder('auto');
    assert.equal((await decode(decoder, price)).decoded?.value?.format, 'connect-json');
    for (const text of [price.slice(0, -1), envelope({ type: 'bytes' }, '"MDk="')])
      assert.equal((await decode(decoder, text)).decoded, undefined);
    assert.equal((await decode(createDecoder('auto', false), price)).decoded, undefined);
  });

  it('publishes and copies the original bytes', async () => {
    const decoded = await decode(createDecoder('connect-json'), price);
    assert.equal(publish(writeJsonLine(decoded)), price);
    const value = await createDecoder('auto').inspect(decoded, 'value');
    assert.equal(formatForClipboard(decoded, 'value', { value }), price);
    assert.match(toProducerText(decoded).value ?? '', /"MDk="/);
  });

  it('finds converted values, and still skips messages without a searched word', async () => {
    assert.equal(await search(price, 'expression', 'value.payload.x == 12.345'), true);
    assert.equal(await search(price, 'expression', 'value.payload.x > 12'), true);
    assert.equal(await search(price, 'text', '345","city'), true);
    assert.equal(await search(envelope(connect('Timestamp'), '0'), 'text', '1970-01-01T00:00'), true);
    assert.equal(await search(price, 'text', 'Bergen'), 'skipped');
  });

  const day = envelope(connect('Date'), '19000');
  const days = envelope({ type: 'array', items: connect('Date') }, '[1,19000]');
  const nanos = envelope(debezium('time.NanoTimestamp'), '1700000000123456789');
  const timeFilters: readonly (readonly [value: string, expression: string, isMatch: boolean])[] = [
    [day, 'value.payload.x == 19000', true],
    [day, 'value.payload.x != 19000', false],
    [day, 'value.payload.x in [1, 19000]', true],
    [day, 'value.payload.x - value.payload.x == 0', true],
    [day, 'int(value.payload.x) == 19000', true],
    [day, 'value.payload.x > 18999 && value.payload.x == "2022-01-08"', true],
    [day, 'value.payload.x != "2022-01-08"', false],
    [day, 'value.payload.x in [0, "2022-01-08"]', true],
    [day, 'value.payload.x < value.payload.city', true],
    [day, 'value.payload.x > int("5")', true],
    [day, 'value.payload.x == int("19000")', true],
    [days, 'value.payload.x.exists(day, int(day) == 19000)', true],
    [days, '19000 in value.payload.x', true],
    [days, 'value.payload.x.exists(day, day == 19000)', true],
    [nanos, 'value.payload.x == 1700000000123456789', true],
    [nanos, 'value.payload.x == 1700000000123456788', false],
  ];
  for (const [value, expression, isMatch] of timeFilters)
    it(`reads a time as its number or its text: ${expression} is ${isMatch}`, async () => {
      assert.equal(await search(value, 'expression', expression), isMatch);
    });
});

describe('a search in JSON with escapes', () => {
  const value = String.raw`{"a":"\uc11c\uC6B8 \u00c9cole \ud83d\ude00 R\u0026D a\/b \\ubd80"}`;

  it('finds the text and its escaped form', async () => {
    for (const text of ['서울', 'école', '😀', 'R&D', 'a/b', '\\uc11c'])
      assert.equal(await search(value, 'text', text), true, text);
    assert.equal(await search(value, 'regex', '서.|대전'), true);
  });

  it('skips other texts, and reads no escape after an escaped backslash', async () => {
    assert.equal(await search(value, 'text', '대전'), 'skipped');
    assert.equal(await search(value, 'text', '부'), false);
  });
});
