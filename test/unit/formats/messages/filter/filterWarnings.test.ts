/** Tests the warnings about missing fields, types and binary data, and that correct filters get none. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { describeEvaluationFailure } from '../../../../../src/formats/messages/filter/describeFilterWarning.ts';
import { compileExpression } from '../../../../../src/formats/messages/filter/expression.ts';
import { FilterWarningCollector } from '../../../../../src/formats/messages/filter/filterWarnings.ts';
import type { StoredRecord } from '../../../../../src/formats/messages/message.ts';
import { useTimeZone } from '../../../base/time/useTimeZone.ts';
import { record } from '../../../views/dashboard/messages/recordFixtures.ts';

const order = record(0, {
  key: '{"region": "eu"}',
  value: {
    status: 'PAID',
    note: null,
    customer: { email: 'a@b' },
    items: [{ sku: 'A' }, { sku: 'B', quantity: 2 }],
    errors: [],
    prices: { eur: { amount: 1 } },
  },
  headers: { 'trace-id': '1' },
});

/** Returns each warning as its kind, its part, and its suggestion or format. */
function warn(expression: string, ...records: readonly StoredRecord[]): readonly string[] {
  const collector = new FilterWarningCollector([expression]);
  for (const item of records) collector.add(item);
  return collector.warnings.map((warning) => {
    const detail = warning.kind === 'binary' ? warning.format : warning.suggestion;
    return [warning.kind, warning.part, detail].join(' ').trim();
  });
}

describe('warnings about times', () => {
  it('gives one reason for all numbers that are not times', () => {
    const compiled = compileExpression('timestamp(value.sent) < timestamp');
    assert.ok('test' in compiled);
    const [first, second] = ['260304100000', '260304110000'].map((sent) =>
      compiled.test(record(0, { value: { sent } })),
    );
    assert.equal(typeof first, 'object');
    assert.deepEqual(first, second);
  });

  it('rejects a constant that is no clear time, before any message is read', () => {
    for (const [text, reason] of [
      ['Wed Mar 04 14:05:00 CST 2026', /CST is ambiguous/],
      ['10m', /requires a date/],
    ] as const) {
      const compiled = compileExpression(`timestamp > timestamp("${text}")`);
      assert.match(JSON.stringify(compiled), reason);
    }
  });

  it('accepts a clear zone, and any text that is not converted', () => {
    assert.deepEqual(warn('timestamp > timestamp("2026-03-04 14:05 +0800 CST")', order), []);
    assert.deepEqual(warn('value.status == string("2026-03-04 14:05 CST")', order), []);
  });
});

describe('warnings about times that are ordered as text', () => {
  useTimeZone('Asia/Seoul');
  const sentAt = (sent: string): StoredRecord => record(0, { value: { sent, due: '2026/03/04 10:00' } });

  for (const [sent, limit] of [
    ['2026-03-04 18:00:00', '2026-03-04T10:00'],
    ['2026-03-04T02:00:00Z', '2026-03-04T10:00:00+09:00'],
    ['2026-03-09T02:00:00Z', '2026-03-04T10:00'],
    ['2026-03-04T10:00:00.500Z', '2026-03-04T10:00:00Z'],
    ['2026-10-04', '2026-3-4'],
    ['01 Apr 2026', '04 Mar 2026'],
    ['1795356300000', '2026-03-04'],
  ] as const) {
    it(`corrects ${sent} > ${limit}`, () => {
      const expected = `timestamp(value.sent) > timestamp("${limit}")`;
      assert.deepEqual(warn(`value.sent > "${limit}"`, sentAt(sent)), [`timeAsText value.sent ${expected}`]);
      const compiled = compileExpression(expected);
      assert.equal('test' in compiled && compiled.test(sentAt(sent)), true);
      assert.deepEqual(warn(expected, sentAt(sent)), []);
    });
  }

  for (const [sent, limit] of [
    ['2026-03-04T18:00:00Z', '2026-03-05'],
    ['2026-03-04T18:00:00+09:00', '2026-03-04T10:00'],
    ['2026-03-04T18:00:00.123Z', '2026-03-04T10:00:00Z'],
    ['20260304180000', '20260304'],
    ['soon', '2026-03-04'],
  ] as const) {
    it(`accepts ${sent} > ${limit}`, () =>
      assert.deepEqual(warn(`value.sent > "${limit}"`, sentAt(sent)), []));
  }

  it('corrects both ends of a range, also if only a later message has another notation', () => {
    const records = ['', '2026/03/04 09:00', '2026-03-04T09:00'].map(sentAt);
    assert.deepEqual(warn('"2026/03/01" <= value.sent && value.sent < value.due', ...records), [
      'timeAsText value.sent timestamp("2026/03/01") <= timestamp(value.sent) && timestamp(value.sent) < timestamp(value.due)',
    ]);
  });

  it('suggests no conversion that would fail', () => {
    assert.deepEqual(warn('value.sent > "2026-03-05"', sentAt('20260304')), ['timeAsText value.sent']);
  });
});

describe('warnings about missing fields', () => {
  for (const [expression, expected] of Object.entries({
    'value.staus != "PAID"': 'value.staus value.status',
    'headers.trace-key == "1"': 'headers.trace headers["trace-id"]',
    'has(value.Status)': 'value.Status value.status',
    'value.?staus.orValue("") == ""': 'value.staus value.status',
    'value["staus"] == 1 || value[?"staus"].hasValue()': 'value.staus value.status',
    'value.customer.emial == "x"': 'value.customer.emial value.customer.email',
    'value.custmer.email == "x" && has(value.custmer.name)': 'value.custmer value.customer',
    'value.email == "x"': 'value.email value.customer.email',
    'value.items.exists(i, i.quantty > 1)': 'value.items[*].quantty value.items[*].quantity',
    'value.items.sku == "A"': 'value.items.sku value.items[0].sku',
    'value.prices[key.region].amont > 0': 'value.prices[*].amont value.prices[*].amount',
    'key.regoin == "eu"': 'key.regoin key.region',
    'headers["traceId"] == "1"': 'headers.traceId headers["trace-id"]',
    '"source" in headers': 'headers.source',
    'size(headers.all("source")) > 0': 'headers.source',
    'offset > 5 && value.unrelated == 1': 'value.unrelated',
  })) {
    it(`reports ${expression}`, () =>
      assert.deepEqual(warn(expression, order), [`missingField ${expected}`]));
  }

  for (const expression of [
    'value.status == "NEW" && has(value.customer.email) && headers["trace-id"] == "2" && key.region == "us"',
    'value.note == "x"',
    'value.items[5].quantity > 1',
    'value.errors.exists(e, e.code == 1)',
    'value.items.exists(value, value.sku == "A")',
    'value.items.map(i, {"n": i.sku}).exists(key, key.n == "A")',
    '"gift" in value.prices && value.status.startsWith("P") && {"a": 1}.a == 1',
  ]) {
    it(`accepts ${expression}`, () => assert.deepEqual(warn(expression, order), []));
  }

  it('does not warn before a message was read', () => assert.deepEqual(warn('value.a == 1 && key == 3'), []));

  it('does not warn if a single late message has the field, however its name is written', () => {
    const others = Array.from({ length: 1500 }, () => order);
    for (const [expression, last] of [
      ['has(value.customer.vip)', record(1, { value: { customer: { vip: true } } })],
      ['has(value.vip)', record(1, { value: '{"\\u0076ip": 1}' })],
      ['value["이름"] == 1', record(1, { value: '{"\\uc774\\ub984": 1}' })],
      ['value["a/b"] == 1', record(1, { value: '{"a\\/b": 1}' })],
      ['has(headers.vip)', record(1, { headers: { vip: '' } })],
      ['has(value.vip)', { ...record(1), decoded: { value: { json: '{"vip":1}', format: 'msgpack' } } }],
    ] as const) {
      assert.equal(warn(expression, ...others).length, 1, expression);
      assert.deepEqual(warn(expression, ...others, last), [], expression);
    }
  });

  it('does not warn about messages whose fields are unknown', () => {
    const large = record(1, { value: { vip: true, padding: 'x'.repeat(17_000_000) } });
    assert.deepEqual(warn('has(value.vip)', order, large), []);
    assert.deepEqual(warn('has(value.vip)', { ...order, decoded: { value: { reason: 'No schema' } } }), []);
  });
});

describe('warnings about types', () => {
  const typed = record(0, {
    key: '7',
    value:
      '{"id":1001,"ref":"1001","price":"12.50","paid":true,"ids":[-1],"big":9007199254740993,"note":null}',
    headers: { retries: '3', code: '007' },
  });

  for (const [expression, part, corrected] of [
    ['value.id == "1001"', 'value.id', 'value.id == 1001'],
    ['!("1001" != (value.id))', 'value.id', '!(1001 != (value.id))'],
    ['headers.retries == 3', 'headers.retries', 'headers.retries == "3"'],
    ['headers.retries > 2', 'headers.retries', 'double(headers.retries) > 2'],
    ['headers.retries == 3.0', 'headers.retries', 'double(headers.retries) == 3.0'],
    ['headers.retries == 0x3', 'headers.retries', 'headers.retries == "3"'],
    ['headers.code == 7', 'headers.code', 'int(headers.code) == 7'],
    ['value.ref < 9007199254740993', 'value.ref', 'int(value.ref) < 9007199254740993'],
    ['value.id > 0 && value.id != "7"', 'value.id', 'value.id > 0 && value.id != 7'],
    ['value.paid == "true"', 'value.paid', 'value.paid == true'],
    ['value.price == 12.5', 'value.price', 'double(value.price) == 12.5'],
    ['value.ref in [-1, 1001]', 'value.ref', 'value.ref in ["-1", "1001"]'],
    ['"-1" in value.ids', 'value.ids[*]', '-1 in value.ids'],
    ['value.ids.exists(i, i == "-1")', 'i', 'value.ids.exists(i, i == -1)'],
    ['value.id == value.ref', 'value.id', 'value.id == int(value.ref)'],
    ['value.paid || value.id == "1"', 'value.id', 'value.paid || value.id == 1'],
    ['value.big == "9007199254740993"', 'value.big', 'value.big == 9007199254740993'],
  ] as const) {
    it(`corrects ${expression}`, () => {
      assert.deepEqual(warn(expression, typed), [`typeMismatch ${part} ${corrected}`]);
      const compiled = compileExpression(corrected);
      assert.equal('test' in compiled && compiled.test(typed), true);
      assert.deepEqual(warn(corrected, typed), []);
    });
  }

  it('suggests a conversion that also accepts the decimals of later messages', () => {
    const prices = ['10', '12.50'].map((price) => record(0, { value: { price } }));
    for (const test of ['> 5', '== 12.5', 'in [10, 12.5]']) {
      const expected = `typeMismatch value.price double(value.price) ${test}`;
      assert.deepEqual(warn(`value.price ${test}`, ...prices), [expected]);
    }
  });

  it('suggests nothing if no conversion helps', () =>
    assert.deepEqual(warn('value.id == "abc"', typed), ['typeMismatch value.id']));

  it('accepts null, both types together, and the conversions of keys and decoded data', () => {
    for (const expression of [
      'value.note == 1 && value.id != null',
      'value.id == "1" || value.id == 1',
      'value.id in ["1", 1]',
      'key == 7',
      'key == "7"',
      'type(value.id) == string && value.id == "1"',
      'value.id == 1001u',
      '1 in value',
    ])
      assert.deepEqual(warn(expression, typed), [], expression);
    const decoded = { value: { json: '{"id":"7"}', format: 'msgpack' } } as const;
    assert.deepEqual(warn('value.id == 7', { ...typed, decoded }), []);
  });

  it('considers a single late message', () => {
    const others = Array.from({ length: 1500 }, () => typed);
    const last = record(1, { value: '{"id" : "x", "note": 1}' });
    assert.deepEqual(warn('value.id == "1"', ...others, last), []);
    assert.equal(warn('value.note == "1"', ...others, last).length, 1);
  });
});

describe('warnings about binary data', () => {
  const withKey = (key: string | Buffer | null) => record(0, { key });
  const long = withKey(Buffer.alloc(8));

  it('suggests the number format that has the size of the data', () => {
    for (const expression of ['key == 3', '3 < key', 'key in [1, 2]', 'key % 2 == 0', 'key == -1']) {
      assert.deepEqual(warn(expression, long, withKey(null)), ['binary key long'], expression);
    }
    const integer = withKey(Buffer.alloc(4));
    assert.deepEqual(warn('key == 3', integer, integer, withKey('text')), ['binary key integer']);
    assert.deepEqual(warn('key == 3', long, integer), ['binary key']);
    assert.deepEqual(warn('value > 1', record(0, { value: Buffer.alloc(2) })), ['binary value short']);
    assert.deepEqual(warn('headers.n == 1', record(0, { headers: { n: '\0' } })), ['binary headers.n']);
  });

  it('reports binary data instead of its missing fields', () => {
    const packed = record(0, { value: Buffer.from('81a16e07', 'hex') });
    assert.deepEqual(warn('value.n == 7 && value.a.b == 1', packed), ['binary value']);
  });

  it('does not report binary data for text, decoded data, a comparison with null, or if one key is a number', () => {
    assert.deepEqual(warn('key == 3', withKey('order-1')), ['typeMismatch key key == "3"']);
    assert.deepEqual(warn('key == 3', { ...long, decoded: { key: { json: '0', format: 'long' } } }), []);
    assert.deepEqual(warn('key != null && size > 3', long), []);
    assert.deepEqual(warn('key == 3', ...Array.from({ length: 1500 }, () => long), withKey('4')), []);
  });
});

describe('suggestions for times', () => {
  const value = { ms: 1_790_000_000_123, seconds: 1_790_000_000, day: '2026-02-01' };
  const message = record(0, { timestamp: value.ms, value });

  function suggest(expression: string): string | undefined {
    const compiled = compileExpression(expression);
    if ('error' in compiled) return compiled.error.suggestion;
    const result = compiled.test(message);
    if (typeof result === 'object' && result.suggestion)
      return /Did you mean (.*)\?/.exec(describeEvaluationFailure(result, englishLocalizer))?.[1];
    return warn(expression, message)[0]?.replace(/^typeMismatch \S+ /, '');
  }

  for (const [expression, corrected] of Object.entries({
    'timestamp > "2026-01-01"': 'timestamp > timestamp("2026-01-01")',
    '1790000000000 < timestamp': 'timestamp("1790000000000") < timestamp',
    'timestamp > 20260101 && timestamp < 1800000000':
      'timestamp > timestamp("2026-01-01") && timestamp < timestamp(1800000000)',
    'timestamp == value.ms': 'timestamp == timestamp(string(int(value.ms)))',
    'value.day < timestamp': 'timestamp(value.day) < timestamp',
    'value.ms > "2026-01-01"': 'timestamp(string(int(value.ms))) > timestamp("2026-01-01")',
    'timestamp(value.ms) == timestamp': 'timestamp(string(int(value.ms))) == timestamp',
    'timestamp(value.seconds) < timestamp': 'timestamp(int(value.seconds)) < timestamp',
    'timestamp > timestamp(1790000000000)': 'timestamp > timestamp("1790000000000")',
    'timestamp(value.day) > "2026-01-01"': 'timestamp(value.day) > timestamp("2026-01-01")',
  })) {
    it(`corrects ${expression}`, () => {
      assert.equal(suggest(expression), corrected);
      const compiled = compileExpression(corrected);
      assert.equal('test' in compiled && compiled.test(message), true);
    });
  }

  it('suggests nothing for a text that is not a time, or if another condition matches', () => {
    assert.equal(suggest('timestamp > "soon"'), undefined);
    assert.equal(suggest('timestamp(value.ms) > timestamp || offset == 0'), undefined);
  });
});
