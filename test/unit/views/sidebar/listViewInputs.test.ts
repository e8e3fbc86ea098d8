/** Tests which polls make the views build their rows again. */
import assert from 'node:assert/strict';
import { ChangeDetector } from '../../../../src/base/changeDetector.ts';
import type { ClusterSnapshot } from '../../../../src/services/clusters/live/clusterSnapshot.ts';
import { listViewInputs } from '../../../../src/services/clusters/live/listViewInputs.ts';
import { createGroups, createSnapshot, retrying } from './support.ts';

function isChange(before: Partial<ClusterSnapshot>, after = before): boolean {
  const detector = new ChangeDetector();
  detector.update(listViewInputs(createSnapshot({ at: 60_000, ...before })));
  return detector.update(listViewInputs(createSnapshot({ at: 61_000, ...after })));
}

describe('listViewInputs', () => {
  it('ignores the time of a poll for at most 30 seconds', () => {
    assert.equal(isChange({}), false);
    assert.equal(isChange({}, { at: 90_000 }), true);
  });

  it('reports a new status and new offsets', () => {
    assert.equal(isChange({}, { groups: createGroups(retrying) }), true);
    assert.equal(isChange({}, { offsets: [] }), true);
  });

  it('reports data that becomes stale', () => {
    const at = 30_500;
    assert.equal(isChange({ topicsAt: at }), true);
    assert.equal(isChange({ offsetsAt: new Map([['orders', at]]) }), true);
    assert.equal(isChange({ groups: createGroups({}).map((group) => ({ ...group, at })) }), true);
  });

  it('ignores the growth of a time lag only if it is long and the group is stopped', () => {
    const lagging = (status: 'stopped' | 'reading', minutes: number) => ({
      groups: createGroups({ status, oldestAgeMs: minutes * 60_000 }).map((group) => ({
        ...group,
        timeLagAt: minutes * 60_000,
      })),
    });
    assert.equal(isChange(lagging('stopped', 20), lagging('stopped', 21)), false);
    assert.equal(isChange(lagging('stopped', 1), lagging('stopped', 2)), true);
    assert.equal(isChange(lagging('reading', 20), lagging('reading', 21)), true);
  });
});
