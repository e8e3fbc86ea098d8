/** Tests how the state of a group is combined with the end offsets of its partitions. */
import assert from 'node:assert/strict';
import { type GroupState, listGroupPartitions, withLag } from '../../../../src/client/groups/groups.ts';

const topic = 'ecommerce.order.event.created.v1';
const group: GroupState = {
  groupId: 'billing',
  state: 'Stable',
  protocolType: 'consumer',
  protocol: 'range',
  coordinator: 2,
  members: [
    { memberId: 'a', clientId: 'one', host: '127.0.0.1', assignment: [{ topic, partitions: [0, 1] }] },
    { memberId: 'b', clientId: 'two', host: '127.0.0.1', assignment: [] },
  ],
  committed: [
    { topic, partition: 2, offset: 40 },
    { topic, partition: 0, offset: 90 },
  ],
};

describe('group lag', () => {
  const ends = [0, 1, 2].map((partition) => ({ topic, partition, low: 0, high: 100 - partition }));

  it('lists the assigned and committed partitions in order', () => {
    assert.deepEqual(
      listGroupPartitions(group).map((item) => item.partition),
      [0, 1, 2],
    );
  });

  it('combines the end offset, the committed offset and the owner', () => {
    assert.deepEqual(withLag(group, ends).partitions, [
      { topic, partition: 0, start: 0, end: 100, committed: 90, lag: 10, removed: 0, memberId: 'a' },
      {
        topic,
        partition: 1,
        start: 0,
        end: 99,
        committed: undefined,
        lag: undefined,
        removed: 0,
        memberId: 'a',
      },
      { topic, partition: 2, start: 0, end: 98, committed: 40, lag: 58, removed: 0, memberId: undefined },
    ]);
  });

  it('uses the start offset and the lag reported by the cluster for a share group', () => {
    const shared = [{ topic, partition: 0, offset: 40, lag: 7 }];
    const share = { ...group, type: 'share', committed: [], shared } as const;
    const [first, second] = withLag(share, ends).partitions;
    assert.deepEqual([first?.startOffset, first?.lag, first?.committed], [40, 7, undefined]);
    assert.deepEqual([second?.startOffset, second?.lag], [undefined, undefined]);
  });

  it('leaves the lag undefined while the end offset is unknown', () => {
    const [first] = withLag(group, []).partitions;
    assert.deepEqual([first?.end, first?.lag, first?.committed], [undefined, undefined, 90]);
  });
});
