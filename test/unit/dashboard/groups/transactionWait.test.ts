/** Tests when a group's lag is attributed to an open transaction. */
import assert from 'node:assert/strict';
import { withTransactionWait } from '../../../../src/dashboard/groups/transactionWait.ts';
import { sampleGroupSnapshot } from '../../webview/fixtures/sampleData.ts';

describe('withTransactionWait', () => {
  const group = sampleGroupSnapshot();
  const row = group.partitions[1];
  const held = (lastStableOffset: number) => [
    { topic: group.topic, partition: 1, lastStableOffset, transactionalId: 'billing-1', ageSeconds: 40 },
  ];

  it('reports the transaction if the group has committed up to the last stable offset', () => {
    assert.deepEqual(withTransactionWait(group, held(row?.committed ?? 0)).diagnosis, {
      kind: 'waitingForTransaction',
      partition: 1,
      transactionalId: 'billing-1',
      seconds: 40,
    });
    assert.equal(withTransactionWait(group, held(-1)), group);
  });

  it('gives precedence to a rebalance', () => {
    const rebalancing = { ...group, diagnosis: { kind: 'rebalancing' } } as const;
    assert.equal(withTransactionWait(rebalancing, held(row?.committed ?? 0)), rebalancing);
  });
});
