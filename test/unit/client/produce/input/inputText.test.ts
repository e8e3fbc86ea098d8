/** Tests the limits and the encodings of an input, and that it is released. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { readLineBlocks } from '../../../../../src/client/produce/input/lineBlocks.ts';
import {
  type MessageReaderOptions,
  readMessageBatches,
} from '../../../../../src/client/produce/input/messageReader.ts';
import { readInput } from './readInput.ts';

const megabyte = 1024 * 1024;
const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1');

async function listBatchSizes(
  input: Readable,
  options: Partial<MessageReaderOptions> = {},
): Promise<number[]> {
  const defaults = {
    fileName: undefined,
    encoders: undefined,
    l10n: englishLocalizer,
    onWarning: assert.fail,
  };
  const sizes: number[] = [];
  for await (const { length } of readMessageBatches(input, { ...defaults, ...options })) sizes.push(length);
  return sizes;
}

describe('the limits of an input', () => {
  const longLine = Buffer.alloc(megabyte, 'x').fill('\n', megabyte - 1);

  it('rejects a line above 256 MiB, and counts each line separately', async () => {
    let chunkCount = 0;
    async function* chunks(): AsyncGenerator<Buffer> {
      const part = Buffer.alloc(megabyte);
      yield* [part, longLine];
      while (++chunkCount < 300) yield part;
    }
    const blocks = readLineBlocks(chunks(), () => 2);
    await blocks.next();
    await assert.rejects(blocks.next(), { line: 2, message: /longer than 256 MiB/ });
    assert.equal(chunkCount, 257);
  });

  it('rejects a document above 256 MiB', async () => {
    const input = Readable.from([Buffer.from('id,name\n'), ...new Array(256).fill(longLine)]);
    await assert.rejects(listBatchSizes(input, { format: 'csv' }), /than \d+ MiB/);
  });

  it('yields at most 2,000 messages at a time', async () => {
    assert.deepEqual(await listBatchSizes(Readable.from([Buffer.from('a\n'.repeat(2_001))])), [2_000, 1]);
  });

  it('does not wait for the end of a JSON value if lines are sent as text', async () => {
    for (const options of [{ format: 'text' }, { overrides: { nullMarker: '-' } }] as const)
      assert.deepEqual(await listBatchSizes(Readable.from(['{\n', '}\n'].map(latin1)), options), [1, 1]);
  });

  it('releases the input after an invalid line', async () => {
    const input = Readable.from(new Array(100).fill(Buffer.from('text\n')));
    await assert.rejects(listBatchSizes(input, { format: 'json' }), { line: 1 });
    assert.equal(input.destroyed, true);
  });
});

describe('the encoding of an input', () => {
  const overrides = { keySeparator: ':' };

  it('is rejected for an archive and for zero bytes', async () => {
    assert.match((await readInput(gzipSync('a:b'), { overrides })).error, /^1 This is not a text file/);
    for (const header of ['key,value\n', 'id,name\n'])
      assert.match(
        (await readInput([header, 'a,\0\n'], { format: 'csv' })).error,
        /^2 This line has zero bytes/,
      );
  });

  it('is not guessed after a byte order mark or other UTF-8', async () => {
    const [first, second] = ['{"value":"a"}\n', latin1('{"value":"é"}\n')];
    const cases: readonly Parameters<typeof readInput>[] = [
      [['\uFEFF', first, second], { fileName: 'a.jsonl' }],
      [['[{"value":"서울특별시 강남구"},\n', second, ']'], { fileName: 'a.json' }],
    ];
    for (const args of cases) assert.equal((await readInput(...args)).error, '2 This is not valid UTF-8.');
  });

  it('is ignored for keyed lines in the format text, except for UTF-16', async () => {
    const options = { overrides, format: 'text' } as const;
    const binary = await readInput(latin1('\x1f\x8b\x08:\xff\n\n'), options);
    assert.deepEqual([binary.messages.map(({ value }) => value), binary.error], [[Buffer.of(0xff)], '']);
    const { messages } = await readInput(Buffer.from('\uFEFFa:b', 'utf16le'), options);
    assert.equal(String(messages[0]?.value), 'b');
  });

  it('must be UTF-8 for a key or value that is encoded', async () => {
    for (const side of ['key', 'value'] as const) {
      const encoders = new Map([[side, { format: { name: 'long' }, isExplicit: true } as const]]);
      const { error } = await readInput(latin1('\xff:\xff'), { overrides, format: 'text', encoders });
      assert.equal(error, '1 This is not valid UTF-8.');
    }
  });
});
