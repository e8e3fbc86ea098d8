/** Tests how `eddy publish` parses input lines and sends them. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { LineReader } from '../../../src/cli/lineReader.ts';
import { readLineBlocks, splitLines } from '../../../src/cli/lines.ts';
import { StreamPublisher } from '../../../src/cli/streamPublisher.ts';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { localError } from '../../../src/client/errors.ts';
import { SendError } from '../../../src/client/produce/sendError.ts';
import type { RecordToSend } from '../../../src/messages/message.ts';

async function* chunks(...texts: readonly string[]): AsyncGenerator<Buffer> {
  for (const text of texts) yield Buffer.from(text);
}

async function readLines(...texts: readonly string[]): Promise<readonly string[]> {
  const lines: string[] = [];
  for await (const block of readLineBlocks(chunks(...texts)))
    for (const line of splitLines(block)) lines.push(`${line}`);
  return lines;
}

function read(text: string, format?: 'json' | 'text') {
  const { messages, lineError } = new LineReader(format).read(Buffer.from(text));
  return { values: messages.map(({ line, value }) => `${line} ${value}`), lineError };
}

describe('line parsing', () => {
  it('joins lines across chunks and strips line endings', async () => {
    assert.deepEqual(await readLines('a\nb', 'c', 'd\r', '\n\n', 'e'), ['a', 'bcd', '', 'e']);
    assert.deepEqual(await readLines(), []);
  });

  it('treats lines as raw values unless the first line is a JSON message', () => {
    assert.deepEqual(read('{"id":1}\n\n{"value":"a"}\n').values, ['1 {"id":1}', '2 ', '3 {"value":"a"}']);
    assert.deepEqual(read('{"value":"a"}\n\n{"value":"b"}').values, ['1 a', '3 b']);
  });

  it('uses the format given by --format', () => {
    assert.deepEqual(read('{"value":"a"}', 'text').values, ['1 {"value":"a"}']);
    assert.match(read('a', 'json').lineError?.reason ?? '', /not valid JSON/);
  });

  it('counts blank lines and invalid UTF-8 lines in line numbers', () => {
    const invalidUtf8 = Buffer.from([0x7b, 0xff, 0x7d]);
    const reader = new LineReader('json');
    assert.equal(reader.read(Buffer.from('{"value":"\uFFFD"}\r\n\r\n')).messages.length, 1);
    const { messages, lineError } = reader.read(
      Buffer.concat([Buffer.from('{"value":"\uFFFD"}\n'), invalidUtf8]),
    );
    assert.deepEqual([messages.length, lineError], [1, { line: 4, reason: 'This is not valid UTF-8.' }]);
  });

  it('skips a leading byte order mark and rejects UTF-16 unless the format is text', () => {
    assert.deepEqual(read('\uFEFF{"value":"a"}').values, ['1 a']);
    assert.deepEqual(read('\uFEFFa\n\uFEFFb').values, ['1 a', '2 \uFEFFb']);
    const utf16 = Buffer.from('\uFEFF{"value":"a"}\n', 'utf16le');
    assert.match(new LineReader(undefined).read(utf16).lineError?.reason ?? '', /UTF-16/);
    assert.equal(new LineReader('text').read(utf16).lineError, undefined);
  });

  it('stops at the first invalid message', () => {
    const { values, lineError } = read('{"value":"a"}\n{"key":"b"}\n{"value":"c"}');
    assert.deepEqual([values, lineError?.line], [['1 a'], 2]);
  });
});

describe('StreamPublisher', () => {
  const message = (line: number, size = 1) => ({ line, value: Buffer.alloc(size) });

  it('sends one request at a time and applies backpressure to the input', async () => {
    const calls: number[] = [];
    let inFlight = 0;
    const produce = async (records: readonly RecordToSend[]) => {
      assert.equal(++inFlight, 1);
      await sleep(5);
      inFlight -= 1;
      calls.push(records.length);
      return [];
    };
    const publisher = new StreamPublisher({ produce }, { topic: 'orders', keepsPartition: false });
    for (let line = 1; line <= 50; line++) await publisher.add([message(line, 200_000)]);
    await publisher.end();
    assert.equal(publisher.sent, 50);
    assert.ok(Math.max(...calls) <= 12 && calls.length < 50, `${calls}`);
  });

  it('stops at a rejected message and reports its line and the number of messages sent', async () => {
    const reason = localError('UNKNOWN', 'too large');
    const produce: ClusterService['produce'] = async () => {
      const first = { topic: 't', partition: 0, offset: 0, inSync: 1, replicas: 1 };
      throw new SendError(reason, 1, [first]);
    };
    const publisher = new StreamPublisher({ produce }, { topic: 'orders', keepsPartition: false });
    await publisher.add([message(3), message(5), message(6)]);
    await publisher.end();
    await publisher.add([message(7)]);
    await publisher.end();
    const { line, first, last, sent } = publisher.failure ?? {};
    assert.deepEqual([publisher.sent, line, first, last, sent], [1, 5, 3, 6, 1]);
  });
});
