/** Tests that publishing an edited export never sends the old bytes without a message. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { loadTopicEncoders } from '../../../../../src/client/produce/encoding/topicEncoders.ts';
import { MessageFile } from '../../../../../src/client/produce/input/messageFile.ts';
import { noChoices } from '../../../../../src/client/schemas/topicChoices.ts';
import type { MessageToSend, StoredRecord } from '../../../../../src/formats/messages/message.ts';
import {
  type ExportFormat,
  writeRecords,
} from '../../../../../src/views/dashboard/messages/exportRecords.ts';
import { record } from '../../../views/dashboard/messages/recordFixtures.ts';
import { listedRegistry } from '../../schemas/listedRegistry.ts';
import { readInput } from '../input/readInput.ts';

/** The value has the old schema ID 6. The topic's latest schema has the ID 7. */
const order: StoredRecord = {
  ...record(0),
  key: Buffer.from('0020000000000001', 'hex'),
  value: Buffer.from('000000000654', 'hex'),
  decoded: {
    key: { json: '9007199254740993', format: 'long' },
    value: { json: '{"id":42}', schema: { kind: 'AVRO', id: 6 } },
  },
};

async function exportText(exported: StoredRecord, format: ExportFormat): Promise<string> {
  const pieces: string[] = [];
  await writeRecords([exported], format, { write: async (piece) => void pieces.push(piece) }, () => {});
  return pieces.join('');
}

async function loadEncoders() {
  const choices = { ...noChoices, choices: [{ topic: 'orders', side: 'key', format: 'long' } as const] };
  const context = { registry: listedRegistry, choices, folder: import.meta.dirname, l10n: englishLocalizer };
  const loaded = await loadTopicEncoders('orders', context);
  assert.ok('encoders' in loaded);
  return loaded.encoders;
}

const toHex = ({ key, value }: MessageToSend | StoredRecord): string =>
  [key, value].map((bytes) => bytes && Buffer.from(bytes).toString('hex')).join(' ');

describe('an edited export', () => {
  for (const [format, line] of [
    ['jsonl', 1],
    ['json', 2],
    ['csv', 2],
  ] as const) {
    const fileName = `a.${format}`;

    it(`is rejected in ${format} if it has no encoder`, async () => {
      const text = await exportText(order, format);
      const unchanged = await readInput(text, { fileName });
      assert.deepEqual([unchanged.messages.map(toHex), unchanged.warnings], [[toHex(order)], []]);
      for (const [side, edited] of [
        ['key', text.replace('740993', '740994')],
        ['value', text.replace(':42}', ':43}')],
      ] as const)
        assert.match(
          (await readInput(edited, { fileName })).error,
          new RegExp(`^${line} "${side}" was edited`),
        );
    });

    it(`is encoded in ${format} with the topic's schema and format`, async () => {
      const [text, encoders] = [await exportText(order, format), await loadEncoders()];
      const key = await readInput(text.replace('740993', '740994'), { fileName, encoders });
      assert.deepEqual(key.messages.map(toHex), ['0020000000000002 000000000654']);
      const value = await readInput(text.replace(':42}', ':43}'), { fileName, encoders });
      assert.deepEqual(value.messages.map(toHex), ['0020000000000001 000000000756']);
      assert.deepEqual(value.warnings, [`Edited keys and values are encoded again, first in line ${line}.`]);
    });
  }

  it('shows the edit in the preview of the editor', async () => {
    const bytes = Buffer.from((await exportText(order, 'jsonl')).replace(':42}', ':43}'));
    const options = { fileName: 'a.jsonl', encoders: await loadEncoders(), l10n: englishLocalizer };
    const file = new MessageFile({ sizeBytes: bytes.length, read: () => Readable.from([bytes]) }, options);
    assert.equal(String((await file.readUnencoded(1))[0]?.value), '{"id":43}');
  });

  it('keeps its bytes if it was only formatted', async () => {
    const decoded = { value: { json: '{"b":1.0,"a":"\\u00e9"}' } };
    const line = JSON.parse(await exportText({ ...order, decoded }, 'jsonl'));
    const { messages } = await readInput(JSON.stringify({ ...line, value: { a: 'é', b: 1 } }, null, 2));
    assert.deepEqual(messages.map(toHex), [toHex(order)]);
  });

  describe('whose long integers were rounded', () => {
    async function exportRounded(json: string, hex: string): Promise<string> {
      const exported = {
        ...order,
        value: Buffer.from(hex, 'hex'),
        decoded: { ...order.decoded, value: { json } },
      };
      return JSON.stringify(JSON.parse(await exportText(exported, 'jsonl')));
    }

    for (const [name, json, hex] of [
      ['a negative long', '-9223372036854775807', '8000000000000001'],
      ['an unsigned integer', '18446744073709551615', 'cfffffffffffffffff'],
      ['a little-endian integer', '9007199254740993', '090100000000002000'],
      ['a varint', '9007199254740993', '088180808080808010'],
      ['a zigzag varint', '{"id":-9007199254740993}', '8180808080808020'],
      ['digits', '[12345678901234567890123]', Buffer.from('[12345678901234567890123]').toString('hex')],
      ['neighbours', '[1152921504606846977,1152921504606846978]', '10000000000000011000000000000002'],
    ] as const)
      it(`keeps the bytes of ${name}`, async () => {
        const { messages, warnings } = await readInput(await exportRounded(json, hex));
        assert.deepEqual(messages.map(toHex), [`0020000000000001 ${hex}`]);
        assert.match(warnings.join(), /^Rounded integers/);
      });

    it('encodes the exact integer if an option selects the format, or another field was edited', async () => {
      const encoders = new Map([
        ['key', { format: { name: 'long' }, isExplicit: true }],
        ['value', { format: { name: 'msgpack' }, isExplicit: true }],
      ] as const);
      const line = await exportRounded('[9007199254740993,1]', '92cf002000000000000101');
      const { messages } = await readInput(line.replace(',1]', ',2]'), { encoders });
      assert.deepEqual(messages.map(toHex), ['0020000000000001 92cf002000000000000102']);
    });

    it('detects an edit that is smaller than the rounding error', async () => {
      const line = await exportRounded('1152921504606846977', '1000000000000001');
      assert.match((await readInput(line.replace('847000', '846978'))).error, /"value" was edited/);
    });

    it('rejects an edit if a number has several possible originals', async () => {
      const line = await exportRounded(
        '[1152921504606846977,1152921504606846978]',
        '10000000000000011000000000000002',
      );
      assert.match((await readInput(line.replace('[1152921504606847000,', '['))).error, /was rounded/);
    });
  });

  it('accepts the checksum of a stored file', async () => {
    const line = '{"value":{"id":42},"exactValue":{"base64":"AAE="},"valueChecksum":"68c1d278"}';
    assert.deepEqual((await readInput(line)).messages.map(toHex), [' 0001']);
  });

  it('encodes a value whose bytes were removed', async () => {
    const text = (await exportText(order, 'jsonl')).replace(/"exactValue":\{.*?\},/, '');
    const { messages } = await readInput(text, { encoders: await loadEncoders() });
    assert.deepEqual(messages.map(toHex), ['0020000000000001 000000000754']);
  });

  it('needs no encoder for a tombstone or for plain JSON', async () => {
    const tombstone = (await exportText(order, 'jsonl')).replace('{"id":42}', 'null');
    assert.equal((await readInput(tombstone)).messages[0]?.value, null);
    const plain = await exportText(record(0, { value: '{"a":1}\n' }), 'json');
    assert.equal(
      String((await readInput(plain.replace('{"a":1}', '{"a":2}'))).messages[0]?.value),
      '{"a":2}',
    );
  });

  it('is rejected if the decoded text of a header has changed', async () => {
    const line = (text: string) => `{"value":"a","headers":[["n",{"base64":"AAAAAAAABNI="},"${text}"]]}`;
    const { messages, error } = await readInput(`${line('1234')}\n${line('1235')}`);
    assert.equal(messages.length, 1);
    assert.match(error, /^2 The third item of the header "n"/);
  });

  it('causes a warning if it has no checksum', async () => {
    const { messages, warnings } = await readInput('{"value":2,"exactValue":{"base64":"AAE="}}');
    assert.deepEqual(messages.map(toHex), [' 0001']);
    assert.match(warnings.join(), /^Line 1 has no checksum/);
  });

  it('warns about a missing checksum only if the old bytes are sent', async () => {
    const line = '{"key":"a","value":2,"exactValue":{"base64":"AAE="}}';
    const encoders = new Map([['value', { format: { name: 'short' }, isExplicit: true }]] as const);
    assert.deepEqual((await readInput(line, { encoders })).warnings, []);
    assert.match((await readInput(line, { overrides: { key: 'b' } })).warnings.join(), /no checksum/);
  });

  it('takes a new key from the decoded value, and then ignores an edit of the old key', async () => {
    const text = (await exportText(order, 'jsonl')).replace('740993', '740994');
    const overrides = { keyField: 'id' };
    assert.deepEqual((await readInput(text, { overrides })).messages.map(toHex), ['3432 000000000654']);
    const edited = text.replace(':42}', ':43}');
    assert.match((await readInput(edited, { overrides })).error, /"value" was edited/);
    const encoded = await readInput(edited, { overrides, encoders: await loadEncoders() });
    assert.deepEqual(encoded.messages.map(toHex), ['000000000000002b 000000000756']);
    const preview = await readInput(edited, { overrides, encoders: undefined });
    assert.equal(String(preview.messages[0]?.value), '{"id":43}');
  });
});
