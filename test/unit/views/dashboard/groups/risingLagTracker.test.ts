/** Tests when the row of a group shows that it falls behind. */
import assert from 'node:assert/strict';
import { noFindings } from '../../../../../src/services/clusters/live/liveFindings.ts';
import { RisingLagTracker } from '../../../../../src/views/dashboard/groups/risingLagTracker.ts';
import { groupsTree } from '../../../../../src/views/sidebar/groupsTree.ts';
import { defaultViewOptions } from '../../../../../src/views/sidebar/viewOptions.ts';
import { createGroups, createSnapshot, l10n } from '../../sidebar/support.ts';

/** Returns the group's row for each of 30 seconds, in which 20 messages arrive per second. */
function watchRow(getCommitted: (second: number) => number) {
  const tracker = new RisingLagTracker();
  return Array.from({ length: 30 }, (_, second) => {
    const offsets = { end: 20 * second + 5, committed: getCommitted(second) };
    const groups = createGroups({}).map((group) => ({
      ...group,
      partitions: group.partitions.map((partition) => ({ ...partition, ...offsets })),
    }));
    const snapshot = createSnapshot({ at: second * 1_000, groups });
    const state = { snapshot, failure: undefined, diagnosis: noFindings, viewOptions: defaultViewOptions };
    return groupsTree({ ...state, risingLagGroups: tracker.update(snapshot) }, l10n).rows[0]?.view;
  });
}

describe('rising lag in the side bar', () => {
  it('replaces the check mark of a slow group until it catches up', () => {
    const rows = watchRow((second) => Math.max(10 * second, 25 * second - 225));
    assert.match(rows[10]?.description ?? '', /^lag .* · falling behind$/);
    assert.deepEqual([rows[10]?.icon, rows[29]?.icon], ['arrow-up', 'pass']);
  });

  it('ignores single slow seconds of a group that keeps up', () => {
    const rows = watchRow((second) => 20 * second - 18 * (second % 2));
    assert.ok(rows.every((row) => row?.icon === 'pass'));
  });

  it('reports no group without a snapshot', () => {
    assert.equal(new RisingLagTracker().update(undefined).size, 0);
  });

  it('ignores the lag between periodic commits', () => {
    const rows = watchRow((second) => 100 * Math.floor(second / 5));
    assert.ok(rows.every((row) => row?.icon === 'pass'));
  });
});
