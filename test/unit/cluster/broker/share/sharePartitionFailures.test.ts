/** Tests the states of a share partition's records between their failure and their dead letter. */
import assert from 'node:assert/strict';
import { ackTypes } from '../../../../../src/cluster/broker/share/ackTypes.ts';
import { deliveryStates, type StateBatch } from '../../../../../src/cluster/broker/share/deliveryStates.ts';
import { SharePartition } from '../../../../../src/cluster/broker/share/sharePartition.ts';

const limits = {
  maxDeliveryCount: 2,
  lockDurationMs: 1_000,
  maxRecordLocks: 100,
  canRenew: true,
  hasDeadLetterTopic: true,
};

function load(...stateBatches: readonly StateBatch[]): SharePartition {
  return new SharePartition({ stateEpoch: 1, startOffset: 0, stateBatches });
}

/** Returns a partition whose records 0 and 1 are on their last delivery, and the pending rejection of 0. */
function rejectLastDelivery() {
  const range = { firstOffset: 0, lastOffset: 1 };
  const share = load({ ...range, deliveryState: deliveryStates.available, deliveryCount: 1 });
  const batches = [{ ...range, isAborted: false }];
  const request = {
    memberId: 'a',
    fetchOffset: 0,
    batches,
    maxRecords: 9,
    isRecordLimit: false,
    batchSize: 9,
  };
  share.acquire(request, limits, 0);
  const rejection = { firstOffset: 0, lastOffset: 0, acknowledgeTypes: [ackTypes.reject] };
  return { share, writeId: share.acknowledge('a', [rejection], limits, 0)?.id ?? 0 };
}

function describeFailures(share: SharePartition): readonly string[] {
  return share
    .listFailures(limits)
    .map(({ offset, isRejected }) => `${offset} ${isRejected ? 'rejected' : 'limit'}`);
}

describe('the failed records of a SharePartition', () => {
  it('get a dead letter only after the rejection is persisted, and then complete', () => {
    const { share, writeId } = rejectLastDelivery();
    assert.deepEqual(describeFailures(share), []);
    share.completeWrite(writeId, true, limits, 0);
    share.expireLocks(limits, 1_000);
    assert.deepEqual([describeFailures(share), share.startOffset], [['0 rejected', '1 limit'], 0]);
    const change = share.archive(share.listFailures(limits).slice(0, 1), limits, 1_000);
    assert.deepEqual(change?.stateBatches, [
      { firstOffset: 0, lastOffset: 0, deliveryState: deliveryStates.archived, deliveryCount: 2 },
    ]);
    assert.deepEqual([describeFailures(share), share.startOffset], [['1 limit'], 1]);
  });

  for (const failedAtMs of [0, 1_000])
    it(`do not count a rejection whose write fails after ${failedAtMs} ms`, () => {
      const { share, writeId } = rejectLastDelivery();
      share.completeWrite(writeId, false, limits, failedAtMs);
      share.expireLocks(limits, 1_000);
      assert.deepEqual(describeFailures(share), ['0 limit', '1 limit']);
    });

  it('get their cause from the delivery count on a new leader, and outlast the deletion of the log', () => {
    const deliveryState = deliveryStates.archiving;
    const share = load(
      { firstOffset: 1, lastOffset: 1, deliveryState, deliveryCount: 1 },
      { firstOffset: 3, lastOffset: 3, deliveryState, deliveryCount: 2 },
    );
    share.advanceStartOffset(10);
    assert.deepEqual([describeFailures(share), share.nextFetchOffset], [['1 rejected', '3 limit'], 10]);
    share.archive(share.listFailures(limits), limits, 0);
    assert.equal(share.startOffset, 10);
  });
});
