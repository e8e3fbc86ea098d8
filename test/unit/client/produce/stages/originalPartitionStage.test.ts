import assert from 'node:assert/strict';
import { brokerError } from '../../../../../src/client/errors.ts';
import { partitionForKey } from '../../../../../src/client/produce/send/partitioner.ts';
import { createOriginalPartitionStage } from '../../../../../src/client/produce/stages/originalPartitionStage.ts';
import type { LineError } from '../../../../../src/formats/messages/lineError.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';

const count = 5_000;
const toKey = (offset: number): Buffer => Buffer.from(`key-${offset}`);
const toExport = (offset: number, key = toKey(offset)) => ({
  line: offset + 1,
  partition: 0,
  offset,
  key,
  value: null,
});

/** The topic had one partition when its keys were written, and now has four. */
function setup(failure?: 'denied' | 'leaderless') {
  const seen = { readCount: 0 };
  const service = {
    offsets: async () => (failure === 'leaderless' ? [] : [{ partition: 0, low: 0, high: count }]),
    async read(
      { ranges }: { ranges: { offset: number; until: number }[] },
      handlers: { onRecords(records: object[]): void; onError(error: Error): void },
    ) {
      const [{ offset, until } = { offset: 0, until: 0 }] = ranges;
      const records = Array.from({ length: until - offset }, (_, index) => toExport(offset + index));
      seen.readCount += records.length;
      const done = new Promise((resolve) => setImmediate(resolve)).then(() =>
        failure
          ? handlers.onError(brokerError(errorCodes.TOPIC_AUTHORIZATION_FAILED))
          : handlers.onRecords(records),
      );
      return { done, close: async () => {} };
    },
  };
  const loadLimits = async () => ({ requiresKey: true, partitionCount: 4 });
  const context = { service, topic: 'users', loadLimits, produceOptions: {} };
  return { seen, stage: createOriginalPartitionStage(context as never) };
}

describe('an export of a compacted topic', () => {
  it('returns to its partitions, and reads each stored message once in any order', async () => {
    const { seen, stage } = setup();
    for (let first = 0; first < 10; first++) {
      const batch = Array.from({ length: count / 10 }, (_, index) => toExport(index * 10 + first));
      for (const { key = toKey(0), isPinned = false } of await stage(batch))
        assert.equal(isPinned, partitionForKey(key, 4) !== 0);
    }
    assert.equal(seen.readCount, count);
  });

  it('follows the hash if its position holds another key, or no message', async () => {
    const { stage } = setup();
    const batch = [1, 2, 3, 4, count + 1].map((offset) => toExport(offset, toKey(offset + 10)));
    assert.deepEqual(await stage(batch), batch);
  });

  for (const failure of ['denied', 'leaderless'] as const)
    it(`stops if the partition is ${failure}, and names the remedy`, async () => {
      const batch = [0, 1, 2, 3].map((offset) => toExport(offset));
      await assert.rejects(
        setup(failure).stage(batch),
        ({ code, remedies }: LineError) =>
          code === 'unknownPartition' && remedies[0]?.option === 'keep-partition',
      );
    });
});
