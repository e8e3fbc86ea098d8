/** Tests the rows, marks and notes that findings add to the trees. */
import assert from 'node:assert/strict';
import type { DisplayedFinding } from '../../../../src/services/clusters/live/displayedFinding.ts';
import { type FindingsState, noFindings } from '../../../../src/services/clusters/live/liveFindings.ts';
import { withFindings } from '../../../../src/views/sidebar/findingItems.ts';
import { groupsTree } from '../../../../src/views/sidebar/groupsTree.ts';
import { noticeNode } from '../../../../src/views/sidebar/notices.ts';
import type { TreeNode } from '../../../../src/views/sidebar/tree.ts';
import { defaultViewOptions } from '../../../../src/views/sidebar/viewOptions.ts';
import { createGroups, createSnapshot, l10n, orders, retrying } from './support.ts';

const finding: DisplayedFinding = {
  id: 'stuck-consumer billing',
  rule: 'stuck-consumer',
  severity: 'error',
  subject: { role: 'consumer', groupId: 'billing', topic: orders },
  label: 'stuck on a message',
  message: 'It is stuck.',
  fix: 'Skip it.',
  actions: ['resetOffsets'],
};

function buildCluster(change: Partial<FindingsState>): TreeNode {
  const cluster = noticeNode('cluster', { label: 'Cluster', tooltip: 'Cluster' });
  const children = [orders, 'other'].map((label) => ({
    ...noticeNode(label, { label }),
    id: `topic ${label}`,
  }));
  return withFindings({ ...cluster, children }, { ...noFindings, ...change }, l10n);
}

const childLabels = ({ children }: TreeNode) => children.map(({ view }) => view.label);

describe('findings in the tree', () => {
  it('lists the findings under the last row, and marks only their topic', () => {
    const topics = [...buildCluster({ findings: [finding] }).children];
    const problems = topics.pop();
    const { target, view } = problems?.children[0] ?? {};
    assert.deepEqual(target, { finding: finding.id, group: 'billing', topic: orders });
    assert.deepEqual(
      [view?.context, view?.tooltip],
      ['finding.resetOffsets', 'It is stuck.\nSkip it.\n(stuck-consumer)'],
    );
    assert.deepEqual(
      topics.map((topic) => topic.view.description),
      [finding.label, undefined],
    );
  });

  it('names a finding by its label if it has no group, topic or client', () => {
    const failed: DisplayedFinding = {
      ...finding,
      subject: { role: 'producer' },
      label: 'connector a failed',
    };
    const view = buildCluster({ findings: [failed] }).children.at(-1)?.children[0]?.view;
    assert.deepEqual([view?.label, view?.description], ['connector a failed', '']);
  });

  it('keeps the warning of a group during a broker failure, also without its coordinator', () => {
    const groups = createGroups(retrying);
    const stale = groups.map((group) => ({
      ...group,
      lastKnown: true,
      progress: undefined,
      lastWarning: group.progress,
    }));
    for (const polled of [groups, stale]) {
      const snapshot = createSnapshot({ groups: polled });
      const diagnosis = { ...noFindings, isPaused: true };
      const state = { snapshot, diagnosis, failure: undefined, viewOptions: defaultViewOptions };
      const view = groupsTree(state, l10n).rows[0]?.view;
      assert.equal(view?.icon, 'warning');
      assert.match(view.description ?? '', /^lag 3 · retrying/);
    }
  });

  it('mentions unavailable rules and a failure only in the tooltip of the cluster', () => {
    for (const [change, note] of [
      [{ unavailableRules: ['poll-timeout'] }, /cannot run on this cluster: poll-timeout/],
      [{ omittedTopicCount: 7 }, /not checked for problems: 7/],
      [{ failure: 'Timed out.' }, /Timed out/],
    ] as const) {
      const cluster = buildCluster(change);
      assert.deepEqual(childLabels(cluster), [orders, 'other']);
      assert.match(cluster.view.tooltip ?? '', note);
    }
  });

  it('does not change the row of the cluster for a pause', () => {
    assert.deepEqual(buildCluster({ isPaused: true }).view, buildCluster({}).view);
  });

  it('shows a row if a pause has removed findings', () => {
    const cluster = buildCluster({ isPaused: true, hasSuspendedFindings: true });
    assert.equal(childLabels(cluster).at(-1), 'Diagnosis paused');
  });

  it('puts the finding of a group before its status and note', () => {
    const state = {
      snapshot: createSnapshot({ groups: createGroups(retrying) }),
      failure: undefined,
      viewOptions: defaultViewOptions,
    };
    const { view } =
      groupsTree({ ...state, diagnosis: { ...noFindings, findings: [finding] } }, l10n).rows[0] ?? {};
    assert.equal(view?.icon, 'warning');
    assert.match(view?.description ?? '', /^lag \d+ · retrying · .*stuck on a message$/);
    assert.match(view?.tooltip ?? '', /^It is stuck\.\nSkip it\./);
    assert.match(view?.tooltip ?? '', /Received offset 1000/);
  });
});
