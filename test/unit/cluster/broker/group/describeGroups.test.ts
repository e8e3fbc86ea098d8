import assert from 'node:assert/strict';
import type { ListGroupsFilter } from '../../../../../src/cluster/broker/group/describeGroups.ts';
import { assertError, groupId, ShardHarness, subscription } from './shardHarness.ts';

describe('DescribeGroups', () => {
  it('returns all details of a stable group', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1);
    assert.deepEqual(harness.describe(), {
      errorCode: 0,
      errorMessage: null,
      groupId,
      groupState: 'Stable',
      protocolType: 'consumer',
      protocolData: 'range',
      members: [
        {
          memberId: ids[0],
          groupInstanceId: null,
          clientId: 'client',
          clientHost: '/127.0.0.1',
          memberMetadata: subscription('created'),
          memberAssignment: Buffer.from([0]),
        },
      ],
      authorizedOperations: -(2 ** 31),
    });
  });

  it('omits the protocol and subscriptions during a rebalance', () => {
    const harness = new ShardHarness();
    harness.stable(1);
    harness.joinNew();
    const { groupState, protocolData, members } = harness.describe();
    assert.deepEqual([groupState, protocolData, members.length], ['PreparingRebalance', '', 2]);
    assert.ok(members.every(({ memberMetadata }) => memberMetadata.length === 0));
  });

  it('reports an unknown group as Dead, with an error from v6', () => {
    const harness = new ShardHarness();
    const old = harness.describe('other', 5);
    assert.deepEqual([old.groupState, old.errorCode, old.errorMessage], ['Dead', 0, null]);
    const described = harness.describe('other', 6);
    assert.equal(described.groupState, 'Dead');
    assertError(described.errorCode, 'GROUP_ID_NOT_FOUND');
    assert.equal(described.errorMessage, 'Group other not found.');
  });

  it('returns the authorized operations on request', () => {
    const [described] = new ShardHarness().shard.describeGroups(['other'], {
      apiVersion: 5,
      includeAuthorizedOperations: true,
    });
    assert.equal(described?.authorizedOperations, 3400);
  });
});

describe('ListGroups', () => {
  const filters: readonly [what: string, filter: Partial<ListGroupsFilter>, listed: readonly string[]][] = [
    ['all groups', {}, ['orders', 'simple']],
    ['groups in one state', { states: ['Stable'] }, ['orders']],
    ['groups by state, ignoring case', { states: [' sTaBlE', 'EMPTY'] }, ['orders', 'simple']],
    ['nothing for an unknown state', { states: ['Asleep'] }, []],
    ['classic groups', { types: ['Classic'] }, ['orders', 'simple']],
    ['groups of another type', { types: ['consumer'] }, []],
    ['groups by state and type', { states: ['empty'], types: ['classic', 'share'] }, ['simple']],
  ];
  for (const [what, filter, listed] of filters) {
    it(`lists ${what}`, () => {
      const harness = new ShardHarness();
      harness.stable(1);
      harness.commitOffsets({ 0: 1 }, { groupId: 'simple' });
      const groups = harness.shard.listGroups({ states: [], types: [], ...filter });
      assert.deepEqual(
        groups.map((group) => group.groupId),
        listed,
      );
    });
  }

  it('returns the type and state of each group', () => {
    const harness = new ShardHarness();
    harness.stable(1);
    harness.commitOffsets({ 0: 1 }, { groupId: 'simple' });
    assert.deepEqual(harness.shard.listGroups({ states: [], types: [] }), [
      { groupId: 'orders', protocolType: 'consumer', groupState: 'Stable', groupType: 'classic' },
      { groupId: 'simple', protocolType: '', groupState: 'Empty', groupType: 'classic' },
    ]);
  });
});
