/** Tests how often open transactions are polled, and the result when the cluster does not list them. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import type { OpenTransaction } from '../../../../../src/client/adminService.ts';
import { brokerError, localError } from '../../../../../src/client/errors.ts';
import { readTransactions } from '../../../../../src/services/clusters/live/openTransactions.ts';
import { useFakeClock } from '../../../fakeClock.ts';

const billing = { transactionalId: 'billing-1', state: 'open', startedAt: 0, topics: [] } as const;

/**
 * Returns a fake cluster in which each partition of `t` ends at offset 9. `stableEnds` holds the last stable
 * offsets. Without it, an offsets request fails.
 */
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

describe('open transactions', () => {
  useFakeClock();

  it('polls on every refresh while a transaction is open, and otherwise every few seconds', async () => {
    const recent = { at: Date.now(), open: [], blockedPartitions: [] };
    const cluster = clusterWith(async () => [billing]);
    assert.equal(await readTransactions(cluster, recent), recent);
    mock.timers.tick(4_000);
    assert.deepEqual((await readTransactions(cluster, recent)).open, [billing]);
    const ended = clusterWith(async () => []);
    assert.deepEqual(
      (await readTransactions(ended, { at: Date.now(), open: [billing], blockedPartitions: [] })).open,
      [],
    );
  });

  it('reports a blocked partition only if messages wait behind a long-running transaction', async () => {
    const topics = [{ topic: 't', partitions: [0, 1] }];
    const open = (transactionalId: string, seconds: number) =>
      ({ transactionalId, state: 'open', startedAt: Date.now() - seconds * 1_000, topics }) as const;
    const withRecentTransaction = clusterWith(async () => [open('new', 5)], [4, 4]);
    const offsets = mock.method(withRecentTransaction, 'offsets');
    assert.deepEqual((await readTransactions(withRecentTransaction, undefined)).blockedPartitions, []);
    assert.equal(offsets.mock.callCount(), 0);
    // Partition 1 has no messages behind the transaction, and no transaction has written to partition 2.
    const cluster = clusterWith(async () => [open('billing-1', 40), open('billing-2', 30)], [4, 9, 4]);
    const { blockedPartitions } = await readTransactions(cluster, undefined);
    assert.deepEqual(blockedPartitions, [
      { topic: 't', partition: 0, transactionalId: 'billing-1', ageSeconds: 40 },
    ]);
  });

  it('returns the previous result while the cluster is unreachable', async () => {
    const unreachable = clusterWith(() => Promise.reject(localError('NETWORK', 'nobody answers')));
    const before = { at: 0, open: [billing], blockedPartitions: [] };
    assert.equal(await readTransactions(unreachable, before), before);
  });

  it('reports whether listing transactions is unsupported or forbidden', async () => {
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

  it('discards the transactions when the permission is revoked', async () => {
    const forbidden = clusterWith(() => Promise.reject(brokerError(31)));
    const { open, unavailableReason } = await readTransactions(forbidden, {
      at: 0,
      open: [billing],
      blockedPartitions: [],
    });
    assert.deepEqual([open, unavailableReason], [[], 'forbidden']);
  });

  it('lists a transaction whose offsets cannot be read', async () => {
    const open = [{ ...billing, topics: [{ topic: 't', partitions: [0] }] }];
    assert.deepEqual(
      await readTransactions(
        clusterWith(async () => open),
        undefined,
      ),
      { at: Date.now(), open, blockedPartitions: [] },
    );
  });

  it('attributes each blocked partition to the transaction that has written to it', async () => {
    const partitions = [
      { topic: 'a', partition: 0 },
      { topic: 'a', partition: 1 },
      { topic: 'b', partition: 0 },
    ];
    const cluster = clusterWith(async () =>
      partitions.map(({ topic, partition }) => ({
        ...billing,
        transactionalId: `${topic}-${partition}`,
        topics: [{ topic, partitions: [partition] }],
      })),
    );
    cluster.offsets = async (_, options) =>
      partitions.map((partition) => ({ ...partition, low: 0, high: options?.isolation ? 4 : 9 }));
    const { blockedPartitions } = await readTransactions(cluster, undefined);
    assert.deepEqual(
      blockedPartitions.map(({ transactionalId }) => transactionalId),
      ['a-0', 'a-1', 'b-0'],
    );
  });
});
