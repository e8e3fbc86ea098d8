import assert from 'node:assert/strict';
import { compileFilter } from '../../../../../src/formats/messages/filter/filter.ts';
import type { StoredRecord } from '../../../../../src/formats/messages/message.ts';
import { record } from '../../../views/dashboard/messages/recordFixtures.ts';

const order = record(5, {
  key: '{"id": 7}',
  value:
    '{"n": 1, "name": "tea", "long": 9007199254740993, "items": [{"sku": "A"}], "team": {"constructor": "B"}}',
  headers: { source: 'app' },
});
const repeated: StoredRecord = {
  ...order,
  headers: [
    { key: 'a', value: Buffer.from('1') },
    { key: 'a', value: Buffer.from('2') },
    { key: 'b', value: null },
  ],
};

/** Returns true, false, or the reason why the expression could not be evaluated. */
function evaluate(message: StoredRecord, text: string): boolean | string {
  const compiled = compileFilter({ text, mode: 'expression', matchCase: false });
  assert.ok('test' in compiled && compiled.test !== undefined, `${text}: ${JSON.stringify(compiled)}`);
  const result = compiled.test(message);
  return typeof result === 'boolean' ? result : result.reason;
}

function assertResults(message: StoredRecord, expected: Readonly<Record<string, boolean | string>>): void {
  for (const [text, result] of Object.entries(expected)) {
    assert.equal(evaluate(message, text), result, text);
  }
}

describe('filter expressions', () => {
  it('treats missing fields as null', () => {
    assertResults(order, {
      'headers.source != "batch"': true,
      'headers.missing != "app"': true,
      'headers["missing"] == null': true,
      'value.missing.deeper != 5': true,
      'value.items[3].sku == null': true,
      'value.items[0].sku == "A"': true,
      'has(value.missing)': false,
      '!has(value.missing.deeper)': true,
      'value.?missing.orValue(3) == 3': true,
    });
    assertResults({ ...order, timestamp: -1 }, { 'timestamp == null': true });
  });

  it('compares and computes large integers exactly', () => {
    const before = record(6, { value: '{"long": 9007199254740992}' });
    assertResults(before, {
      'value.long == 9007199254740993': false,
      'value.long == 9007199254740992': true,
    });
    assertResults(order, {
      'value.long == 9007199254740993': true,
      'value.long > 9007199254740992': true,
      'value.long % 2 == 1 && value.n % 2 == 1': true,
      'int(value.long) % 10 == 3 && int(value.n) == 1': true,
      'value.long - value.n == 9007199254740992': true,
      'value.long + 1 == 9007199254740994': true,
      'string(value.long) == "9007199254740993"': true,
      'value.n / 2 == 0.5 && value.n + 1 == 2 && value.n in [1, 2]': true,
      'offset + 0.5 > 5 && offset % 2.0 == 1': true,
    });
    const list = record(6, { value: '{"ids": [9007199254740993], "id": {"long": 9007199254740993}}' });
    assertResults(list, {
      'value.ids.exists(id, id == 9007199254740993)': true,
      'value.ids.exists(id, id == 9007199254740992)': false,
      '9007199254740993 in value.ids && !(9007199254740992 in value.ids)': true,
      'value.id == {"long": 9007199254740993} && value.id != {"long": 9007199254740992}': true,
      'value.id.?long.orValue(0) == 9007199254740993': true,
      'value.ids[0] == 9007199254740993': true,
    });
    assertResults(record(7, { value: '99999999999999999999' }), { 'value == 99999999999999999999': true });
  });

  it('exposes the key both as JSON and as text', () => {
    assertResults(order, {
      'key.id == 7': true,
      'key["id"] == 7 && has(key.id) && "id" in key': true,
      'key == "{\\"id\\": 7}" && key.contains("id")': true,
      'value.items.exists(key, key.sku == "A")': true,
    });
    assertResults(record(8, { key: '7' }), {
      'key == 7 && key < 8': true,
      'key == "7" && key.startsWith("7")': true,
    });
    assertResults(record(9, { key: 'seven' }), { 'key == 7': false, 'key.id == 7': 'key is a string' });
  });

  it('exposes the last value of a repeated header, and all values through all()', () => {
    assertResults(repeated, {
      'headers.a == "2" && headers.b == null': true,
      'headers.all("a") == ["1", "2"]': true,
      'headers.all("a").exists(one, one == "1")': true,
      'headers.all("b") == [null] && headers.all("c").size() == 0': true,
      'headers.all(name, name in ["a", "b"])': true,
    });
  });

  it('reports why an expression cannot be evaluated', () => {
    assertResults(order, {
      'value.name > 5': 'value.name is a string',
      'value.name.exists(one, one == 5)': 'value.name is a string',
      'value.missing > 5': 'value.missing is null',
      'value.items.sku == "A"': 'value.items is a list',
      'value.items.exists(item, item.sku < 5)': 'item.sku is a string',
      'value.name.contains(value.n)': 'value.name is a string, value.n is a number',
      '!value.team': 'value.team is an object',
      'value.name': 'value.name is a string',
      'offset % 0 == 1': 'modulo by zero',
      'value.name > 5 || key.id == 7': true,
      'value.name > 5 && key.id == 8': false,
    });
    assertResults(record(10, { value: 'no JSON' }), {
      'value.amount > 5': 'value is a string',
      'has(value.amount) || has(value.customer.name)': false,
    });
  });

  it('reports a separate reason for each message', () => {
    const compiled = compileFilter({ text: 'value.a.b == 5', mode: 'expression', matchCase: false });
    assert.ok('test' in compiled && compiled.test !== undefined);
    const results = ['text', { a: [] }, { a: 5 }, 'text'].map((value) =>
      compiled.test?.(record(1, { value })),
    );
    assert.deepEqual(
      results.map((result) => typeof result === 'object' && result.reason),
      ['value is a string', 'value.a is a list', 'value.a is a number', 'value is a string'],
    );
  });

  it('reads a field named constructor', () => {
    assertResults(order, { 'value.team.constructor == "B" && value.team.other == null': true });
  });
});
