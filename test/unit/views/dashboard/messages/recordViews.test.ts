import assert from 'node:assert/strict';
import {
  formatHex,
  isReadableText,
  trimPartialCharacter,
} from '../../../../../src/formats/messages/bytes.ts';
import {
  previewBytes,
  toRecordDetail,
  toRecordRow,
} from '../../../../../src/views/dashboard/messages/recordViews.ts';
import { record } from './recordFixtures.ts';

describe('record rows and details', () => {
  it('shortens a value to one line', () => {
    const row = toRecordRow(
      record(7, { value: `{\n  "a": "${'x'.repeat(5_000)}"`, headers: { a: '1', b: '2' } }),
    );
    assert.equal(row.value.startsWith('{ "a": "xxx'), true);
    assert.equal(row.value.length <= 320, true);
    assert.deepEqual([row.key, row.kind, row.headers, row.offset], ['order-7', 'text', 2, 7]);
  });

  it('shortens UUIDs before it cuts a row, and not in the details', () => {
    const id = '0193a5c2-7b10-7e44-9c01-5d2f8e6a41D7';
    const stored = record(1, { key: id, value: `${`${id} `.repeat(20)}${id}0` });
    const { key, value } = toRecordRow(stored);
    assert.deepEqual([key, value], ['0193…41D7', `${'0193…41D7 '.repeat(20)}${id}0`]);
    assert.equal(Buffer.from(toRecordDetail(stored, false).key?.bytes ?? []).toString(), id);
  });

  it('has a reason only for a failed message', () => {
    const topic = 'orders-dlt';
    const reasons = [
      { topic, headers: { error: 'shop.ReservationException: no stock' } },
      { topic, headers: { error: "KeyError: 'id'" } },
      { topic, value: { error: 'too late', originalMessage: 'a' } },
      { topic },
      { headers: { reason: 'gift' } },
      { headers: { error: 'sent back', 'kafka_dlt-original-topic': 'orders' } },
    ].map((options: object) => toRecordRow(record(1, options)).failureReason);
    assert.deepEqual(reasons, ['no stock', "KeyError: 'id'", 'too late', undefined, undefined, undefined]);
  });

  it('distinguishes tombstones, empty values and binary values', () => {
    assert.equal(toRecordRow(record(1, { value: null })).kind, 'tombstone');
    assert.equal(toRecordRow(record(1, { value: '' })).kind, 'empty');
    const row = toRecordRow(record(1, { key: new Uint8Array([1, 2]), value: new Uint8Array(40) }));
    assert.deepEqual([row.kind, row.binaryKey, row.key], ['binary', true, '01 02']);
    assert.equal(row.value, `${Array(24).fill('00').join(' ')} …`);
    assert.equal(toRecordRow(record(1, { key: null })).key, null);
  });

  it('detects text even if the value is cut inside a character', () => {
    assert.equal(isReadableText(Buffer.from('김민준\n\ttext')), true);
    assert.equal(isReadableText(Buffer.from([0xc3])), true, 'a truncated character at the end');
    assert.equal(isReadableText(Buffer.from([0xc3, 0x28])), false);
    assert.equal(isReadableText(Buffer.from('a\0b')), false);
    const korean = Buffer.from('김'.repeat(30_000));
    assert.equal(isReadableText(korean), true);
    for (const cut of [1, 2, 3, 4, 5, 6]) {
      assert.doesNotThrow(() =>
        new TextDecoder('utf-8', { fatal: true }).decode(trimPartialCharacter(korean.subarray(0, cut))),
      );
    }
    assert.equal(formatHex(Buffer.from([0, 255]), 9), '00 ff');
  });

  it('sends the first 256 KB of a large value, and all of it on request', () => {
    const huge = record(1, { value: '김'.repeat(200_000) });
    const first = toRecordDetail(huge, false).value;
    assert.ok(first !== null && first.bytes.length <= previewBytes && first.bytes.length > previewBytes - 4);
    assert.deepEqual([first.size, first.text], [600_000, true]);
    assert.equal(toRecordDetail(huge, true).value?.bytes.length, 600_000);
    assert.notEqual(first.bytes.buffer, huge.value?.buffer);
  });

  it('includes the batch metadata', () => {
    const detail = toRecordDetail(record(1, { value: null, headers: { a: 'b' } }), false);
    assert.deepEqual(
      [detail.timestampType, detail.batchRecords, detail.codec, detail.leaderEpoch, detail.value],
      ['CreateTime', 1, 'none', 3, null],
    );
    assert.deepEqual(detail.headers, [{ key: 'a', value: 'b' }]);
  });
});
