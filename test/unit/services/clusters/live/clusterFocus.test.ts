/** Tests the names in the focus. `sidebar/focus.test.ts` tests the rows that follow from them. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import {
  emptyModel,
  type WorkspaceModel,
} from '../../../../../src/analysis/workspace/model/workspaceModel.ts';
import { Emitter } from '../../../../../src/base/async/emitter.ts';
import type { GroupDetail } from '../../../../../src/client/model.ts';
import { ClusterFocus, createMemorySources } from '../../../../../src/services/clusters/live/clusterFocus.ts';
import { toWorkspaceFocus } from '../../../../../src/services/clusters/live/selectFocus.ts';
import { topic } from '../../../views/sidebar/support.ts';

const known = (value: string) => ({ kind: 'known', value });
const model = {
  references: [{ name: 'orders', groupId: known('shop') }, { name: 'orders' }, { name: '' }],
  declaredTopics: [{ name: 'invoices' }],
  services: [{ groupIds: [known('billing'), known('shop')] }],
  assignments: [
    { kind: 'group', id: 'audit' },
    { kind: 'client', id: 'shop-1' },
  ],
} as unknown as WorkspaceModel;

const toTopics = (...names: readonly string[]) => names.map((name) => topic(name, [], name.startsWith('__')));
const toGroup = (groupId: string, ...topics: readonly string[]) =>
  ({ groupId, partitions: topics.map((name) => ({ topic: name })) }) as unknown as GroupDetail;

function setUp() {
  const scanned = new Emitter();
  const cluster = { isRemote: true };
  const sources = {
    ...createMemorySources(),
    index: { model, onDidChange: scanned.event },
    startScan: mock.fn(),
  };
  return { focus: new ClusterFocus(() => cluster.isRemote, sources), cluster, sources, scanned };
}

describe('ClusterFocus', () => {
  it('collects the names from references, declarations, services and assignments', () => {
    assert.deepEqual(toWorkspaceFocus(model), {
      topics: ['', 'invoices', 'orders'],
      groups: ['audit', 'billing', 'shop'],
    });
  });

  it("includes the retry groups and Streams topics of the workspace, but not another team's", () => {
    const topics = toTopics(
      'orders',
      'shop-totals-changelog',
      'bank-totals-changelog',
      'loans',
      'loans-dlt',
      '__consumer_offsets',
    );
    const groups = [
      toGroup('shop'),
      toGroup('shop-retry'),
      toGroup('bank', 'loans', 'orders'),
      toGroup('risk', 'loans'),
    ];
    assert.deepEqual(setUp().focus.select(topics, groups), {
      topics: new Set(['orders', 'shop-totals-changelog']),
      ownGroups: new Set(['shop', 'shop-retry']),
      groups: new Set(['shop', 'shop-retry', 'bank']),
      isNarrowed: false,
      outsideTopicCount: 3,
      outsideGroupCount: 1,
    });
  });

  it('narrows the views above 100 groups or with a pattern, unless nothing is in focus', async () => {
    const { focus } = setUp();
    const isNarrowed = (name: string, length: number) =>
      focus.select(
        toTopics(name),
        Array.from({ length }, (_, index) => toGroup(`g${index}`)),
      )?.isNarrowed;
    assert.deepEqual(
      [isNarrowed('orders', 100), isNarrowed('orders', 101), isNarrowed('loans', 101)],
      [false, true, false],
    );
    await focus.setPatterns(['g*', 'other']);
    assert.deepEqual(
      [isNarrowed('orders', 1), isNarrowed('loans', 1), isNarrowed('loans', 0)],
      [true, true, false],
    );
  });

  it('scans the code and lists its absent topics only for a remote cluster', () => {
    const { focus, cluster, sources } = setUp();
    const topics = toTopics('orders');
    assert.deepEqual(
      [focus.getDemand(topics, []).openedTopics, focus.listAbsentTopics(topics)],
      [['orders'], ['invoices']],
    );
    cluster.isRemote = false;
    assert.deepEqual([focus.getDemand(topics, []), focus.listAbsentTopics(topics)], [{}, []]);
    assert.equal(sources.startScan.mock.callCount(), 1);
  });

  it('reports no scan before its first use, or on a local cluster', () => {
    const { focus, cluster, sources, scanned } = setUp();
    const listener = mock.fn();
    focus.onDidChange(listener);
    scanned.fire();
    focus.select([], []);
    cluster.isRemote = false;
    sources.index.model = emptyModel;
    scanned.fire();
    assert.equal(listener.mock.callCount(), 0);
  });

  it('ignores damaged stored values, and pins a topic once', async () => {
    const { focus, sources } = setUp();
    await sources.store.update('eddy.focus.', { pinned: ['a', 7, 'b'], patterns: 'c*' });
    await focus.setPinned(['b', 'c'], true);
    assert.deepEqual(focus.settings, { pinned: ['a', 'b', 'c'], patterns: [] });
  });
});
