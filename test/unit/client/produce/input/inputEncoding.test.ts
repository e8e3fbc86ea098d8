/** Tests that an input is UTF-8 unless its encoding is stated, and the readings of an invalid line. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import iconv from 'iconv-lite';
import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import { isKnownEncoding } from '../../../../../src/base/text/decodeText.ts';
import { normalizeEncoding } from '../../../../../src/base/text/textEncoding.ts';
import { TextEncodingError } from '../../../../../src/client/produce/input/inputEncoding.ts';
import { readMessageBatches } from '../../../../../src/client/produce/input/messageReader.ts';
import { readInput } from './readInput.ts';

async function read(...args: Parameters<typeof readInput>) {
  const { messages, error } = await readInput(...args);
  return { values: messages.map(({ value }) => String(value)), error };
}

async function listReadings(
  bytes: Buffer | readonly Buffer[],
  fileName: string | undefined,
  language: string,
): Promise<readonly string[]> {
  const options = { fileName, encoders: undefined, l10n, onWarning() {} };
  const error = await Readable.from(readMessageBatches(Readable.from([bytes].flat()), options))
    .toArray()
    .catch((caught: unknown) => caught);
  assert.ok(error instanceof TextEncodingError);
  return error.listReadings(language).map(({ encoding, example }) => `${encoding} ${example}`);
}

describe('a message file in a legacy encoding', () => {
  const layouts = {
    'messages.csv': (text: string) => `key,value\r\n1,${text}\r\n`,
    'data.csv': (text: string) => `id,name\r\n1,${text}\r\n`,
    'a.jsonl': (text: string) => `\n{"value":"${text}"}\n`,
    'a.json': (text: string) => `[\n{"name":"${text}"}]`,
  };
  for (const [language, encoding, text] of [
    ['ko', 'euckr', '강남 커피샾'],
    ['de', 'windows1252', 'Straße 5€'],
    ['ja', 'shiftjis', '予定表示'],
    ['zh-CN', 'gbk', '订单已经发货'],
    ['zh-TW', 'cp950', '訂單已出貨'],
    ['ru', 'windows1251', 'Заказ отправлен'],
    ['lt', 'windows1257', 'Šiaulių g.'],
  ] as const)
    it(`is rejected until ${encoding} is stated, which is the first reading for ${language}`, async () => {
      for (const [fileName, print] of Object.entries(layouts)) {
        const bytes = iconv.encode(print(text), encoding);
        assert.deepEqual(await read(bytes, { fileName }), {
          values: [],
          error: '2 This is not valid UTF-8.',
        });
        assert.deepEqual(await read(bytes, { fileName, encoding }), await read(print(text), { fileName }));
        const readings = await listReadings(bytes, fileName, language);
        // German has no preference, so the language of the system can be first.
        const own = language === 'de' ? readings.find((entry) => entry.startsWith(encoding)) : readings[0];
        assert.ok(own?.startsWith(encoding) && own.includes(text), readings.join('\n'));
      }
    });

  it('shows only valid readings, and the invalid part of a long line', async () => {
    const bytes = Buffer.from(`{"value":"${'x'.repeat(500)} caf\xe9"}\n`, 'latin1');
    const readings = await listReadings(bytes, 'a.jsonl', 'ko');
    assert.ok(readings.includes(`windows1252 …${'x'.repeat(16)} café"}`));
    assert.ok(!readings.some((entry) => /^(?:euckr|gbk|shiftjis)/.test(entry)));
  });

  it('offers UTF-16 for zero bytes', async () => {
    for (const encoding of ['utf16le', 'utf16be'])
      for (const fileName of ['a.csv', 'a.txt']) {
        const readings = await listReadings(iconv.encode('id,name\n1,a\n', encoding), fileName, 'en');
        assert.ok(readings.includes(`${encoding} id,name`), readings.join());
      }
  });

  it('shows later words in which the encodings differ, also from another block of a file', async () => {
    for (const [fileName, header] of [
      ['data.csv', 'id,city'],
      ['messages.csv', 'key,value'],
    ]) {
      const chunks = [`${header}\n1,Góra\n`, '2,Nysa\n3,Bóbr\n', '4,Słupsk\n'];
      const readings = await listReadings(
        chunks.map((text) => iconv.encode(text, 'cp1250')),
        fileName,
        'en',
      );
      assert.ok(readings.includes('windows1250 1,Góra … Słupsk'), readings.join());
      assert.ok(readings.includes('windows1252 1,Góra … S³upsk'), readings.join());
    }
  });

  it('offers equal readings once, and none in which a later line is invalid', async () => {
    const readings = await listReadings(
      Buffer.from('id,city\n1,K\xf6ln\n2,Z\xfc\n', 'latin1'),
      'a.csv',
      'en',
    );
    assert.equal(readings.filter((reading) => reading.includes('Köln')).length, 1);
    assert.ok(!readings.some((reading) => reading.startsWith('gbk')), readings.join());
  });

  it('names the option for a zero byte in a table, in JSON, or in the first line of text', async () => {
    for (const [text, options] of [
      ['a,b\n1,\0\n', { fileName: 'a.csv' }],
      ['{}\n{"a":"\0"}\n', { fileName: 'a.jsonl' }],
      ['id=12\0\nsent\n', { fileName: 'a.log' }],
      ['k\0:\0v\0\n\0', { overrides: { keySeparator: ':' } }],
    ] as const)
      assert.match((await read(text, options)).error, /zero bytes.*--encoding.*--format text/);
  });

  it('receives the text that a decoder holds back until the end', async () => {
    assert.deepEqual((await read(iconv.encode('x\ny\n', 'utf32be'), { encoding: 'utf32' })).values, [
      'x',
      'y',
    ]);
  });

  it('sends binary data that ends like a line in UTF-16', async () => {
    // An Avro record with the string "A", a null and the number 5.
    const record = Buffer.from('0241000a', 'hex');
    assert.deepEqual(await read(record, { fileName: 'a.dat' }), { values: [String(record)], error: '' });
  });

  it('retains a zero byte at the start of a line that cannot be UTF-16, or that is stated as text', async () => {
    assert.deepEqual((await read('one\n\0two\n')).values, ['one', '\0two']);
    for (const options of [{ fileName: 'a.log' }, { format: 'text' }] as const)
      assert.deepEqual((await read('up\n\0\0\0\0\x07\n', options)).values, ['up', '\0\0\0\0\x07']);
  });

  it('ends a line of UTF-16 at a single CR, which the bytes of other lines retain', async () => {
    const text = '\uFEFFOslo\rBern\r';
    for (const options of [{}, { fileName: 'a.txt' }]) {
      assert.deepEqual((await read([Buffer.from(text, 'utf16le')], options)).values, ['Oslo', 'Bern']);
      assert.deepEqual((await read([Buffer.from(text)], options)).values, ['Oslo\rBern']);
    }
  });

  it('ends a line of a kcat export at a single CR, and retains its other bytes', async () => {
    const place = { topic: 'a', partition: 0, offset: 0, tstype: 'create', ts: 1, broker: 1, key: null };
    const text = ['caf\xe9', 'tea'].map((payload) => `${JSON.stringify({ ...place, payload })}\r`).join('');
    const { messages, error } = await readInput(Buffer.from(text, 'latin1'), { fileName: 'a.json' });
    assert.equal(error, '');
    assert.deepEqual(
      messages.map(({ value }) => Buffer.from(value ?? []).toString('latin1')),
      ['caf\xe9', 'tea'],
    );
  });

  it('rejects a log with colours in UTF-16 without a byte order mark', async () => {
    const log = Buffer.from('\x1b[32mINFO\x1b[0m ready\n', 'utf16le');
    assert.match((await read([log], { fileName: 'a.log' })).error, /^1 This line has zero bytes/);
  });

  it('rejects UTF-16 whose first line has no zero byte, or that resembles binary data', async () => {
    for (const text of ['의자\n', '你好\nabc\n', '海上 1\n2\n', 'Привет\nмир', 'sold 의자\n'])
      for (const options of [{}, { fileName: 'a.txt' }, { fileName: 'a.dat' }]) {
        const { error } = await read([Buffer.from(text, 'utf16le')], options);
        assert.match(error, /--encoding/, `${text} ${options.fileName}`);
      }
    const readings = await listReadings(Buffer.from('의자\n선반\n', 'utf16le'), 'a.txt', 'en');
    assert.ok(readings.includes('utf16le 의자 선반'), readings.join());
  });

  it('does not take Avro with null fields or Protobuf with an empty text for UTF-16', async () => {
    const records = ['\n\0\x12\x05hello'];
    for (const id of ['order-4', 'order-42', 'order-421'])
      for (const name of ['Ann', 'Anna', 'Annette']) {
        const fields = [id, name, 'EUR'].map((text) => String.fromCharCode(2 * text.length) + text);
        records.push(fields.join('\0'));
      }
    for (const record of records)
      for (const options of [{}, { fileName: 'a.dat' }])
        assert.deepEqual((await read([Buffer.from(record)], options)).values, [record]);
  });

  it('does not take a log or binary data with a few zero bytes for UTF-16', async () => {
    const log = await read([Buffer.from('got id=12\nsent it to \0 the shop\n')], { fileName: 'a.log' });
    assert.deepEqual(log.values, ['got id=12', 'sent it to \0 the shop']);
    const avro = '\x02\x04ab\n\0';
    assert.deepEqual((await read([Buffer.from(avro)], { fileName: 'a.dat' })).values, [avro]);
  });

  it('converts plain lines from a given encoding, also if they are valid UTF-8 or a chunk splits them', async () => {
    const bytes = iconv.encode('치킨\n', 'cp949');
    const { values } = await read([bytes.subarray(0, 1), bytes.subarray(1)], { encoding: 'euckr' });
    assert.deepEqual(values, ['치킨']);
  });

  it('follows a byte order mark instead of the given encoding', async () => {
    for (const marked of ['utf8', 'utf16be', 'utf32le']) {
      const bytes = iconv.encode('key,value\na,주문\n', marked, { addBOM: true });
      assert.deepEqual((await read(bytes, { encoding: 'euckr' })).values, ['주문']);
    }
  });

  it('stops at the line that is invalid in the given encoding', async () => {
    const bytes = Buffer.from('key,value\na,b\nc,\xff\xff\n', 'latin1');
    assert.deepEqual(await read(bytes, { encoding: 'euckr' }), {
      values: ['b'],
      error: '3 This is not valid EUC-KR.',
    });
    assert.equal((await read(bytes, { encoding: 'utf8' })).error, '3 This is not valid UTF-8.');
  });

  it('rejects half a character in UTF-16, but accepts U+FFFD and half a line feed', async () => {
    const encode = (text: string): Buffer => Buffer.from(`\uFEFF${text}`, 'utf16le');
    assert.deepEqual(await read(encode('a\nb\uD800c\n')), {
      values: ['a'],
      error: '2 This is not valid UTF-16LE.',
    });
    assert.deepEqual(await read(encode('a\uFFFD\n').subarray(0, -1)), { values: ['a\uFFFD'], error: '' });
  });

  it('has every name that the library knows for a text encoding', () => {
    const names = [
      'CP949',
      'ms949',
      'Shift_JIS',
      'ms1252',
      'GB18030',
      'ISO-8859-15',
      'macintosh',
      'base64',
      'x',
    ];
    assert.deepEqual(
      names.filter((name) => !isKnownEncoding(normalizeEncoding(name))),
      ['base64', 'x'],
    );
  });
});
