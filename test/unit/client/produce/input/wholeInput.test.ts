/** Tests the format `whole`, and the inputs for which it is detected. */
import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import iconv from 'iconv-lite';
import { type Input, readInput } from './readInput.ts';

const protobuf = Buffer.from('0a03412d37100a', 'hex');
const xml = '<?xml version="1.0"?>\n<parcel>\n  <id>7</id>\n</parcel>\n';

describe('the format whole', () => {
  const format = 'whole';

  it('keeps every byte', async () => {
    const inputs = [
      protobuf,
      gzipSync(xml),
      iconv.encode(xml, 'utf16'),
      Buffer.from('\uFEFF{"value":1}\r\n'),
      Buffer.alloc(600_000, 0xe0),
    ];
    for (const value of inputs) {
      const result = await readInput([value.subarray(0, 2), value.subarray(2)], { format });
      assert.deepEqual(result, { messages: [{ line: 1, value }], warnings: [], error: '' });
    }
  });

  it('sends nothing for an empty input', async () => {
    assert.deepEqual((await readInput('', { format })).messages, []);
  });

  it('applies the key, the headers and the partition', async () => {
    const headers = [{ key: 'source', value: Buffer.from('test') }];
    const value = Buffer.from('{\n  "id": 7\n}\n');
    for (const key of [{ key: '7' }, { keyField: 'id' }]) {
      const { messages } = await readInput(value, { format, overrides: { ...key, headers, partition: 2 } });
      assert.deepEqual(messages, [
        {
          line: 1,
          offset: undefined,
          key: Buffer.from('7'),
          value,
          headers,
          partition: 2,
          timestamp: undefined,
        },
      ]);
    }
  });

  it('rejects an input above the limit', async () => {
    const { messages, error } = await readInput([...Array(100).fill(Buffer.alloc(2 ** 20, '\n')), 'x'], {
      format,
    });
    assert.equal(messages.length, 0);
    assert.match(error, /^1 The input is larger than 100 MiB/);
  });
});

describe('the detection of one payload', () => {
  it('reads the lines of a log with a bell and a backspace', async () => {
    const lines = ['started\x07', '10%\b\b\b20%'];
    const { messages } = await readInput(`${lines.join('\n')}\n`);
    assert.deepEqual(
      messages.map(({ value }) => String(value)),
      lines,
    );
  });

  const payloads: Readonly<Record<string, Input>> = {
    'binary Protobuf': protobuf,
    'binary Protobuf with only a string': `\n$${'a'.repeat(36)}`,
    'binary Protobuf that starts like text': `\n$${'a'.repeat(36)}\n\x03abc`,
    'Protobuf with only a number': '\b\n',
    'Protobuf that has a line feed as its first and last byte': '\n\x07parcels\b\n',
    'MessagePack with a line feed': Buffer.from('81a46e6f7465a3610a62', 'hex'),
    'binary data that is not UTF-8': Buffer.from('0000000007ff0afe', 'hex'),
    'binary data that ends with a line feed': '\x10\n',
    'Protobuf with a line feed in its first string': `\n$${'a'.repeat(20)}\n${'b'.repeat(15)}\x10\x01`,
    'a PNG image': Buffer.from('89504e470d0a1a0a0000000d49484452', 'hex'),
    'XML with a line feed in its text': '<note>one\ntwo</note>\n',
    'XML with a declaration': xml,
    'XML that arrives line by line': ['<a>\n', '<b/>\n', '</a>\n'],
    'XML with a nested root name': '<a\n x="/>">\n<a>1</a>\n<![CDATA[</a>]]></a>\n<!-- end -->',
    'XML with a document type': '<!DOCTYPE a [<!ENTITY b "c">]>\n<a>&b;</a>',
    'a PDF': '%PDF-1.7\n1 0 obj\n%%EOF\n',
  };
  for (const [name, input] of Object.entries(payloads))
    it(`reads ${name} as one message, unless the format is text`, async () => {
      const value = Buffer.concat([input].flat().map((chunk) => Buffer.from(chunk)));
      for (const fileName of [undefined, 'parcel']) {
        const expected = { messages: [{ line: 1, value }], warnings: [], error: '' };
        assert.deepEqual(await readInput(input, { fileName }), expected);
        const { messages } = await readInput(input, { fileName, format: 'text' });
        assert.ok(messages.length > 0 && messages.every((message) => !message.value?.includes(0x0a)));
      }
    });

  const unclear: Readonly<Record<string, Input>> = {
    'an incomplete first document': '<a><b>\n<a><b/></a>\n',
    'lines with a control character in the first': 'frame \x02A\x03\nend\n',
    'binary data below a line of text': Buffer.from('scan 4\n\xe2\0\n', 'latin1'),
  };
  for (const [name, input] of Object.entries(unclear))
    it(`rejects ${name}, and names both formats`, async () => {
      for (const fileName of [undefined, 'parcel'])
        assert.match((await readInput(input, { fileName })).error, /--format whole.*--format text/);
    });

  it('does not split a file with a binary line, unless its name or the format means text', async () => {
    for (const input of ['(parcel\nBonn\x04', '{"id":1}\n\x08']) {
      assert.match(
        (await readInput(input, { fileName: 'a.dat' })).error,
        /^2 .*--format whole.*--format text/,
      );
      for (const options of [{ fileName: 'a.log' }, { fileName: 'a.dat', format: 'text' }, {}] as const)
        assert.equal((await readInput(input, options)).messages.length, 2);
    }
  });

  it('follows a name that means lines or one value', async () => {
    const input = Buffer.from('\x02\xff first\nsecond\0\xff\n', 'latin1');
    assert.equal((await readInput(input, { fileName: 'app.log' })).messages.length, 2);
    assert.equal((await readInput('a\nb\n', { fileName: 'a.bin' })).messages.length, 1);
  });

  const others: Readonly<Record<string, Input>> = {
    'one XML document per line': ['<a>1</a>\n', '<a>2</a>\n'],
    'one empty element per line': '<a id="1"/>\n<a id="2"/>\n',
    'a declaration in each line': '<?xml version="1.0"?><a/>\n'.repeat(2),
    'a log with a schema ID in a later line': 'started\ncannot parse \0\0\0\0\x07\x02a\nstopped\n',
    'a log that starts with an empty line': `\n${'a banner\n'.repeat(20)}\x02\n`,
    'Shift-JIS': iconv.encode('ご注文\n表示\n', 'shiftjis'),
    'one line of XML': '<a>1</a>\n\n',
    'a log with tags and colours': '<info> started\n<warn> \x1b[31mslow\n',
    'FIX messages': '8=FIX.4.4\x0135=D\x01\n'.repeat(2),
    'EUC-KR': iconv.encode('서울\n부산\n', 'euckr'),
    'Windows-1252': iconv.encode('café\r\n€5\r\n\x1a', 'windows1252'),
    'UTF-16': iconv.encode('서울\n부산\n', 'utf16'),
  };
  for (const [name, input] of Object.entries(others))
    it(`reads lines from ${name}`, async () => {
      const formats: string[] = [];
      for (const fileName of [undefined, 'parcel'])
        await readInput(input, { fileName, onFormat: (format) => formats.push(format) });
      assert.deepEqual(formats, ['text', 'text']);
    });
});
