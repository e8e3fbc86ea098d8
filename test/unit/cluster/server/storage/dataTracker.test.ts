import assert from 'node:assert/strict';
import { DataTracker } from '../../../../../src/cluster/server/storage/dataTracker.ts';

describe('DataTracker', () => {
  it('counts a repeated commit as a change only if the offset was deleted in between', () => {
    const tracker = new DataTracker();
    const isChange = (offset: number | undefined): boolean => {
      const version = tracker.readVersion([]);
      tracker.onGroupChange({ at: 0, groupId: 'billing', topic: 'orders', partition: 0, offset });
      return tracker.readVersion([]) !== version;
    };
    assert.deepEqual([5, 5, undefined, 5].map(isChange), [true, false, true, true]);
  });
});
