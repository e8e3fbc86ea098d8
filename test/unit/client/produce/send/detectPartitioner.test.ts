import assert from 'node:assert/strict';
import {
  detectPartitioner,
  inferPartitioner,
} from '../../../../../src/client/produce/send/detectPartitioner.ts';
import {
  type PartitionerName,
  partitionerNames,
  partitionForKey,
} from '../../../../../src/client/produce/send/partitioner.ts';
import { createSendSettings } from '../../../../../src/client/produce/send/sendSettings.ts';
import { useFakeClock } from '../../../fakeClock.ts';

function place(name: PartitionerName, keyCount: number, partitionCount = 6) {
  return Array.from({ length: keyCount }, (_, index) => {
    const key = Buffer.from(`user-${index}`);
    return { key, value: key, partition: partitionForKey(key, partitionCount, name) };
  });
}

/** Returns a service that delivers crc32 keys, and finishes the read when `done` resolves. */
function createService(done: Promise<void>) {
  return {
    offsets: async () => [{ partition: 0, low: 0, high: 30 }],
    metadata: async () => ({ topics: [] }),
    listOwnRanges: async () => [],
    async read(_request: unknown, { onRecords }: { onRecords(records: readonly object[]): void }) {
      onRecords(place('crc32', 30));
      return { done, close: async () => {} };
    },
  };
}

describe("the detection of a topic's partitioner", () => {
  const clock = useFakeClock();

  it('finds each hash, also among a few keys of another producer', () => {
    for (const name of partitionerNames)
      assert.equal(inferPartitioner([...place(name, 30), ...place('murmur2', 5)], 6), name);
  });

  it('ignores tombstones that missed their keys', () => {
    const tombstones = place('murmur2', 40).map((record) => ({ ...record, value: null }));
    assert.equal(inferPartitioner([...tombstones, ...place('crc32', 3)], 6), 'crc32');
  });

  it('prefers murmur2 to a hash with the same partitions', () => {
    assert.equal(inferPartitioner(place('murmur2-unsigned', 30, 4), 4), 'murmur2');
  });

  it('draws no conclusion from one repeated key, fixed partitions or an earlier partition count', () => {
    const repeated = new Array(50).fill(place('crc32', 1)[0]);
    const fixed = place('crc32', 50).map((record) => ({ ...record, partition: 0 }));
    for (const sample of [[], repeated, fixed, place('murmur2', 50, 5)])
      assert.equal(inferPartitioner(sample, 6), undefined);
  });

  it('never finds another hash in a few murmur2 keys from before partitions were added', () => {
    for (const earlierCount of [1, 2, 4, 5]) {
      const records = place('murmur2', 300, earlierCount);
      const wrong = records
        .map((_, start) => inferPartitioner(records.slice(start, start + 5), 6) ?? 'murmur2')
        .filter((name) => name !== 'murmur2');
      assert.deepEqual(wrong, []);
    }
  });

  it('follows the detected hash, unless an option names one', async () => {
    const service = createService(Promise.resolve());
    const events: unknown[] = [];
    for (const partitioner of ['auto', undefined, 'murmur2'] as const) {
      const settings = createSendSettings(service as never, { partitioner }, () => events.push('warning'));
      events.push((await settings.choosePartitioner?.('users', 6))?.partitioner);
    }
    assert.deepEqual(events, ['crc32', 'crc32', 'murmur2']);
  });

  it('uses the keys that have arrived if the read does not finish', async () => {
    const detection = detectPartitioner(createService(new Promise(() => {})) as never, 'users', 6);
    await clock.advance(3_000);
    assert.equal((await detection).partitioner, 'crc32');
  });

  it('uses murmur2 for an unreadable topic, and reports that once', async () => {
    const deny = () => Promise.reject(new Error('No permission.'));
    const service = { offsets: deny, read: deny, listOwnRanges: deny, metadata: deny };
    const warned: unknown[] = [];
    for (const partitioner of [undefined, 'murmur2'] as const) {
      const settings = createSendSettings(service as never, { partitioner }, () => warned.push(partitioner));
      await settings.choosePartitioner?.('users', 6);
      assert.equal((await settings.choosePartitioner?.('users', 6))?.partitioner, 'murmur2');
    }
    assert.deepEqual(warned, [undefined]);
  });

  it('uses murmur2 for an empty topic without a warning', async () => {
    const service = { ...createService(Promise.resolve()), offsets: async () => [] };
    const settings = createSendSettings(service as never, {}, assert.fail);
    assert.equal((await settings.choosePartitioner?.('users', 6))?.partitioner, 'murmur2');
  });
});
