/** Tests that filters use decoded values, and that exports show them without losing the original bytes. */
import assert from 'node:assert/strict';
import { compileFilter, type MessageFilter } from '../../../../src/formats/messages/filter/filter.ts';
import { isMessageLine } from '../../../../src/formats/messages/jsonLines/jsonLine.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { writeRecords } from '../../../../src/views/dashboard/messages/exportRecords.ts';
import { readInput } from '../../client/produce/input/readInput.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

const json = '{"id":"9007199254740993","price":"12.50","low":"9","high":"10","ids":["7"],"name":"Kim"}';
const decoded: StoredRecord = {
  ...record(0, { key: Buffer.of(0, 1), value: Buffer.of(0, 255) }),
  decoded: {
    key: { json: '"k-1"', schema: { kind: 'AVRO', file: '/home/key.avsc' } },
    value: {
      json,
      schema: { kind: 'PROTOBUF', name: 'shop.Order', id: 7, subject: 'orders-value', version: 3 },
    },
  },
};

function evaluate(text: string, message = decoded, mode: MessageFilter['mode'] = 'expression'): unknown {
  const compiled = compileFilter({ text, mode, matchCase: false });
  return 'test' in compiled ? compiled.test?.(message) : compiled.error;
}

describe('decoded messages', () => {
  for (const expression of [
    'value.name == "Kim" && key == "k-1"',
    'schema.id == 7 && schema.version > 2 && schema.name == "shop.Order" && schema.subject == "orders-value"',
    'value.id == 9007199254740993 && value.id != 9007199254740992 && value.id == "9007199254740993"',
    'value.price > 12 && value.price * 2 == 25 && value.low + 1 == 10 && -value.low < 0',
    'value.low < value.high && value.low > "10"',
    '7 in value.ids && value.low in [8, 9] && value.ids.exists(id, id > 6)',
  ]) {
    it(`matches ${expression}`, () => assert.equal(evaluate(expression), true));
  }

  it('searches the decoded JSON', () => assert.equal(evaluate('"name":"kim"', decoded, 'text'), true));

  describe('with formats', () => {
    const header = 'headers["kafka_dlt-original-offset"]';
    const withKey = (keyJson: string, format: string): StoredRecord => ({
      ...record(0, {
        key: Buffer.alloc(8),
        value: { code: '7' },
        headers: { 'kafka_dlt-original-offset': '\0\u0004', text: '5' },
      }),
      decoded: { key: { json: keyJson, format }, headers: ['1234', undefined] },
    });

    for (const [keyJson, format, expression] of [
      ['3', 'long', 'key == 3 && key > 2 && key == "3" && key in [2, 3] && key % 2 == 1 && key > offset'],
      ['-3', 'long', 'key == -3 && key < 0 && -key == 3'],
      ['9007199254740993', 'long', 'key == 9007199254740993 && key > 9007199254740992'],
      ['9007199254740993', 'long', 'key == "9007199254740993" && !(key in [9007199254740992])'],
      ['"0a-1b"', 'uuid', 'key == "0a-1b" && key.startsWith("0a")'],
      ['{"key":"u1","windowStart":"2026"}', 'windowed', 'key.key == "u1"'],
      ['3', 'long', `${header} == 1234 && ${header} == "1234" && ${header} > 999 && ${header} in [1234]`],
      ['3', 'long', 'headers.all("kafka_dlt-original-offset") == ["1234"]'],
      ['3', 'long', 'headers.text == "5" && headers.text != 5 && value.code != 7'],
    ] as const) {
      it(`matches ${expression}`, () => assert.equal(evaluate(expression, withKey(keyJson, format)), true));
    }

    it('searches decoded keys and headers', () => {
      assert.equal(evaluate('1234', withKey('3', 'long'), 'text'), true);
      assert.equal(evaluate('^0a-1b$', withKey('"0a-1b"', 'uuid'), 'regex'), true);
    });

    it('does not affect a text key with digits', () => {
      const expression = 'key == 3 && key == "3" && key in ["3"] && !(key in [3])';
      assert.equal(evaluate(expression, record(0, { key: '3' })), true);
    });
  });

  it('does not affect plain JSON messages', () => {
    assert.equal(evaluate('value.low != 9 && schema.id == null', record(0, { value: json })), true);
    assert.equal(isMessageLine('{"schema":"v1","value":3}'), false);
  });

  for (const format of ['json', 'jsonl', 'csv'] as const) {
    it(`exports readable ${format} and imports the same bytes`, async () => {
      const records = [decoded, record(1)];
      const pieces: string[] = [];
      await writeRecords(records, format, { write: async (piece) => void pieces.push(piece) }, () => {});
      const text = pieces.join('');
      assert.ok(text.replaceAll('""', '"').includes(json) && !text.includes('/home'));
      assert.deepEqual(
        (await readInput(text, { fileName: `export.${format}` })).messages.map(({ key, value }) => [
          key,
          value,
        ]),
        records.map(({ key, value }) => [key, value]),
      );
    });
  }
});
