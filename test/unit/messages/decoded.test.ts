/** Tests that filters use decoded values, and that exports show them without losing the original bytes. */
import assert from 'node:assert/strict';
import { writeRecords } from '../../../src/dashboard/messages/exportRecords.ts';
import { compileFilter, type MessageFilter } from '../../../src/messages/filter.ts';
import { isMessageLine } from '../../../src/messages/jsonLine.ts';
import type { StoredRecord } from '../../../src/messages/message.ts';
import { readInput } from '../client/produce/readInput.ts';
import { record } from '../dashboard/messages/recordFixtures.ts';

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
