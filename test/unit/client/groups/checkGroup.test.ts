/** Tests the group conditions on a cluster that is not Eddy. */
import assert from 'node:assert/strict';
import { checkGroup } from '../../../../src/client/groups/checkGroup.ts';
import type { GroupDetail, GroupPartition } from '../../../../src/client/model.ts';

function check(state: string, progress: Partial<GroupPartition>, isCaughtUp = true) {
  const partition = { topic: 'orders', partition: 0, start: 0, end: 5, memberId: 'a', ...progress };
  const group = { state, members: [{ memberId: 'a' }], partitions: [partition] } as unknown as GroupDetail;
  const service = { eddy: async () => undefined, describeGroup: async () => group };
  return checkGroup(service, { groupId: 'billing', isCaughtUp });
}

describe('checkGroup without the control API', () => {
  it('requires a stable group with partitions', async () => {
    assert.equal(await check('Stable', { lag: 3 }, false), undefined);
    assert.match((await check('Dead', {})) ?? '', /does not exist/);
    assert.match((await check('Reconciling', {})) ?? '', /rebalance/);
    assert.match((await check('Stable', { memberId: undefined })) ?? '', /No partition/);
  });

  it('requires a commit at the end of each partition that has messages', async () => {
    assert.equal(await check('Stable', { lag: 0 }), undefined);
    assert.equal(await check('Stable', { start: 5 }), undefined);
    assert.match((await check('Stable', { lag: 3 })) ?? '', /orders-0 \(lag 3\)/);
    assert.match((await check('Stable', { start: undefined, end: undefined })) ?? '', /lag unknown/);
  });
});
