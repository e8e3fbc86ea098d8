/** How often a cluster is asked for open transactions, and what is known where it does not tell. */
import assert from 'node:assert/strict';
import type { OpenTransaction } from '../../../../src/client/adminService.ts';
import { brokerError, localError } from '../../../../src/client/errors.ts';
import { findBlockedPartition, readTransactions } from '../../../../src/clusters/live/transactionSnapshot.ts';
import { useFakeClock } from '../../fakeClock.ts';

const billing = { transactionalId: 'billing-1', state: 'open', startedAt: 0, topics: [] } as const;

/** Each partition of `t` ends at 9; its readers of committed messages get as far as told, or nobody asks. */
function clusterWith(
  describeOpenTransactions: () => Promise<readonly OpenTransaction[]>,
  stableEnds?: readonly number[],
): Parameters<typeof readTransactions>[0] {
  return {
    admin: { describeOpenTransactions },
    offsets: async (topics, options) => {
      assert.deepEqual(topics, ['t']);
      const isStable = options?.isolation === 'read_committed';
      return (stableEnds ?? assert.fail('unexpected request')).map((end, partition) => ({
        topic: 't',
        partition,
        low: 0,
        high: isStable ? end : 9,
      }));
    },
  };
}

describe('the reading of open transactions', () => {
  useFakeClock();

  it('asks again at once while one is open, and else only after some seconds', async () => {
    const unusedCluster = clusterWith(async () => assert.fail('unexpected request'));
    const recent = { at: Date.now(), open: [], blockedPartitions: [] };
    assert.equal(await readTransactions(unusedCluster, recent), recent);
    const cluster = clusterWith(async () => [billing]);
    assert.deepEqual((await readTransactions(cluster, { at: 0, open: [], blockedPartitions: [] })).open, [
      billing,
    ]);
    const ended = clusterWith(async () => []);
    assert.deepEqual(
      (await readTransactions(ended, { at: Date.now(), open: [billing], blockedPartitions: [] })).open,
      [],
    );
  });

  it('tells who is held up: only where messages wait behind a transaction that has been open for long', async () => {
    const topics = [{ topic: 't', partitions: [0, 1] }];
    const open = (transactionalId: string, seconds: number) =>
      ({ transactionalId, state: 'open', startedAt: Date.now() - seconds * 1_000, topics }) as const;
    const withRecentTransaction = clusterWith(async () => [open('new', 5)]);
    assert.deepEqual((await readTransactions(withRecentTransaction, undefined)).blockedPartitions, []);
    // Partition 1 has nothing behind the transaction, and no transaction has written to partition 2.
    const cluster = clusterWith(async () => [open('billing-1', 40), open('billing-2', 30)], [4, 9, 4]);
    const { blockedPartitions } = await readTransactions(cluster, undefined);
    assert.deepEqual(blockedPartitions, [
      { topic: 't', partition: 0, lastStableOffset: 4, transactionalId: 'billing-1', seconds: 40 },
    ]);
    const group = (committed: number) =>
      findBlockedPartition([{ topic: 't', partition: 0, committed }], blockedPartitions);
    assert.deepEqual([group(3), group(4), group(5)], [undefined, blockedPartitions[0], undefined]);
  });

  it('keeps what was known while nobody answers', async () => {
    const unreachable = clusterWith(() => Promise.reject(localError('NETWORK', 'nobody answers')));
    const before = { at: 0, open: [billing], blockedPartitions: [] };
    assert.equal(await readTransactions(unreachable, before), before);
  });

  it('knows why a cluster does not list them', async () => {
    const reasonFor = async (error: Error) =>
      (
        await readTransactions(
          clusterWith(() => Promise.reject(error)),
          undefined,
        )
      ).unavailableReason;
    assert.equal(await reasonFor(localError('UNSUPPORTED', 'too old')), 'unsupported');
    assert.equal(await reasonFor(brokerError(31)), 'forbidden');
    assert.equal(await reasonFor(localError('NETWORK', 'nobody answers')), undefined);
  });
});
