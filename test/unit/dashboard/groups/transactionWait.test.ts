/** When a group's lag is explained by an open transaction. */
import assert from 'node:assert/strict';
import { withTransactionWait } from '../../../../src/dashboard/groups/transactionWait.ts';
import { storySnapshot } from '../../webview/fixtures/story.ts';

describe('a group and an open transaction', () => {
  const group = storySnapshot();
  const row = group.partitions[1];
  const held = (lastStableOffset: number) => [
    { topic: group.topic, partition: 1, lastStableOffset, transactionalId: 'billing-1', seconds: 40 },
  ];

  it('waits for it where it has committed all that is before it', () => {
    assert.deepEqual(withTransactionWait(group, held(row?.committed ?? 0)).diagnosis, {
      kind: 'waitingForTransaction',
      partition: 1,
      transactionalId: 'billing-1',
      seconds: 40,
    });
    assert.equal(withTransactionWait(group, held(-1)), group);
  });

  it('is told to rebalance first', () => {
    const rebalancing = { ...group, diagnosis: { kind: 'rebalancing' } } as const;
    assert.equal(withTransactionWait(rebalancing, held(row?.committed ?? 0)), rebalancing);
  });
});
