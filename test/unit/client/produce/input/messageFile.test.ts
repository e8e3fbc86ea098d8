// @slow

import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { encode } from '@msgpack/msgpack';
import iconv from 'iconv-lite';
import { englishLocalizer as l10n } from '../../../../../src/base/localizer.ts';
import type { PayloadEncoders } from '../../../../../src/client/produce/encoding/payloadEncoders.ts';
import { MessageFile } from '../../../../../src/client/produce/input/messageFile.ts';

function open(fileName: string, bytes: Buffer, encoders: PayloadEncoders = new Map()) {
  const progress = { readBytes: 0 };
  async function* read(): AsyncGenerator<Buffer> {
    for (let start = 0; start < bytes.length; start += 50_001) {
      progress.readBytes = start;
      yield bytes.subarray(start, start + 50_001);
    }
  }
  return { progress, file: new MessageFile({ sizeBytes: bytes.length, read }, { fileName, encoders, l10n }) };
}

async function listValues(batches: ReturnType<MessageFile['read']>): Promise<readonly string[]> {
  const values: string[] = [];
  for await (const batch of batches) values.push(...batch.map(({ value }) => String(value)));
  return values;
}

describe('MessageFile', () => {
  const values = Array.from({ length: 1000 }, (_, index) => `${index} 주문\n${'x'.repeat(4000)}`);
  const messages = values.map((value) => ({ key: 'k', value }));
  const csv = `key,value\r\n${values.map((value) => `k,"${value}"\r\n`).join('')}`;
  const files = [
    ['a.csv', 'utf8', csv],
    ['a.csv', 'utf16', csv],
    ['line.json', 'utf8', JSON.stringify(messages)],
    ['formatted.json', 'utf16', JSON.stringify(messages, null, 1)],
    ['sequence.json', 'utf8', messages.map((message) => JSON.stringify(message, null, 1)).join('\n')],
    ['a.jsonl', 'utf16', messages.map((message) => JSON.stringify(message)).join('\n')],
  ] as const;

  const payloads = {
    'small.bin': Buffer.from('0a03412d37100a', 'hex'),
    'large.bin': Buffer.alloc(700_000, '0a03ff000d0a', 'hex'),
    'no-control-characters.bin': Buffer.from(`H${'7a'.repeat(18)}\xf6\x93\xd1\xd3\xd9h`, 'latin1'),
    'packed-lines': Buffer.from(encode({ city: 'Oslo, "Nord"', note: 'a\nb', count: 10 })),
    'large.msgpack': Buffer.from(encode(Array(60_000).fill('one line\n'))),
    'parcel.json.gz': gzipSync('{"id":7}'),
    'large.xml': Buffer.from(`<a>\n${'<b>1</b>\r\n'.repeat(70_000)}</a>`),
    'long.xml': Buffer.from(`<?xml version="1.0"?>\n<a>${'<b>1</b>'.repeat(70_000)}</a>`),
    'utf16.xml': iconv.encode('<a>\n<b>주문</b>\n</a>\n', 'utf16'),
  };
  for (const [name, bytes] of Object.entries(payloads))
    it(`previews all of ${name} as one message`, async () => {
      const { file } = open(name, bytes);
      const matches: boolean[] = [];
      for await (const batch of file.readStart())
        matches.push(...batch.map(({ value }) => value !== null && bytes.equals(value)));
      assert.deepEqual(
        [matches, file.format, file.isComplete, file.warnings.size],
        [[true], 'whole', true, 0],
      );
    });

  it('does not join lines that are XML documents', async () => {
    for (const count of [1, 20_000]) {
      const { file } = open('a.xml', Buffer.from(`<a>${'<b/>'.repeat(count)}</a>\n`.repeat(3)));
      await listValues(file.read()).catch(() => []);
      assert.notEqual(file.format, 'whole');
    }
  });

  it('rejects a workbook, a compressed export and a damaged CSV file, instead of sending them whole', async () => {
    for (const { file } of [
      open('a.xlsx', Buffer.from('PK\x03\x04\0')),
      open('a.jsonl.gz', gzipSync('{"value":1}\n')),
      open('a.csv', Buffer.from('id\n\0\0')),
    ])
      await assert.rejects(listValues(file.read()), /not a text file|zero bytes/);
  });

  for (const [name, encoding, text] of files)
    it(`previews the start of a large ${name} in ${encoding}, and then reads all of it`, async () => {
      const { file, progress } = open(name, iconv.encode(text, encoding));
      const start = await listValues(file.readStart());
      assert.deepEqual(start, values.slice(0, Math.max(start.length, 1)));
      // A document is checked whole.
      assert.ok(name.endsWith('.json') || (progress.readBytes < 2e6 && !file.isComplete));
      assert.deepEqual(await listValues(file.read()), values);
      assert.ok(file.isComplete);
    });

  it('previews the types of the whole table', async () => {
    const { file } = open(
      'a.csv',
      Buffer.from(`zip,city\n${'10115,Berlin\n'.repeat(60_000)}01067,Dresden\n`),
    );
    assert.equal((await listValues(file.readStart()))[0], '{"zip":"10115","city":"Berlin"}');
  });

  it('names a damaged line at the end of a large file', async () => {
    const { file } = open('a.csv', Buffer.concat([Buffer.from(`${csv}k,`), Buffer.of(0xff)]));
    await assert.rejects(listValues(file.read()), { line: 2002, message: /UTF-8/ });
  });

  it('encodes the messages, previews their text, and reports each warning once', async () => {
    const encoders = new Map([['value', { format: { name: 'short' }, isExplicit: false }]] as const);
    const { file } = open('a.txt', Buffer.from('topic,key,value\nt,k,7'), encoders);
    for (const batches of [file.readStart(), file.read()])
      assert.deepEqual(await listValues(batches), ['\0\x07']);
    assert.equal(String((await file.readUnencoded(1))[0]?.value), '7');
    assert.deepEqual([file.format, ...file.warnings.keys()], ['csv', 'These columns are ignored: topic.']);
  });
});
