/** Tests that a large document gives the same result wherever its chunks end, and wherever it is stored. */
// @slow

import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BatchSpool, type NumberedBatch } from '../../../../../src/client/produce/batchSpool.ts';
import { ByteSpool } from '../../../../../src/client/produce/byteSpool.ts';
import { PackedMessages } from '../../../../../src/client/produce/send/packedMessages.ts';
import { StreamPublisher } from '../../../../../src/client/produce/streamPublisher.ts';
import { seededRandom } from '../../../../simulation/seededRandom.ts';
import { readInput } from './readInput.ts';

function splitRandomly(bytes: Buffer): readonly Buffer[] {
  const random = seededRandom(1);
  const chunks: Buffer[] = [];
  for (let start = 0; start < bytes.length;) {
    const end = start + 1 + Math.floor(random() ** 4 * 100_000);
    chunks.push(bytes.subarray(start, end));
    start = end;
  }
  return chunks;
}

describe('a large document in random chunks', () => {
  const values = Array.from({ length: 300 }, (_item, index) => `${index}\r\n${'서울😀é"\\,]'.repeat(1_000)}`);
  const items = values.map((value) => JSON.stringify({ value }));
  const csv = `key,value\r\n${values.map((value) => `k,"${value.replaceAll('"', '""')}"\r\n`).join('')}`;
  const longLineJson = `[\n${items.slice(0, 5).join(',\n')},\n${items.slice(5).join(',')}]`;
  const cases = [
    { fileName: 'utf8.csv', text: csv, encoding: 'utf8', lastLine: 600 },
    { fileName: 'utf16.csv', text: `\uFEFF${csv}`, encoding: 'utf16le', lastLine: 600 },
    { fileName: 'long-line.json', text: longLineJson, encoding: 'utf8', lastLine: 7 },
  ] as const;

  for (const { fileName, text, encoding, lastLine } of cases)
    it(`has the values and line numbers of ${fileName}`, async () => {
      const { messages, error } = await readInput(splitRandomly(Buffer.from(text, encoding)), { fileName });
      assert.deepEqual([error, messages.length, messages.at(-1)?.line], ['', values.length, lastLine]);
      assert.equal(
        messages.findIndex(({ value }, index) => String(value) !== values[index]),
        -1,
      );
    });

  it('reports the line of an invalid byte before the first message', async () => {
    const bytes = Buffer.from(longLineJson);
    bytes[bytes.length - 100] = 0xff;
    const { messages, error } = await readInput(splitRandomly(bytes), { fileName: 'a.json' });
    assert.deepEqual([messages.length, error], [0, '7 This is not valid UTF-8.']);
  });

  it('does not split a plain line that is longer than the sample', async () => {
    const chunks = ['a\n', ...new Array(34).fill(Buffer.alloc(2 ** 20, 'x')), '\nb'];
    const { messages } = await readInput(chunks, { fileName: 'a.txt', format: 'text' });
    assert.deepEqual(
      messages.map(({ value }) => value?.length),
      [1, 34 * 2 ** 20, 1],
    );
  });
});

describe('ByteSpool', () => {
  const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR';
  const original = process.env[variable];
  const createBytes = (): Buffer => Buffer.alloc(5 * 2 ** 20, 'abcdefg');
  let folder: string;
  let spool: ByteSpool;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-spool-'));
    process.env[variable] = folder;
    spool = new ByteSpool();
  });

  afterEach(() => {
    spool.close();
    if (original === undefined) delete process.env[variable];
    else process.env[variable] = original;
    rmSync(folder, { recursive: true, force: true });
  });

  it('does not retain the buffers of a large input, and leaves no file', () => {
    const bytes = createBytes();
    for (const chunk of splitRandomly(bytes)) spool.append(chunk);
    bytes.fill(0);
    assert.ok(Buffer.concat([...spool]).equals(createBytes()));
    spool.close();
    assert.deepEqual(readdirSync(folder), []);
  });

  for (const [place, sizeBytes] of Object.entries({ memory: 10, 'a file': 2 ** 21 })) {
    it(`restores validated batches from ${place}`, () => {
      const batches = [1, 2, 3].map((index): NumberedBatch => {
        const messages = new PackedMessages();
        messages.add({ value: Buffer.alloc(sizeBytes + index, index), timestamp: index }, index);
        messages.add({ key: Buffer.from('key'), value: null }, undefined);
        return { messages, lines: [10 * index, 10 * index + 2], tombstoneIndexes: [1] };
      });
      const batchSpool = new BatchSpool();
      for (const batch of batches) assert.ok(batchSpool.append(batch));
      const restored = [...batchSpool];
      batchSpool.close();
      const toPlain = (batch: NumberedBatch) => ({ ...batch, messages: batch.messages.toData() });
      assert.deepEqual(restored.map(toPlain), batches.map(toPlain));
    });
  }

  it('makes the publisher discard its held messages if there is no temporary folder', async () => {
    rmSync(folder, { recursive: true });
    const service = { produce: () => assert.fail(), producePacked: async () => {} };
    const publisher = new StreamPublisher(service, { topic: 'orders', keepsPartition: false });
    assert.ok(publisher.hold([{ line: 1, value: Buffer.alloc(2 ** 21) }]));
    assert.ok(!publisher.hold([{ line: 2, value: createBytes() }]));
    await publisher.end();
    assert.equal(publisher.sent, 0);
  });

  it('uses memory if there is no temporary folder', () => {
    rmSync(folder, { recursive: true });
    for (const chunk of splitRandomly(createBytes())) spool.append(chunk);
    assert.ok(Buffer.concat([...spool]).equals(createBytes()));
  });
});
