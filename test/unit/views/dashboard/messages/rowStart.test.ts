/** Tests the field at which a row starts if its value does not fit. */
import assert from 'node:assert/strict';
import type { StoredRecord } from '../../../../../src/formats/messages/message.ts';
import { ActiveFilter } from '../../../../../src/views/dashboard/messages/activeFilter.ts';
import { record } from './recordFixtures.ts';

const id = '11112222-3333-4444-5555-666677778888';

function readStart(stored: StoredRecord, text: string): string | undefined {
  const filter = new ActiveFilter();
  assert.ok(filter.change({ text, mode: text.includes('value.') ? 'expression' : 'text', matchCase: false }));
  const excerpt = filter.excerpts.list([stored])[0]?.value;
  return excerpt && `${excerpt.fieldStart}${excerpt.match}${excerpt.after}`;
}

describe('the start of a row', () => {
  const change = { before: { a: 1, n: 1 }, after: { a: 1, n: 2 }, source: {}, op: 'u' };
  const cases: readonly (readonly [title: string, value: object | string, filter: string, start?: string])[] =
    [
      ['follows UUIDs and the key', { id, order: 'order-0', n: 1 }, '', '"n":1}'],
      ['follows nested IDs', { meta: { id }, data: { order: 'order-0', n: 1 } }, '', '"n":1}}'],
      ['keeps the name of an object', { id, data: { n: 1 } }, '', '"data":{"n":1}}'],
      ['keeps a list', { id, items: [id, 1] }, '', '"items":["1111…8888",1]}'],
      ['is found in formatted JSON', ` {\n "id" : "${id}" ,\n "n": 1\n}`, '', '"n": 1 }'],
      ['is unchanged if there are only IDs', { id, order: 'order-0' }, ''],
      ['is unchanged without leading IDs', { n: 1, id, m: 2 }, ''],
      ['is unchanged for invalid JSON', `{"id":"${id}","n":1`, ''],
      ['is unchanged for very deep JSON', `${'{"a":'.repeat(20_000)}1${'}'.repeat(20_000)}`, ''],
      ['follows the IDs if only the key matches', { id, n: 1 }, 'order', '"n":1}'],
      [
        'is the field of a match',
        { city: '서울', items: [{ a: 1, s: 'UNPAID' }] },
        'paid',
        '"s":"UNPAID"}]}',
      ],
      ['is the list of a matching item', { a: 1, tags: ['x', 'y'] }, 'y', '"tags":["x","y"]}'],
      ['decodes letters', `{"id":"${id}","\\ubc30":1}`, '', '"배":1}'],
      ['decodes letters around a match', '{"\\ubc30":"\\uc1a1\\ubc30"}', '송', '"배":"송배"}'],
      [
        'is the field of a match after many escapes',
        `{"a":1,"note":"${'\\ubc30'.repeat(20)}\\uc1a1"}`,
        '송',
        `"note":"${'배'.repeat(20)}송"}`,
      ],
      ['is a matching name', { a: 1, status: 2 }, 'tus', '"status":2}'],
      ['is the field of an expression', { n: 1, data: { a: 1, n: 2 } }, 'value.data.n == 2', '"n":2}}'],
      ['is the list of a loop', { a: 1, l: [{ n: 2 }] }, 'value.l.exists(i, i.n == 2)', '"l":[{"n":2}]}'],
      ['is the first field that exists', { a: 1, n: 2 }, 'has(value.x) || value.n == 2', '"n":2}'],
      ['is inside a change event', { schema: null, payload: change }, 'value.payload.after.n == 2', '"n":2}'],
      ['is inside a deleted row', { ...change, after: null, op: 'd' }, 'value.before.n == 1', '"n":1}'],
      ['is not another field with the searched name', change, 'value.before.n == 1'],
    ];
  for (const [title, value, filter, start] of cases)
    it(title, () => assert.equal(readStart(record(0, { value }), filter), start));

  it('retains the IDs of rows that would look the same, also after scrolling', () => {
    const { excerpts } = new ActiveFilter();
    const records = ['a', 'a', 'b'].map((key, index) =>
      record(index, { key, value: { id: index + id.slice(1), n: 1 } }),
    );
    assert.deepEqual(
      excerpts.list(records).map((row) => row?.value?.after),
      [undefined, undefined, 'n":1}'],
    );
    assert.equal(excerpts.list(records.slice(1))[0]?.value, undefined);
  });

  it('follows a numeric key and a JSON key', () => {
    for (const key of ['7', '{"id":7}'])
      assert.equal(readStart(record(0, { key, value: { id: 7, n: 1 } }), ''), '"n":1}');
  });

  it('is found at the end of a long decoded value', () => {
    const json = JSON.stringify({ note: 'x'.repeat(9_000), n: 1 });
    assert.equal(readStart({ ...record(0), decoded: { value: { json } } }, 'value.n == 1'), '"n":1}');
  });
});
