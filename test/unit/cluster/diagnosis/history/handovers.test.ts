/** Tests the reason for a handover from the membership events before it. */
import assert from 'node:assert/strict';
import { DeliveryHistory } from '../../../../../src/cluster/diagnosis/history/deliveryHistory.ts';
import { type Claim, explainHandover } from '../../../../../src/cluster/diagnosis/history/handovers.ts';
import { fakeClient } from '../fakeCluster.ts';

const request = { client: fakeClient('app'), groupId: 'billing' };

describe('The reason for a handover', () => {
  let history: DeliveryHistory;
  beforeEach(() => {
    history = new DeliveryHistory();
  });

  function claim(memberId?: string): Claim {
    const position = { topic: 'orders', partition: 0, offset: 0 };
    return history.handovers.toClaim({ type: 'offsetRead', ...request, ...position, at: 0 }, memberId);
  }

  function join(memberId: string, at: number): Claim {
    history.observe({ type: 'memberActive', ...request, memberId, at });
    return claim(memberId);
  }

  function timeOut(memberId: string, at: number): void {
    history.observe({ type: 'memberRemoved', ...request, memberId, cause: 'sessionTimeout', at });
  }

  it('is a timeout if the connection closed after it, and a restart otherwise', () => {
    const previous = join('app-1', 0);
    join('app-1', 5);
    timeOut('app-1', 10);
    const next = join('app-2', 20);
    assert.equal(explainHandover(previous, next, 11), 'sessionTimeout');
    assert.equal(explainHandover(previous, next, 9), 'restart');
  });

  it('follows a member of the consumer protocol, which returns with the same ID', () => {
    const first = join('uuid', 0);
    timeOut('app-uuid', 10);
    const second = join('uuid', 20);
    assert.equal(explainHandover(first, second, 5), 'sessionTimeout');
    timeOut('app-uuid', 30);
    assert.equal(explainHandover(second, join('uuid', 40), undefined), 'sessionTimeout');
  });

  it('finds the member that reads offsets on another connection, until it is removed', () => {
    join('app-1', 0);
    const previous = claim();
    timeOut('app-1', 10);
    assert.equal(explainHandover(previous, claim(), undefined), 'sessionTimeout');
    assert.equal(explainHandover(claim(), claim(), undefined), undefined);
  });

  it('is the reason of the leave request, although a removal follows', () => {
    const previous = join('app-1', 0);
    history.observe({
      type: 'leaveSent',
      ...request,
      memberId: 'app-1',
      clientReason: 'poll timeout',
      at: 5,
    });
    timeOut('app-1', 10);
    assert.equal(explainHandover(previous, join('app-2', 20), undefined), 'pollTimeout');
  });

  it('is a rebalance after each removal of another member', () => {
    for (const memberId of ['app-2', 'app-3']) {
      const previous = join('app-1', 0);
      timeOut(memberId, 10);
      assert.equal(explainHandover(previous, claim('app-1'), undefined), 'rebalance');
    }
  });
});
