/** Tests the expressions that Eddy builds from a typed comparison or from a field of a message. */
import assert from 'node:assert/strict';
import { ActiveFilter } from '../../../../../src/views/dashboard/messages/activeFilter.ts';
import {
  createFieldExpression,
  isComparison,
  suggestExpression,
} from '../../../../../src/views/dashboard/messages/fieldExpressions.ts';
import { findFields } from '../../../../../src/views/dashboard/messages/trace/traceFields.ts';
import { record } from './recordFixtures.ts';

const value = '{"id":9007199254740993,"customer":{"id":"c-42"},"zip":"123","items":[{"qty":2}],"gift":true}';
const order = { ...record(1, { headers: { 'trace-id': '7', type: '"a"' } }), value: Buffer.from(value) };

describe('expressions for fields', () => {
  for (const [text, expected] of Object.entries({
    'customer.id = c-42': 'value.customer.id == "c-42"',
    'value.customer.id == c-7': 'value.customer.id == "c-7"',
    '"id": "c-42"': 'value.customer.id == "c-42"',
    'ZIP=456': 'value.zip == "456"',
    'qty >= 5': 'value.items.exists(item, item.qty >= 5)',
    'trace-id: 7': 'headers["trace-id"] == "7"',
    'key = 5': 'key == "5"',
    'partition = 2': 'partition == 2',
    'value.gift && value.id > 1': 'value.gift && value.id > 1',
    'id > 1 and id < 5': 'value.id > 1 && value.id < 5',
    'value.id <> 1': 'value.id != 1',
    'zip = north and south': 'value.zip == "north and south"',
    'unknown = 1 or other = 2': undefined,
    "key LIKE 'o-%'": 'key.startsWith("o-")',
    'key IS NULL': 'key == null',
    'value is null': 'value == null',
    'zip is not null': 'value.zip != null',
    'id IN (1, 2)': 'value.id in [1, 2]',
    'key is missing': undefined,
    'unknown is null': undefined,
    'unknown = 1': undefined,
    'zip ==': undefined,
    'c-42': undefined,
  })) {
    it(`suggests ${expected ?? 'nothing'} for ${text}`, () => {
      assert.equal(suggestExpression(text, [order]), expected);
    });
  }

  it('distinguishes a comparison from a search text', () => {
    const texts = [' zip = 123', ' zip is null', 'zip is missing', 'c-42'];
    assert.deepEqual(texts.map(isComparison), [true, true, false, false]);
  });

  it('replaces the suggestion when the text changes', () => {
    const filter = new ActiveFilter();
    const records = [order];
    for (const zip of ['4', '45']) {
      filter.change({ text: `zip = ${zip}`, mode: 'text', matchCase: false });
      assert.equal(filter.suggestExpression(records)?.expression, `value.zip == "${zip}"`);
    }
  });

  for (const [text, meanings] of Object.entries({
    'size = 42': ['value.size == 42', 'size == 42'],
    'offset = 1': ['value.offset == 1', 'offset == 1'],
    'size > 1 and partition = 0': ['value.size > 1 && partition == 0', 'size > 1 && partition == 0'],
    'timestamp <> 1': ['timestamp != 1', undefined],
  })) {
    it(`offers the meanings of ${text} that the loaded values allow, in both modes`, () => {
      const records = [record(1, { value: { size: 42, offset: 9 } })];
      const filter = new ActiveFilter();
      filter.change({ text, mode: 'expression', matchCase: false }, records);
      assert.deepEqual([filter.error?.suggestion, filter.error?.alternative], meanings);
      filter.change({ text, mode: 'text', matchCase: false });
      const suggestion = filter.suggestExpression(records);
      assert.deepEqual([suggestion?.expression, suggestion?.alternative], meanings);
    });
  }

  it('corrects a search in the whole value only if the values are plain text', () => {
    const suggestions = ['hello kim', { name: 'kim' }, { 이름: 'kim' }, { value: 'kim' }].map((value) =>
      suggestExpression("value like '%kim%'", [record(1, { value })]),
    );
    assert.deepEqual(suggestions, [
      'value.contains("kim")',
      undefined,
      undefined,
      'value.value.contains("kim")',
    ]);
  });

  it('prefers an existing field if a search text is also a valid expression', () => {
    assert.equal(suggestExpression('size > 5', [record(1, { value: { size: 7 } })]), 'value.size > 5');
    assert.equal(suggestExpression('size > 5', [order]), 'size > 5');
  });

  it('builds an expression with the type of each field', () => {
    assert.deepEqual(
      findFields(order, {}, null, 'filter').map((field) => createFieldExpression(order, field)),
      [
        'key == "order-1"',
        'headers["trace-id"] == "7"',
        'headers.type == "\\"a\\""',
        'value.id == 9007199254740993',
        'value.customer.id == "c-42"',
        'value.zip == "123"',
        'value.items[0].qty == 2',
        'value.gift == true',
      ],
    );
  });
});
