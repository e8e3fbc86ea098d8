/** Tests the decoding of keys, values and headers with chosen and detected formats. */
// @slow

import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { RecordDecoder } from '../../../../src/client/formats/recordDecoder.ts';
import { writeJsonLine } from '../../../../src/formats/messages/jsonLines/jsonLine.ts';
import { readJsonLine } from '../../../../src/formats/messages/jsonLines/readJsonLine.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { toProducerText } from '../../../../src/formats/messages/producerForm.ts';
import { compareShape } from '../../../../src/formats/messages/shape/compareShape.ts';
import { summarizeShape } from '../../../../src/formats/messages/shape/topicShape.ts';
import type { RecordSide } from '../../../../src/formats/schema/wire.ts';
import { writeRecords } from '../../../../src/views/dashboard/messages/exportRecords.ts';
import { toRecordDetail, toRecordRow } from '../../../../src/views/dashboard/messages/recordViews.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import { avroOrder, bytes, FakeRegistry, orderJson, protoOrder } from '../schemas/orders.ts';

/** 2023-11-14T22:13:20Z, and one minute later. */
const [start, end] = ['0000018bcfe56800', '0000018bcfe65260'];
const windowStart = '"windowStart":"2023-11-14T22:13:20Z"';

const long = (value: number | bigint): string =>
  BigInt.asUintN(64, BigInt(value)).toString(16).padStart(16, '0');
const text = (value: string): string => Buffer.from(value).toString('hex');

function createDecoder(format: string, headerFormat = format, registry = new FakeRegistry()): RecordDecoder {
  const choices = { key: { format }, value: { format } };
  return new RecordDecoder({ registry, choices, headerFormats: () => headerFormat, l10n: englishLocalizer });
}

/** Returns the format and the JSON or the reason for each payload, or '' if it was not decoded. */
async function decode(
  side: RecordSide,
  format: string,
  ...payloads: readonly string[]
): Promise<readonly string[]> {
  const records = payloads.map((hex, offset) =>
    record(offset, { key: null, value: null, [side]: bytes(hex) }),
  );
  return (await createDecoder(format).decode(records)).map(({ decoded }) =>
    [decoded?.[side]?.format, decoded?.[side]?.json ?? decoded?.[side]?.reason].join(' ').trim(),
  );
}

describe('format detection', () => {
  const cases: readonly (readonly [title: string, side: RecordSide, payloads: string[], first: string])[] = [
    ['long keys', 'key', [long(42), long(0), long(-1)], 'long 42'],
    ['a long beyond 2^53', 'key', [long(2n ** 60n + 1n)], 'long 1152921504606846977'],
    ['a long that looks like a schema ID', 'value', [long(1_700_000_000_000)], 'long 1700000000000'],
    ['only zero', 'value', [long(0)], 'long 0'],
    ['integers', 'key', ['00000007', '40490fdb'], 'integer 7'],
    ['shorts', 'value', ['0007'], 'short 7'],
    ['doubles, also with many zeros', 'value', ['4028ae147ae147ae', long(0), long(0)], 'double 12.34'],
    ['floats', 'value', ['3dcccccd'], 'float 0.1'],
    ['UUIDs', 'key', ['f47ac10b58cc4372a5670e02b2c3d479'], 'uuid "f47ac10b-58cc-4372-a567-0e02b2c3d479"'],
    ['MessagePack', 'value', ['81a16101'], 'msgpack {"a":1}'],
    ['Protobuf', 'value', [protoOrder], 'protobuf-raw {"1":9007199254740993,"2":"Kim"}'],
    ['a windowed text key', 'key', [text('u1') + start], `windowed {"key":"u1",${windowStart}}`],
    ['a windowed long key', 'key', [long(7) + start], `windowed(long) {"key":7,${windowStart}}`],
    [
      'a windowed Avro key',
      'key',
      [`00 00000001 ${avroOrder} ${start}`],
      `windowed {"key":${orderJson},${windowStart}}`,
    ],
    [
      'a changelog key',
      'key',
      [`${text('u1')} ${start} 00000000`],
      `windowed-changelog {"key":"u1",${windowStart}}`,
    ],
    [
      'a session key',
      'key',
      [text('u1') + end + start],
      `session-windowed {"key":"u1",${windowStart},"windowEnd":"2023-11-14T22:14:20Z"}`,
    ],
  ];
  for (const [title, side, payloads, first] of cases) {
    it(`recognises ${title}`, async () => assert.equal((await decode(side, 'auto', ...payloads))[0], first));
  }

  it('leaves text, and binary data of several sizes, as they are', async () => {
    assert.deepEqual(await decode('key', 'auto', text('order-13'), text('13')), ['', '']);
    assert.deepEqual(await decode('value', 'auto', long(1), 'ff0102', 'fffefdfcfb'), ['', '', '']);
  });

  it('prefers a schema, and keeps the reason if the schema is missing', async () => {
    assert.deepEqual(await decode('value', 'auto', `00 00000001 ${avroOrder}`), [orderJson]);
    assert.deepEqual(await decode('value', 'auto', `00 00000063 ${avroOrder}`), [
      'Schema 99 is not in the registry.',
    ]);
  });

  it('treats text of the same size as a number only if nearly all others are numbers', async () => {
    assert.deepEqual(await decode('key', 'auto', text('order-13'), text('13'), long(1)), ['', '', 'long 1']);
    const longs = Array.from({ length: 24 }, (_, index) => long(index));
    const [sameSize, otherSize] = await decode('key', 'auto', text('        '), text('13'), ...longs);
    assert.deepEqual([sameSize, otherSize], ['long 2314885530818453536', '']);
  });

  it('shortens a windowed key in a row', async () => {
    const records = await createDecoder('auto').decode([record(0, { key: bytes(text('u1') + start) })]);
    assert.deepEqual(
      records.map((decoded) => toRecordRow(decoded).key),
      ['u1 @ 2023-11-14T22:13:20Z'],
    );
  });

  it('requests no schema for an internal topic', async () => {
    const key = bytes(`0001 0001${text('g')} 0001${text('t')} 00000000`);
    const commit = { ...record(0, { key, value: null }), topic: '__consumer_offsets' };
    const [detected] = await createDecoder('auto').decode([commit]);
    assert.match(detected?.decoded?.key?.json ?? '', /"group":"g","topic":"t","partition":0/);
    const plain = new RecordDecoder({ registry: undefined, choices: {}, l10n: englishLocalizer });
    assert.equal((await plain.decode([commit]))[0], commit);
  });
});

describe('a chosen format', () => {
  it('reports bytes that do not fit', async () => {
    assert.deepEqual(await decode('key', 'long', text('13')), [
      'long A long value must be 8 bytes long, but this one has 2.',
    ]);
    assert.deepEqual(await decode('key', 'windowed', text('order-13')), [
      'windowed The bytes do not have the format windowed.',
    ]);
  });

  it('turns schemas off with bytes and string', async () => {
    assert.deepEqual(await decode('value', 'bytes', `00 00000001 ${avroOrder}`), ['']);
    assert.deepEqual(await decode('value', 'string', text('a'), '0061'), ['', 'string "\\u0000a"']);
  });

  it('reads JSON in another encoding, and numbers that JSON lacks', async () => {
    assert.deepEqual(await decode('value', 'string(latin1)', `${text('{ "a": "')}e9${text('" }')}`), [
      'string(latin1) {"a":"é"}',
    ]);
    assert.deepEqual(await decode('value', 'double', '7ff8000000000000'), ['double "NaN"']);
  });

  it('reads nested, repeated and fixed-size Protobuf fields behind a schema ID', async () => {
    const fields = `0a 05 0a03${text('Kim')} 1001 1002 19 ae47e17a14ae2840 25 07000000 28 ffffffffffffffffff01 32 01ff`;
    assert.deepEqual(await decode('value', 'protobuf-raw', `00 00000063 00 ${fields}`), [
      'protobuf-raw {"1":{"1":"Kim"},"2":[1,2],"3":12.34,"4":7,"5":-1,"6":{"base64":"/w=="}}',
    ]);
  });
});

describe('a dead letter with a long key', () => {
  const headers = Object.entries({
    'kafka_dlt-original-offset': long(1234),
    'kafka_dlt-original-partition': '00000002',
    'retry_topic-backoff-timestamp': start.slice(4),
    'x-original-offset': text('77'),
    attempt: '00000003',
  }).map(([key, hex]) => ({ key, value: bytes(hex) }));
  const stored = { ...record(0, { key: bytes(long(42)), value: Buffer.from('v') }), headers };
  let decoded: StoredRecord;

  before(async () => {
    [decoded = stored] = await createDecoder('auto').decode([stored]);
  });

  it('has readable headers', () => {
    assert.deepEqual(decoded.decoded?.headers, ['1234', '2', '1700000000000', undefined, '3']);
    assert.deepEqual(toRecordDetail(decoded, false).headers[1], {
      key: 'kafka_dlt-original-partition',
      value: '2',
      hex: '00 00 00 02',
    });
    assert.match(writeJsonLine(decoded), /"key":42,"exactKey":.*-offset",{"base64":"AAAAAAAABNI="},"1234"]/);
  });

  it('shows the key and the guess in its row', () => {
    const { key, formats } = toRecordRow(decoded);
    assert.deepEqual([key, formats?.key], ['42', { name: 'long', isDetected: true }]);
  });

  it('is edited as numbers', () => {
    const {
      key,
      keyFormat,
      headers: [offset],
    } = toProducerText(decoded);
    assert.deepEqual([key, keyFormat, offset?.value, offset?.format], ['42', 'long', '1234', 'long']);
  });

  it('is exported without the guesses', async () => {
    const chunks: string[] = [];
    const write = async (chunk: string): Promise<void> => void chunks.push(chunk);
    await writeRecords([decoded], 'jsonl', { write }, () => {});
    assert.equal(chunks.join(''), `${writeJsonLine(stored)}\n`);
  });
});

describe('the gzip format', () => {
  const gzip = (content: string | Uint8Array): string => gzipSync(content).toString('hex');

  for (const format of ['auto', 'gzip']) {
    it(`unpacks only the compressed values of a topic with ${format}`, async () => {
      const contents = ['{ "id": 9007199254740993 }', '<a>서울</a>', '', bytes('81a16101')];
      assert.deepEqual(await decode('value', format, text('{"id":1}'), ...contents.map(gzip)), [
        '',
        'gzip {"id":9007199254740993}',
        'gzip "<a>서울</a>"',
        'gzip ""',
        'gzip {"a":1}',
      ]);
    });

    it(`reports large, truncated and unknown content with ${format}`, async () => {
      const payloads = [
        gzip(Buffer.alloc(16 * 2 ** 20 + 1)),
        gzip('a short note').slice(0, -12),
        gzip(bytes('c105')),
      ];
      assert.deepEqual(await decode('value', format, ...payloads), [
        'gzip The gzip data unpacks to more than 16 MiB.',
        'gzip The gzip data is damaged: unexpected end of file.',
        'gzip The gzip data contains neither UTF-8 text nor MessagePack, and has no schema.',
      ]);
    });
  }

  it('is not detected if another format is selected, or if the output is for a script', async () => {
    const value = gzipSync('{"id":1}');
    for (const [format, compressions] of [
      ['bytes', ['gzip']],
      ['auto', []],
    ] as const) {
      const options = {
        registry: undefined,
        choices: { value: { format } },
        compressions,
        l10n: englishLocalizer,
      };
      const [result] = await new RecordDecoder(options).decode([record(0, { value })]);
      assert.ok(result);
      assert.equal(result.decoded?.value?.json, undefined, format);
    }
  });

  it('limits the unpacked size of a batch, and still unpacks a selected message', async () => {
    const value = gzipSync(Buffer.alloc(16 * 2 ** 20, 'a'));
    const batch = Array.from({ length: 9 }, (_, offset) => record(offset, { key: bytes(long(7)), value }));
    const decoder = createDecoder('auto');
    const [lastUnpacked, skipped] = (await decoder.decode(batch)).slice(-2);
    assert.ok(lastUnpacked?.decoded?.value?.json && skipped);
    assert.match(skipped.decoded?.value?.reason ?? '', /this batch unpacks to more than 128 MiB/);
    assert.equal(skipped.decoded?.key?.json, '7');
    assert.ok((await decoder.inspect(skipped, 'value'))?.decoded.json);
    assert.ok((await decoder.decode([skipped]))[0]?.decoded?.value?.json);
  });

  it('still detects the format of the uncompressed values', async () => {
    assert.deepEqual(await decode('value', 'auto', '81a16101', gzip('[2]')), ['msgpack {"a":1}', 'gzip [2]']);
  });

  it('keeps the bytes in an export and in the Publish form, and warns about an uncompressed value', async () => {
    const value = gzipSync('{"id": 4}');
    const [message] = await createDecoder('gzip').decode([record(0, { key: null, value })]);
    assert.ok(message);
    const line = Buffer.from(writeJsonLine(message));
    const imported = readJsonLine(line, 0, line.length);
    assert.ok('message' in imported);
    assert.deepEqual([JSON.parse(String(line)).value, imported.message.value], [{ id: 4 }, value]);
    const form = toProducerText(message);
    assert.deepEqual([form.value, form.valueFormat], [value.toString('base64'), 'string(base64)']);
    const shape = summarizeShape([message, message], form);
    assert.deepEqual(compareShape({ value }, shape), []);
    assert.deepEqual(compareShape({ value: Buffer.from('{"id":5}') }, shape)[0]?.values, ['2', 'gzip']);
  });
});
