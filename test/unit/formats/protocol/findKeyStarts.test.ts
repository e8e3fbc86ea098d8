import assert from 'node:assert/strict';
import { findKeyStarts } from '../../../../src/formats/protocol/findKeyStarts.ts';
import { batchHeaderSize } from '../../../../src/formats/protocol/recordBatch.ts';
import { encodeBatch, type NewRecord } from '../../../../src/formats/protocol/records.ts';

describe('findKeyStarts', () => {
  it('locates keys and values whose lengths take one to four bytes', () => {
    const fields = [null, ...[0, 63, 64, 8_191, 8_192, 2 ** 20].map((size) => Buffer.alloc(size, 0xff))];
    const records = fields.map((key, index) => ({
      key,
      value: fields.at(-index) ?? null,
      timestamp: 100 ** index,
    }));
    const bytes = encodeRecords(records);
    const found: Buffer[] = [];
    const keyStarts = findKeyStarts(bytes, (keyStart, keyLength, valueStart, valueLength) => {
      found.push(bytes.subarray(keyStart, keyStart + keyLength));
      found.push(bytes.subarray(valueStart, valueStart + valueLength));
      return keyLength === 63;
    });
    const expected = records
      .flatMap(({ key, value }) => [key, value])
      .map((field) => field ?? Buffer.alloc(0));
    assert.deepEqual(found, expected);
    assert.deepEqual(keyStarts, new Set([bytes.indexOf(Buffer.from([2 * 63, 0xff])) + 1]));
  });

  it('returns undefined for a truncated record', () => {
    const bytes = encodeRecords([{ key: Buffer.alloc(70), value: Buffer.alloc(70) }]);
    for (let size = 1; size < bytes.length; size++) assertMalformed(bytes.subarray(0, size));
  });

  it('returns undefined for a negative record length', () => {
    assertMalformed(Buffer.from([13, 0, 0, 0, 1, 1, 0]));
  });

  it('returns undefined for a key length beyond 32 bits', () => {
    assertMalformed(Buffer.from([20, 0, 0, 0, 0x80, 0x80, 0x80, 0x80, 0x10, 1, 0]));
  });
});

function encodeRecords(records: readonly NewRecord[]): Buffer {
  return encodeBatch({ records }).subarray(batchHeaderSize);
}

function assertMalformed(bytes: Buffer): void {
  const keyStarts = findKeyStarts(bytes, () => false);
  assert.equal(keyStarts, undefined);
}
