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
  bytes: Buffer,
  fileName: string | undefined,
  language: string,
): Promise<readonly string[]> {
  const options = { fileName, encoders: undefined, l10n, onWarning() {} };
  const error = await Readable.from(readMessageBatches(Readable.from([bytes]), options))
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

  it('offers UTF-16 for lines that do not start with two ASCII characters', async () => {
    for (const start of ['\r', '\t', 'a\n', 'Öl ', '의자 ', '中文', 'да '])
      for (const lineEnd of ['\n', '\r\n', '\r'])
        for (const encoding of ['utf16le', 'utf16be'])
          for (const fileName of ['a.txt', 'a.dat']) {
            const text = `${start}12${lineEnd}${start}34${lineEnd}`;
            const readings = await listReadings(iconv.encode(text, encoding), fileName, 'en');
            const expected = `${encoding} ${text.trim().split(/\s/)[0]}`;
            assert.ok(
              readings.some((reading) => reading.startsWith(expected)),
              JSON.stringify([text, encoding, fileName]),
            );
          }
  });

  it('offers UTF-16 for a text file that has the byte of a line feed in its first character', async () => {
    const readings = await listReadings(iconv.encode('上海 12\n北京 34\n', 'utf16be'), 'a.txt', 'en');
    assert.ok(readings.includes('utf16be 上海 12 北京 34'), readings.join());
  });

  it('offers UTF-16 if the first zero byte follows the first line', async () => {
    for (const first of ['서울', 'あい'])
      for (const rest of ['', 'Oslo\n', '부산\n']) {
        const bytes = Buffer.from(`${first}\n${rest}`, 'utf16le');
        const chunks = [...bytes].map((byte) => Buffer.of(byte));
        const [reading] = await listReadings(bytes, undefined, 'en');
        assert.equal(reading, `utf16le ${first}`);
        assert.deepEqual(await read(chunks), await read(bytes));
        assert.notEqual((await read(bytes, { fileName: 'a.dat' })).error, '');
      }
  });

  it('sends no line of a file in UTF-16, whatever its name', async () => {
    for (const text of ['서울\nOslo\n', '海上\nOslo\n']) {
      const { values, error } = await read(Buffer.from(text, 'utf16le'), { fileName: 'a.dat' });
      assert.deepEqual(values, []);
      assert.match(error, /^1 This /);
    }
  });

  it('rejects a text file in UTF-16 whose only ASCII character is its line feed', async () => {
    for (const text of ['서울', 'あい', 'Москва', '北京'])
      for (const encoding of ['utf16le', 'utf16be'])
        for (const fileName of ['a.txt', 'a.log']) {
          const readings = await listReadings(iconv.encode(`${text}\n`, encoding), fileName, 'en');
          assert.ok(readings.includes(`${encoding} ${text}`), readings.join());
        }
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

  it('does not take a log or binary data with a few zero bytes for UTF-16', async () => {
    const log = await read([Buffer.from('got id=12\0\nsent it to \0 the shop\n')], { fileName: 'a.log' });
    assert.deepEqual(log.values, ['got id=12\0', 'sent it to \0 the shop']);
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
