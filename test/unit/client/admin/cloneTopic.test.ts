/** Tests how the records of a cloned topic are split into produce requests. */
import assert from 'node:assert/strict';
import { splitIntoChunks } from '../../../../src/client/admin/cloneTopic.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';

function chunkSizes(records: readonly number[], limit: number): readonly (readonly number[])[] {
  const stored = records.map((size) => ({ size }) as StoredRecord);
  return [...splitIntoChunks(stored, limit)].map((chunk) => chunk.map(({ size }) => size));
}

describe('splitIntoChunks', () => {
  it('keeps the order and fills each chunk up to the limit, counting 70 bytes of overhead per record', () => {
    assert.deepEqual(chunkSizes([30, 30, 31, 10], 200), [
      [30, 30],
      [31, 10],
    ]);
  });

  it('puts a record that exceeds the limit in its own chunk', () => {
    assert.deepEqual(chunkSizes([10, 500, 10], 200), [[10], [500], [10]]);
  });

  it('returns no chunks for no records', () => {
    assert.deepEqual(chunkSizes([], 200), []);
  });
});
