import assert from 'node:assert/strict';
import { ShardHarness } from './shardHarness.ts';

describe('snapshotGroups', () => {
  it('returns the same object for an empty group until the group changes', () => {
    const harness = new ShardHarness();
    const read = () => harness.shard.snapshotGroups()[0] ?? assert.fail();
    const readOffsets = (): readonly number[] => read().offsets.map(({ offset }) => offset);
    harness.commitOffsets({ 0: 7, 1: 8 });
    const first = read();
    harness.commitOffsets({ 0: 1 }, { groupId: 'other' });
    assert.equal(read(), first);

    harness.commitOffsets({ 0: 9 });
    assert.deepEqual(readOffsets(), [9, 8]);
    harness.deleteOffsets({ created: [0] });
    assert.deepEqual(readOffsets(), [8]);

    const [memberId = ''] = harness.stable(1).ids;
    assert.equal(read().members.length, 1);
    harness.leave([{ memberId }]);
    assert.deepEqual([read().state, read().protocolType], ['Empty', 'consumer']);

    harness.deleteOffsets({ created: [1] });
    assert.deepEqual(readOffsets(), []);
  });
});
