/** Tests that the messages of an input do not depend on its chunks, its size or the way in which it is read. */
// @slow

import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import * as fc from 'fast-check';
import iconv from 'iconv-lite';
import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import { MessageFile } from '../../../../../src/client/produce/input/messageFile.ts';
import {
  type LineMessage,
  type MessageReaderOptions,
  readMessageBatches,
} from '../../../../../src/client/produce/input/messageReader.ts';
import { LineError } from '../../../../../src/formats/messages/lineError.ts';

interface Layout {
  readonly extension: string;
  /** True if a pipe gives the same messages as a file. */
  readonly needsNoName?: boolean;
  print(cells: readonly string[]): string;
}

const quote = (cell: string): string => `"${cell.replaceAll('"', '""')}"`;
const toLines = (lines: readonly string[]): string => `${lines.join('\n')}\n`;
const toMessage = (value: string) => ({ key: 'k', value });
const toKcat = (payload: string) => ({
  topic: 't',
  partition: 0,
  offset: 1,
  tstype: 'create',
  ts: 5,
  payload,
});
const printEach = (extension: string, head: readonly string[], print: (cell: string) => string): Layout => ({
  extension,
  print: (cells) => toLines([...head, ...cells.map(print)]),
});
const withoutName = (layout: Layout): Layout => ({ ...layout, needsNoName: true });

const layouts: Readonly<Record<string, Layout>> = {
  // Only a file is rejected for binary data in a later line.
  'plain lines': withoutName(printEach('', ['started'], (cell) => `INFO ${cell.replaceAll('\x02', '')}`)),
  'a log': printEach('.log', [], (cell) => `INFO ${cell}`),
  'JSON values': printEach('.jsonl', [], (note) => JSON.stringify({ note })),
  'JSON messages': withoutName(printEach('.jsonl', [], (cell) => JSON.stringify(toMessage(cell)))),
  'formatted JSON': withoutName(printEach('.json', [], (cell) => JSON.stringify(toMessage(cell), null, 1))),
  'an array in one line': withoutName({
    extension: '.json',
    print: (cells) => JSON.stringify(cells.map(toMessage)),
  }),
  'a formatted array': withoutName({ extension: '.json', print: (cells) => JSON.stringify(cells, null, 1) }),
  'an export of kcat': withoutName(printEach('', ['% status'], (cell) => JSON.stringify(toKcat(cell)))),
  'a table of messages': withoutName(printEach('.csv', ['key,value'], (cell) => `k,${quote(cell)}`)),
  'unquoted messages': withoutName(printEach('.csv', ['sep=;', 'key;value'], (cell) => `k;${cell}`)),
  'messages below a title': printEach('.csv', ['Orders', 'key,value'], (cell) => `k,${quote(cell)}`),
  'a table of data': printEach('.csv', ['id;note, short;'], (cell) => `x;${quote(cell)}`),
  'a table with tabs': printEach('.tsv', ['id\tnote'], (cell) => `x\t${cell}`),
  'a single column': printEach('.csv', ['note'], quote),
  XML: withoutName({
    extension: '',
    print: (cells) => toLines(['<a>', ...cells.map((cell) => `<b>${cell}</b>`), '</a>']),
  }),
};

const token = fc.constantFrom(
  'a',
  '12',
  '3,5',
  '주문',
  'é',
  ' b',
  ',',
  ';',
  '"',
  '\n',
  '\x02',
  'x'.repeat(300),
);
const sample = fc.record({
  cells: fc.array(
    fc.array(token, { minLength: 1, maxLength: 4 }).map((tokens) => tokens.join('')),
    { minLength: 2, maxLength: 5 },
  ),
  lineEnding: fc.constantFrom('\n', '\r\n'),
  saving: fc.constantFrom(
    { encoding: 'utf8' },
    { encoding: 'utf8', addBOM: true },
    { encoding: 'utf16le', addBOM: true },
    { encoding: 'gb18030', isStated: true },
    { encoding: 'euckr' },
  ),
  chunkSizes: fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1, maxLength: 5 }),
});
type Sample = typeof sample extends fc.Arbitrary<infer Value> ? Value : never;
type Reading = Pick<MessageReaderOptions, 'fileName' | 'encoding'>;

function save(layout: Layout, { cells, lineEnding, saving }: Sample): { bytes: Buffer; reading: Reading } {
  const text = layout.print(cells).replaceAll('\n', lineEnding);
  const bytes = iconv.encode(text, saving.encoding, { addBOM: 'addBOM' in saving });
  const encoding = 'isStated' in saving ? saving.encoding : undefined;
  return { bytes, reading: { fileName: `input${layout.extension}`, encoding } };
}

function* split(bytes: Buffer, sizes: readonly number[]): Generator<Buffer> {
  for (let start = 0, index = 0; start < bytes.length; index++) {
    const end = start + (sizes[index % sizes.length] as number);
    yield bytes.subarray(start, end);
    start = end;
  }
}

async function collect(batches: AsyncIterable<readonly LineMessage[]>) {
  const messages: string[] = [];
  try {
    for await (const batch of batches)
      for (const { key, value } of batch)
        messages.push(`${key}=${value && Buffer.from(value).toString('latin1')}`);
    return { messages, error: '' };
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    return { messages, error: `${error.line} ${error.message}` };
  }
}

function readChunks(chunks: Iterable<Buffer>, reading: Reading) {
  return collect(
    readMessageBatches(Readable.from(chunks), { ...reading, encoders: undefined, l10n, onWarning() {} }),
  );
}

function openFile(bytes: Buffer, reading: Reading): MessageFile {
  const content = { sizeBytes: bytes.length, read: () => Readable.from([bytes]) };
  return new MessageFile(content, { ...reading, encoders: undefined, l10n });
}

describe('the same bytes', () => {
  for (const [name, layout] of Object.entries(layouts)) {
    it(`of ${name} give the same result in any chunks, in a pipe and in the preview`, async () => {
      const property = fc.property(sample, async (drawn) => {
        const { bytes, reading } = save(layout, drawn);
        const expected = await readChunks([bytes], reading);
        assert.ok(expected.messages.length > 0 || expected.error !== '');
        assert.deepEqual(await readChunks(split(bytes, drawn.chunkSizes), reading), expected);
        assert.deepEqual(await collect(openFile(bytes, reading).readStart()), expected);
        if (!layout.needsNoName) return;
        const piped = await readChunks(split(bytes, drawn.chunkSizes), { ...reading, fileName: undefined });
        assert.deepEqual(piped, expected);
      });
      await fc.assert(property, { seed: 1, numRuns: 60 });
    });

    it(`of ${name} give the same messages if the rows repeat beyond the spool's memory`, async () => {
      const property = fc.property(sample, async (drawn) => {
        // An open quote would be closed by its own copy.
        const cells = [...drawn.cells.map((cell) => cell.replace(/(^|[;\n] ?)"/g, '$1')), 'x'.repeat(2000)];
        const small = save(layout, { ...drawn, cells });
        const expected = await readChunks([small.bytes], small.reading);
        const { bytes, reading } = save(layout, { ...drawn, cells: Array(2200).fill(cells).flat() });
        const { messages, error } = await readChunks(split(bytes, [65_536, ...drawn.chunkSizes]), reading);
        assert.equal(error, expected.error);
        if (name === 'XML') return assert.equal(messages.length, expected.messages.length);
        assert.deepEqual(messages.slice(0, expected.messages.length), expected.messages);
        assert.deepEqual(new Set(messages), new Set(expected.messages));
        const preview = await collect(openFile(bytes, reading).readStart());
        assert.deepEqual(preview.messages, messages.slice(0, preview.messages.length));
      });
      await fc.assert(property, { seed: 1, numRuns: 3, endOnFailure: true });
    });
  }

  it('of a table of messages are sent before the pipe ends', async () => {
    const pipe = new Readable({ read() {} });
    pipe.push('key,value\na,1\nb,"2\n');
    const batches = readMessageBatches(pipe, {
      fileName: undefined,
      encoders: undefined,
      l10n,
      onWarning: assert.fail,
    });
    const readNext = async () => String((await batches.next()).value?.[0]?.value);
    assert.equal(await readNext(), '1');
    pipe.push('3"\n');
    assert.equal(await readNext(), '2\n3');
    pipe.push(null);
    await batches.return(undefined);
  });
});
