import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../../src/base/localizer.ts';
import type { StoredRecord } from '../../../../../../src/formats/messages/message.ts';
import type { MessageDiff } from '../../../../../../src/views/dashboard/host/dashboardHost.ts';
import {
  diffMessages,
  type InspectedRecord,
} from '../../../../../../src/views/dashboard/messages/compare/diffMessages.ts';
import { record } from '../recordFixtures.ts';

function diff(left: StoredRecord, right: StoredRecord): MessageDiff {
  return diffMessages({ record: left, inspected: {} }, { record: right, inspected: {} }, englishLocalizer);
}

function diffValues(left: string | object | null, right: string | object | null): MessageDiff {
  return diff(record(0, { value: left }), record(0, { value: right }));
}

function rowsOf({ fields }: MessageDiff): readonly unknown[] {
  return fields.map(({ path, left, right }) => [path, left, right]);
}

function withHeaders(...pairs: readonly (readonly [string, string])[]): StoredRecord {
  return { ...record(0), headers: pairs.map(([key, text]) => ({ key, value: Buffer.from(text) })) };
}

describe('diffMessages', () => {
  it('lists the differing fields with exact numbers, and formats one field per line', () => {
    const result = diff(
      record(1, { headers: { try: '1' }, value: '{"id":9007199254740992,"sums":[1.10]}' }),
      record(2, { value: '{"id":9007199254740993,"sums":[1.10,null]}' }),
    );
    assert.deepEqual(rowsOf(result), [
      ['key', '"order-1"', '"order-2"'],
      ['headers.try', '"1"', null],
      ['value.id', '9007199254740992', '9007199254740993'],
      ['value.sums[1]', null, 'null'],
    ]);
    assert.equal(
      result.texts.left,
      'key: "order-1"\nheaders.try: "1"\nvalue: {\n  "id": 9007199254740992,\n  "sums": [\n    1.10\n  ]\n}\n',
    );
  });

  it('finds a difference exactly if the bytes differ', () => {
    const texts = [
      '',
      'null',
      '(tombstone)',
      'a',
      '"a"',
      'a\n',
      'a\r\n',
      '{}',
      '{ }',
      '[1]',
      '{"0":1}',
      '{"0": 1}',
      '{"0":2,"0":1}',
    ];
    const values = [null, ...texts, Buffer.of(0xff), Buffer.of(0xfe)];
    for (const left of values) {
      for (const right of values) {
        const result = diffValues(left, right);
        assert.equal(result.fields.length === 0, left === right, `${left} and ${right}`);
        assert.equal(result.texts.left === result.texts.right, left === right, `${left} and ${right}`);
      }
    }
  });

  it('labels tombstones and binary data', () => {
    assert.deepEqual(rowsOf(diffValues(null, Buffer.of(0, 255))), [
      ['value', '(tombstone)', '(binary)\n  00 ff'],
    ]);
  });

  it('compares decoded values, unless their bytes are equal', () => {
    const decode = (sum: number): InspectedRecord => ({
      record: record(0, { value: Buffer.of(0, sum) }),
      inspected: {
        value: { decoded: { json: `{"sum":${sum}}` }, unknownFields: 0, messages: [], origin: undefined },
      },
    });
    assert.deepEqual(rowsOf(diffMessages(decode(1), decode(2), englishLocalizer)), [['value.sum', '1', '2']]);
    const undecoded = { ...decode(1), inspected: {} };
    const sameBytes = diffMessages(decode(1), undecoded, englishLocalizer);
    assert.deepEqual([sameBytes.fields, sameBytes.texts.right], [[], sameBytes.texts.left]);
  });

  it('compares repeated headers, their order, and those beyond the limit', () => {
    const first = ['a', '1'] as const;
    const second = ['b', '2'] as const;
    assert.deepEqual(rowsOf(diff(withHeaders(first), withHeaders(first, first))), [
      ['headers.a (2)', null, '"1"'],
    ]);
    assert.equal(
      diff(withHeaders(first, second), withHeaders(second, first)).fields[0]?.path,
      'Header order',
    );
    const many = Array.from({ length: 500 }, () => first);
    assert.equal(diff(withHeaders(...many, first), withHeaders(...many, ['a', '2'])).fields.length, 1);
  });

  it('limits the output, and still finds a difference beyond the limits', () => {
    const long = 'x'.repeat(2_000_000);
    const large = diffValues(`${long}a`, `${long}b`);
    assert.deepEqual(rowsOf(large), [['value, bytes from position 2000000', '61', '62']]);
    assert.ok(large.texts.left.includes('Bytes not shown: 951425'));
    const wide = diffValues(Array(250).fill(1), Array(250).fill(2));
    assert.deepEqual([wide.fields.length, wide.omittedCount], [200, 50]);
    const nest = (item: number): string => `${'['.repeat(20_000)}${item}${']'.repeat(20_000)}`;
    assert.match(diffValues(nest(1), nest(2)).fields[0]?.right ?? '', /^…\[{40}2\]+…$/);
  });
});
