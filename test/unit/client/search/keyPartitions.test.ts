import assert from 'node:assert/strict';
import { crc32 } from 'node:zlib';
import { partitionForKey } from '../../../../src/client/produce/send/partitioner.ts';
import { findKeyPartitions, listKeyEncodings } from '../../../../src/client/search/keyPartitions.ts';

describe('the likely partitions of a key', () => {
  it("are Java's choice, and then those of the other clients", () => {
    const key = Buffer.from('order-7');
    const [java, others = []] = findKeyPartitions(
      new Map([
        ['large', 1_000],
        ['small', 1],
      ]),
      [key],
    ).map((group) => group.map(({ topic, partition }) => `${topic} ${partition}`));
    assert.deepEqual(java, [`large ${partitionForKey(key, 1_000)}`, 'small 0']);
    assert.ok(others.includes(`large ${crc32(key) % 1_000}`));
    assert.deepEqual(
      others.filter((name) => name.startsWith('small')),
      ['small 0'],
    );
  });

  it('include those of a long and an integer, if the key fits', () => {
    const listHex = (key: string): readonly string[] =>
      listKeyEncodings(key).map((bytes) => Buffer.from(bytes).toString('hex'));
    assert.deepEqual(listHex('1.5'), ['312e35']);
    assert.deepEqual(listHex('-2'), ['2d32', 'fffffffffffffffe', 'fffffffe']);
    assert.deepEqual(listHex('2147483648').slice(1), ['0000000080000000']);
  });
});
