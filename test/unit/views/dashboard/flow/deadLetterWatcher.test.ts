/** Tests the limits on the cost of counting dead letters. */
import assert from 'node:assert/strict';
import { countDeadLettersByGroup } from '../../../../../src/client/diagnosis/countDeadLettersByGroup.ts';
import type { PartitionOffset } from '../../../../../src/client/model.ts';
import type { MessageHistory } from '../../../../../src/cluster/diagnosis/history/messageHistory.ts';
import { DeadLetterWatcher } from '../../../../../src/views/dashboard/flow/deadLetterWatcher.ts';

type RefreshArguments = Parameters<DeadLetterWatcher['refresh']>;

const topic = 'orders-dlt';

describe('counting dead letters', () => {
  for (const [size, expectedSeconds] of [
    [900, [0, 1, 8, 9, 19, 20]],
    [2_000, [0, 8, 19]],
    [900_000, [0, 20]],
  ] as const)
    it(`reads a growing topic of ${size} messages at seconds ${expectedSeconds}`, async () => {
      const watcher = new DeadLetterWatcher();
      const readSeconds: number[] = [];
      for (const second of [0, 1, 8, 9, 19, 20]) {
        const service = { read: async () => void readSeconds.push(second) };
        const offsets = [{ topic, partition: 0, low: 0, high: size + second }];
        const snapshot = { cluster: { topics: [{ name: topic }] }, groups: [], offsets, at: second * 1_000 };
        await watcher.refresh(...([service, snapshot, undefined] as unknown as RefreshArguments));
      }
      assert.deepEqual(readSeconds, expectedSeconds);
    });

  it('covers up to 5,000 offsets, also in partitions of different sizes', async () => {
    const ambiguous = { deliveries: [], possibleOriginalCount: 2 } as unknown as MessageHistory;
    const readRecorded = async (positions: readonly PartitionOffset[]) => positions.map(() => ambiguous);
    for (const size of [4_990, 4_991]) {
      const offsets = [size, 10].map((count, partition) => ({ topic, partition, low: 7, high: 7 + count }));
      const { isCovered } = await countDeadLettersByGroup({ readRecorded }, offsets, []);
      assert.equal(isCovered, size === 4_990);
    }
  });
});
