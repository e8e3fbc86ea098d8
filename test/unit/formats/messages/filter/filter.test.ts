import assert from 'node:assert/strict';
import { compileFilter } from '../../../../../src/formats/messages/filter/filter.ts';
import type { StoredRecord } from '../../../../../src/formats/messages/message.ts';
import type {
  FilterError,
  MessageFilter,
} from '../../../../../src/views/dashboard/messages/messagesProtocol.ts';
import { record } from '../../../views/dashboard/messages/recordFixtures.ts';

const order = record(20_149, {
  partition: 2,
  timestamp: Date.UTC(2026, 10, 22, 5, 7, 21),
  key: 'order-88330',
  value: {
    amount: 34_000,
    customer: { grade: 'GOLD' },
    items: [
      { sku: 'A', tags: ['x'] },
      { sku: 'B', tags: [] },
    ],
  },
  headers: { source: 'app', traceId: '4bf92f' },
});
const tombstone = record(1, { key: null, value: null });
const binary = record(2, { value: new Uint8Array([0, 1, 0xff]) });

function matches(
  message: StoredRecord,
  text: string,
  mode: MessageFilter['mode'] = 'text',
  matchCase = false,
): boolean {
  const compiled = compileFilter({ text, mode, matchCase });
  assert.ok('test' in compiled, JSON.stringify(compiled));
  return compiled.test === undefined || compiled.test(message) === true;
}

function compileError(text: string, mode: MessageFilter['mode']): FilterError {
  const compiled = compileFilter({ text, mode, matchCase: false });
  assert.ok('error' in compiled, `${text} compiles`);
  return compiled.error;
}

describe('compileFilter', () => {
  it('searches the key, the value and the headers, ignoring case by default', () => {
    for (const text of ['ORDER-88', '"gold"', 'TRACEID', '4BF9', ' ']) {
      assert.equal(matches(order, text), true, text);
    }
    assert.equal(matches(order, 'order', 'text', true), true);
    assert.equal(matches(order, 'ORDER', 'text', true), false);
    assert.equal(matches(order, 'silver'), false);
    assert.equal(matches(tombstone, 'order'), false);
    assert.equal(matches(binary, 'order-2'), true);
  });

  it('matches regular expressions without catastrophic backtracking', () => {
    assert.equal(matches(order, 'order-8+3', 'regex'), true);
    assert.equal(matches(order, '^GOLD$', 'regex'), false);
    assert.equal(matches(order, 'ORDER-\\d', 'regex', true), false);
    const long = record(3, { value: `${'a'.repeat(100_000)}!` });
    assert.equal(matches(long, '^(a+)+$', 'regex'), false);
    assert.deepEqual(compileError('(a', 'regex'), { kind: 'regex', detail: 'missing closing ): `(a`' });
  });

  for (const [expression, expected] of Object.entries({
    'headers.source != "batch" && offset >= 18000': true,
    'value.amount > 30000': true,
    'value.amount + 1 == 34001.0 && value.amount / 2 > 16999': true,
    'value.customer.grade == "GOLD"': true,
    'value.missing == 1': false,
    'has(value.missing)': false,
    'key.startsWith("order-") && partition == 2 && !tombstone': true,
    'key.matches("^order-\\\\d+$")': true,
    'value.items.exists(i, i.sku == "B")': true,
    'value.items.exists(i, i.tags.exists(t, t == "x"))': true,
    'timestamp > timestamp("2026-11-22T00:00:00Z")': true,
    'size > 100': true,
  })) {
    it(`evaluates ${expression}`, () => assert.equal(matches(order, expression, 'expression'), expected));
  }

  it('supports tombstones and treats a value that is not JSON as text', () => {
    assert.equal(matches(tombstone, 'tombstone && value == null && key == null', 'expression'), true);
    assert.equal(matches(record(4, { value: 'plain' }), 'value.contains("lai")', 'expression'), true);
  });

  it('reports errors in an expression', () => {
    assert.deepEqual(compileError('offset +', 'expression'), {
      kind: 'expression',
      detail: 'Unexpected token: EOF',
    });
    assert.deepEqual(compileError('amount > 1', 'expression'), {
      kind: 'expression',
      detail: 'Unknown variable: amount',
      suggestion: 'value.amount > 1',
    });
    assert.deepEqual(compileError('size', 'expression'), { kind: 'result', detail: 'int' });
    assert.equal(compileError('cel.bind(x, value, x == 1)', 'expression').kind, 'expression');
  });

  it('prevents access to the host and rejects quadratic nested loops', () => {
    for (const text of ['process.exit(1) == 1', 'value.constructor("return 1")() == 1']) {
      const compiled = compileFilter({ text, mode: 'expression', matchCase: false });
      assert.ok('error' in compiled || compiled.test?.(order) !== true, text);
    }
    for (const text of [
      'value.items.all(a, value.items.all(b, a == b))',
      'value.items.exists(a, a.tags.map(t, value).exists(b, b.all(c, true)))',
    ]) {
      assert.match(
        compileError(text, 'expression').detail,
        /\(\) inside another loop must use the variable of that loop/,
      );
    }
  });

  it('matches patterns in expressions in linear time', () => {
    const long = record(3, { key: `${'a'.repeat(50_000)}!` });
    assert.equal(matches(long, 'key.matches("^(a+)+$")', 'expression'), false);
  });
});
