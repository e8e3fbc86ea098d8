import assert from 'node:assert/strict';
import { OffsetMap } from '../../../../../src/cluster/broker/log/offsetMap.ts';

describe('OffsetMap', () => {
  it('returns the last offset of each key after it has grown', () => {
    const keys = [Buffer.alloc(0), ...Array.from({ length: 2_000 }, (_, index) => Buffer.from(`${index}`))];
    const map = new OffsetMap(keys.length);
    for (const base of [0, 2 ** 40]) {
      for (const [index, key] of keys.entries()) assert.ok(map.put(key, base + index));
      for (const [index, key] of keys.entries()) assert.equal(map.get(key), base + index);
    }
    assert.equal(map.put(Buffer.from('other'), 1), false);
    assert.equal(map.get(Buffer.from('other')), -1);
  });

  it('accepts only the first key beyond its size limit', () => {
    const map = new OffsetMap(10, 50);
    assert.ok(map.put(Buffer.alloc(100), 1));
    assert.equal(map.put(Buffer.alloc(1), 2), false);
    assert.equal(map.get(Buffer.alloc(100)), 1);
  });
});
