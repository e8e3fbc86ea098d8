/** Tests reading messages from files and streams, in every layout and encoding. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import iconv from 'iconv-lite';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import {
  type MessageReaderOptions,
  readMessageBatches,
} from '../../../../../src/client/produce/input/messageReader.ts';
import { csvHeader } from '../../../../../src/formats/messages/csv/csvRow.ts';

import { FileSyntaxError } from '../../../../../src/formats/messages/lineError.ts';
import { type Input, readInput } from './readInput.ts';

/** Formats each message as `line key=value`, followed by the error if there is one. */
async function read(fileName: string | undefined, input: Input, options: Partial<MessageReaderOptions> = {}) {
  const { messages, error } = await readInput(input, { fileName, ...options });
  const texts = messages.map(({ line, key, value }) => `${line} ${key ?? 'none'}=${value}`);
  return error === '' ? texts : [...texts, error];
}

async function readWarnings(fileName: string | undefined, input: Input): Promise<string> {
  return (await readInput(input, { fileName })).warnings.join('\n');
}

describe('message files in JSON', () => {
  it('reads JSON Lines and skips blank lines', async () => {
    const text = '\n{"key":"a","value":"1"}\n   \n{"value":null}\r\n\n';
    assert.deepEqual(await read('a.jsonl', text), ['2 a=1', '4 none=null']);
  });

  it('treats each line as a value if the lines are not messages', async () => {
    const event = '{"sensor": 7, "value": 1.0}';
    for (const name of ['a.jsonl', 'a.json', 'a.txt'])
      assert.deepEqual(await read(name, `${event}\n${event}\n\n \n`), [`1 none=${event}`, `2 none=${event}`]);
    assert.deepEqual(await read('a.json', '[1]\n"a"\n2'), ['1 none=[1]', '2 none="a"', '3 none=2']);
    for (const name of ['a.jsonl', 'a.txt']) assert.deepEqual(await read(name, '[1,2]\n'), ['1 none=[1,2]']);
  });

  it('reads an array, whatever the name of the file', async () => {
    const text = '[\n  {"key":"a","value":{"id": 9007199254740993}},\n  {"value":"2"}\n]';
    for (const name of ['a.json', 'a.jsonl', 'a', undefined])
      assert.deepEqual(await read(name, text), ['2 a={"id": 9007199254740993}', '3 none=2']);
    assert.deepEqual(await read('a.json', '["a", 1, {"b": 2}]'), ['1 none=a', '1 none=1', '1 none={"b": 2}']);
    assert.deepEqual(await read('a.jsonl', '[{"key":"a","value":"1"}]'), ['1 a=1']);
    assert.deepEqual(await read('a.json', '[]'), []);
  });

  it('reads one formatted value, or several in a row', async () => {
    assert.deepEqual(await read('a.json', '{\r\n  "id": 7\r\n}\r\n'), ['1 none={\n  "id": 7\n}']);
    assert.deepEqual(await read('a', '{"key": "a",\n "value": "1"}\n{\n"value": "2"\n}'), [
      '1 a=1',
      '3 none=2',
    ]);
  });

  it('reads lines that are longer than a chunk', async () => {
    const line = `[${'1,'.repeat(50_000)}1]\n`;
    assert.equal((await read('a.json', [line.slice(0, 9), line.slice(9), line])).length, 2);
  });

  it('rejects an invalid first line, and does not send the other lines as values', async () => {
    const firstLines = ['{"key":"a","value":{"x":NaN}}', '{"key":"a","value":"1"', '# orders', '{"key":"a"}'];
    for (const name of ['a.jsonl', 'a.txt']) {
      for (const first of firstLines) {
        const [error, ...others] = (await read(name, `${first}\n{"key":"b","value":"2"}\n`)).toReversed();
        assert.match(error ?? '', /^1 This is not valid JSON|^2 .* but line 1 is not/);
        assert.ok(others.every((message) => message.startsWith('1 ')));
      }
    }
  });
});

describe('messages with an extra field', () => {
  const [plain, extra] = ['{"key":"a","value":"1"}', '{"key":"b","value":"2","remarks":"x"}'];
  const layouts = {
    'a.jsonl': (...items: string[]) => items.join('\n'),
    'a.json': (...items: string[]) => `[${items.join(',\n')}]`,
  };
  for (const [name, join] of Object.entries(layouts)) {
    it(`rejects the field in the first message of ${name}`, async () => {
      assert.match((await read(name, join(extra, plain))).join(), /2 .* line 1 has unknown fields: remarks/);
    });

    it(`drops the field in later messages of ${name} only on request`, async () => {
      const text = join(plain, extra, extra);
      assert.match((await read(name, text)).join(), /^1 a=1,2 .*fields: remarks\. .*--format json\.$/);
      assert.deepEqual(await read(name, text, { format: 'json' }), ['1 a=1', '2 b=2', '3 b=2']);
      const { warnings } = await readInput(text, { fileName: name, format: 'json' });
      assert.deepEqual(warnings, ['These fields are ignored, first in line 2: remarks.']);
    });

    it(`warns if the objects of ${name} are sent as values`, async () => {
      const text = join(extra, extra);
      assert.deepEqual(await read(name, text), [`1 none=${extra}`, `2 none=${extra}`]);
      assert.match(await readWarnings(name, text), /^Each whole object .*: remarks\.$/);
    });
  }
});

describe('message files in CSV', () => {
  it('reads columns in any order, quoted cells and nulls', async () => {
    assert.deepEqual(await read('a.csv', 'Value,Key\n"a ""b""\nc",k\n\'=1+1,\n"",""\n,k'), [
      '2 k=a "b"\nc',
      '4 none==1+1',
      '5 =',
      '6 k=null',
    ]);
    assert.deepEqual(await read('a.txt', 'key;value;headers\na;1,5;{"source":"web"}'), ['2 a=1,5']);
  });

  it('skips rows without content', async () => {
    assert.deepEqual(await read('a.csv', ',\nkey,value\na,one\n,\n  \n,,,\n'), ['3 a=one']);
  });

  it('detects the separator, or takes it from a sep= line', async () => {
    for (const separator of [',', ';', '\t', '|', ', '])
      assert.deepEqual(await read('a.csv', 'key,value,\na,b c,'.replaceAll(',', separator)), ['2 a=b c']);
    assert.deepEqual(await read('a.csv', 'sep=^\r\nkey^value\r\na^1,5'), ['3 a=1,5']);
  });

  it('rejects a header of messages that can be a row of another table', async () => {
    const table = 'name,kind\nkey,value\nport,number\n';
    const readTable = (format?: 'values' | 'csv-messages') => readInput(table, { fileName: 'a.csv', format });
    assert.match((await readTable()).error, /^2 This can be a message or a row of data/);
    assert.equal(String((await readTable('values')).messages[0]?.value), '{"name":"key","kind":"value"}');
    assert.equal(String((await readTable('csv-messages')).messages[0]?.value), 'number');
  });

  it('skips a title with a warning', async () => {
    const text = 'Orders, May;;\n;;\nkey;value\na;1';
    assert.deepEqual(await read('a.csv', text), ['4 a=1']);
    assert.match(await readWarnings('a.csv', text), /header in line 3 is ignored/);
  });
});

describe('encodings and line endings of message files', () => {
  const layouts = {
    'a.jsonl': '{"key":"a","value":"1"}\n{"key":"b","value":"TEXT"}\n',
    'a.json': '[{"key":"a","value":"1"},\n{"key":"b","value":"TEXT"}]\n',
    'a.csv': 'key,value\na,1\nb,TEXT\n',
  };
  const encodings = [
    ['utf8', true, '주문'],
    ['utf16le', true, '주문'],
    ['utf16le', false, '주문'],
    ['utf16be', true, '주문'],
    ['euckr', false, '주문'],
    ['windows1252', false, 'crème brûlée'],
  ] as const;
  for (const [fileName, text] of Object.entries(layouts)) {
    it(`gives the same messages for ${fileName}`, async () => {
      for (const [encoding, addBOM, value] of encodings) {
        for (const ending of ['\n', '\r\n', '\r']) {
          const bytes = iconv.encode(text.replace('TEXT', value).replaceAll('\n', ending), encoding, {
            addBOM,
          });
          const { messages, warnings, error } = await readInput(bytes, {
            fileName,
            encoding: addBOM ? undefined : encoding,
          });
          assert.deepEqual(
            [...messages.map(({ key, value }) => `${key}=${value}`), error],
            ['a=1', `b=${value}`, ''],
          );
          assert.deepEqual(warnings, []);
        }
      }
    });
  }

  it('rejects a legacy encoding after a long ASCII start, and a mix with UTF-8', async () => {
    const start = '{"value":"a"}\n'.repeat(3000);
    const legacy = Buffer.from('{"value":"é"}\n', 'latin1');
    assert.equal((await read('a.jsonl', [start, start, legacy])).at(-1), '6001 This is not valid UTF-8.');
    const mixed = [start, '{"value":"é"}\n', legacy];
    assert.equal((await read('a.jsonl', mixed)).at(-1), '3002 This is not valid UTF-8.');
  });
});

describe('invalid message files', () => {
  const invalidFiles: readonly (readonly [string, Input, RegExp])[] = [
    ['a.jsonl', '{"value":"1"}\n{"value":', /^2 This is not valid JSON/],
    ['a.jsonl', '{"value":"1"}\n{"key":"1"}', /^2 "value" is missing/],
    ['a.jsonl', '{"a":1}\nb', /^2 This is not valid JSON/],
    ['a.json', '[\n{"value":"1"}\n{"value":"2"}]', /^3 This is not valid JSON/],
    ['a.json', '[\n{"value":NaN},\n{"value":"2"}]', /^2 This is not valid JSON/],
    ['a.json', '{\n  "value": 1\n  "key": 2\n}', /^3 This is not valid JSON/],
    ['a.json', '{\n"a":1\n}\n}', /^4 This is not valid JSON/],
    ['a.csv', 'key,value\na', /^2 Cells in this row: 1/],
    ['a.csv', 'key,value\na,"b', /^2 A quoted cell/],
    ['a.csv', 'key,value\na,"b"c', /^2 A quoted cell/],
    ['a.csv', 'key,value,headers\na,b,c', /^2 The cell in column "headers"/],
    ['a.csv', 'value,Value\na,b', /^1 Two columns/],
    ['a.csv', 'key,value\na,b\nkey,value', /^3 This row repeats the header/],
    ['a.csv', 'a,1\nb,value', /^1 A CSV file needs/],
    ['a.jsonl.gz', gzipSync('{"value":"1"}'), /^1 This is not a text file/],
  ];
  it('reports the line and the reason', async () => {
    for (const [name, input, expected] of invalidFiles)
      assert.match((await read(name, input)).at(-1) ?? '', expected);
  });
});

describe('plain lines', () => {
  it('joins lines across chunks, and sends empty lines and any bytes', async () => {
    const expected = ['1 none=a', '2 none=bcd', '3 none=', '4 none=e\rf'];
    for (const name of [undefined, 'a.txt']) {
      assert.deepEqual(await read(name, ['a\nb', 'c', 'd\r', '\n\n', 'e\rf']), expected);
      const { messages } = await readInput(Buffer.of(0x41, 0xff, 10, 0xe9), { fileName: name });
      assert.deepEqual(
        messages.map(({ value }) => value),
        [Buffer.of(0x41, 0xff), Buffer.of(0xe9)],
      );
    }
    assert.deepEqual(await read(undefined, []), []);
  });

  it('does not mistake a log for JSON or CSV', async () => {
    for (const first of ['[INFO] started', '[1] started', '{0} started', 'value', 'name, value', '{"id":1}'])
      assert.deepEqual(await read('a.log', `${first}\nb`), [`1 none=${first}`, '2 none=b']);
    assert.match(await readWarnings('a.log', '{"id":1}\nb\nc'), /^Line 2 is not valid JSON.*$/);
  });

  it('uses the given format', async () => {
    assert.deepEqual(await read('a.json', '[\n\n]', { format: 'text' }), ['1 none=[', '2 none=', '3 none=]']);
    assert.deepEqual(await read(undefined, 'key,value\na,1', { format: 'csv' }), ['2 a=1']);
    assert.deepEqual(await read(undefined, '[{"value":"a","x":1}]', { format: 'json' }), ['1 none=a']);
    assert.match((await read(undefined, 'a', { format: 'json' })).join(), /^1 This is not valid JSON/);
  });

  it('skips a byte order mark, and decodes UTF-16 unless the format is text', async () => {
    assert.deepEqual(await read(undefined, '\uFEFFa\n\uFEFFb'), ['1 none=a', '2 none=\uFEFFb']);
    const utf16 = Buffer.from('\uFEFFa', 'utf16le');
    assert.deepEqual(await read(undefined, utf16), ['1 none=a']);
    assert.deepEqual((await readInput(utf16, { format: 'text' })).messages[0]?.value, utf16);
  });
});

describe('message streams', () => {
  it('treats lines as raw values unless the first line is a message or the header of an export', async () => {
    assert.deepEqual(await read(undefined, '{"id":1}\n\n{"value":"a"}\n'), [
      '1 none={"id":1}',
      '3 none={"value":"a"}',
    ]);
    assert.deepEqual(await read(undefined, 'a\n\nb\n'), ['1 none=a', '2 none=', '3 none=b']);
    assert.deepEqual(await read(undefined, '{"value":"a"}\n\n{"value":"b"}'), ['1 none=a', '3 none=b']);
    assert.deepEqual(await read(undefined, [`\uFEFF${csvHeader}\n`, 'null,0,0,"a","1",,2\n']), ['2 a=1']);
  });

  it('reads a header of message columns, or an array of keyed messages, as a file does', async () => {
    for (const name of [undefined, 'a.txt']) {
      assert.deepEqual(await read(name, ['key,value\n', 'a,1\n']), ['2 a=1']);
      assert.deepEqual(await read(name, 'value;headers\n1;\n'), ['2 none=1']);
      assert.deepEqual(await read(name, '[{"key":"a","value":1}]\n'), ['1 a=1']);
    }
  });

  it('sends other lines unchanged, and names the option if they form a table', async () => {
    for (const line of ['{"unit":"kg","value":2.5}', '["key","value"]', '[1,2]', 'value', 'Hello,world']) {
      assert.deepEqual(await read(undefined, `${line}\n`), [`1 none=${line}`]);
      assert.equal(await readWarnings(undefined, `${line}\n`), '');
    }
    assert.deepEqual(await read(undefined, 'id,city\n1,Oslo'), ['1 none=id,city', '2 none=1,Oslo']);
    assert.match(await readWarnings('a.txt', '번호\t도시\n1\t서울'), /add --format csv\.$/);
  });

  it('returns the messages before an invalid line', async () => {
    const chunks = ['{"value":"\uFFFD"}\r\n\r\n', Buffer.from('{"value":"a"}\n{\xff}\n', 'latin1')];
    assert.deepEqual(await read(undefined, chunks), [
      '1 none=\uFFFD',
      '3 none=a',
      '4 This is not valid UTF-8.',
    ]);
  });

  for (const fileName of [undefined, 'a.jsonl']) {
    it(`yields the first messages of ${fileName ?? 'a stream'} before it reads the rest`, async () => {
      let chunkCount = 0;
      async function* chunks(): AsyncGenerator<Buffer> {
        while (++chunkCount < 100) yield Buffer.from('{"value":"a"}\n'.repeat(5000));
      }
      const options = { fileName, encoders: new Map(), l10n: englishLocalizer };
      const batch = await readMessageBatches(chunks(), { ...options, onWarning: assert.fail }).next();
      assert.ok(batch.value.length > 0);
      assert.equal(chunkCount, 1);
    });
  }
});

describe('the reports about an input', () => {
  it('name the format once', async () => {
    const cases: readonly (readonly [Input, Partial<MessageReaderOptions>, string])[] = [
      ['a', {}, 'text'],
      ['a:b', { overrides: { keySeparator: ':' } }, 'text'],
      [['\n', '{"value":1}\n'], {}, 'json'],
      ['{"id":1}', { fileName: 'a' }, 'values'],
      ['[]', { fileName: 'a.json' }, 'values'],
      [' \n', { fileName: 'a.csv' }, 'csv'],
    ];
    for (const [input, options, expected] of cases) {
      const formats: string[] = [];
      const { error } = await readInput(input, { ...options, onFormat: (format) => formats.push(format) });
      assert.deepEqual([formats, error], [[expected], '']);
    }
  });

  it('list five ignored fields in a warning, and end after twenty', async () => {
    const lines = ['', 'abcde', 'afghijk', 'lmnopqrst', 'u'].map((names) =>
      JSON.stringify({ value: 1, ...Object.fromEntries([...names].map((name) => [name, 1])) }),
    );
    assert.deepEqual((await readInput(lines.join('\n'), { format: 'json' })).warnings, [
      'These fields are ignored, first in line 2: a, b, c, d, e.',
      'These fields are ignored, first in line 3: f, g, h, i, j, ….',
      'These fields are ignored, first in line 4: l, m, n, o, p, ….',
    ]);
  });

  it('count the blank lines before the first message', async () => {
    assert.match((await read('a.txt', '\n\ntitle\n{"key":"a","value":1}')).join(), /,4 .* but line 3 is not/);
  });

  it('stop a stream at its first message, if its first line is not one', async () => {
    const later = '\n{"key":"a","value":1}\n';
    assert.match((await read(undefined, `title${later}`)).join(), /^1 none=title,2 .* but line 1 is not/);
    assert.match(
      (await read(undefined, `{"key":"a","value":1,"note":1}${later}`)).join(),
      /,2 .* line 1 .*: note\./,
    );
  });

  it('distinguish invalid syntax from an invalid message', async () => {
    const options = {
      fileName: 'a.jsonl',
      encoders: undefined,
      l10n: englishLocalizer,
      onWarning() {},
    };
    for (const [line, isSyntaxError] of [
      ['{', true],
      ['{"value":1,"partition":-5}', false],
    ] as const) {
      const batches = readMessageBatches(Readable.from([Buffer.from(`{"value":1}\n${line}`)]), options);
      await assert.rejects(
        Readable.from(batches).toArray(),
        (error) => error instanceof FileSyntaxError === isSyntaxError,
      );
    }
  });

  it('follow the formatted messages before an invalid one, even if it resembles a status of kcat', async () => {
    assert.match(
      (await read('a.json', '{\n"value":"a"\n}\n% text\n')).join(),
      /^1 none=a,4 This is not valid JSON/,
    );
  });

  it('are not repeated for an input that was validated', async () => {
    assert.deepEqual((await readInput('{"id":1}\nb', { fileName: 'a.log', isValidated: true })).warnings, []);
  });
});
