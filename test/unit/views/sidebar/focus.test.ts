/** Tests the focus on a large remote cluster, and the rows and the demand that follow from it. */
import assert from 'node:assert/strict';
import { buildWorkspaceModel, emptyModel } from '../../../../src/analysis/workspace/model/workspaceModel.ts';
import { Emitter } from '../../../../src/base/async/emitter.ts';
import { describePolledUsage } from '../../../../src/editor/kafkaFiles/language/clusterQueries.ts';
import { ClusterFocus, createMemorySources } from '../../../../src/services/clusters/live/clusterFocus.ts';
import type { PolledGroup } from '../../../../src/services/clusters/live/clusterSnapshot.ts';
import type { DemandSelector } from '../../../../src/services/clusters/live/demand.ts';
import { noFindings } from '../../../../src/services/clusters/live/liveFindings.ts';
import type { InputOptions } from '../../../../src/views/dashboard/host/dashboardHost.ts';
import { editFocus } from '../../../../src/views/dashboard/host/editFocus.ts';
import { groupsTree } from '../../../../src/views/sidebar/groupsTree.ts';
import {
  findStaleTime,
  getTopicDemand,
  summarizeTopics,
} from '../../../../src/views/sidebar/topicSummary.ts';
import { getTreeDemand } from '../../../../src/views/sidebar/treeDemand.ts';
import { defaultViewOptions, type TreeViewOptions } from '../../../../src/views/sidebar/viewOptions.ts';
import { createProgress, createSnapshot, l10n, orders, retrying, topic } from './support.ts';

const others = Array.from({ length: 300 }, (_, index) => `other-${100 + index}`);
const topics = [orders, `${orders}-dlt`, ...others].map((name) => topic(name, []));
const { at, cluster, groups: readers } = createSnapshot();
const createGroup = (groupId: string, change: Partial<PolledGroup> = {}): readonly PolledGroup[] =>
  readers.map((group) => ({ ...group, groupId, partitions: [], ...change }));
const groups = [...readers, ...['mine', ...others].flatMap((id) => createGroup(id))];
const source = { path: 'app.py', line: 0 };
const model = buildWorkspaceModel([
  {
    root: '/shop',
    files: [],
    uses: [{ ...source, name: orders, role: 'reads', groupId: { kind: 'known', value: 'mine', source } }],
  },
]);

function createFocus(code = model, isRemote = true) {
  const scanned = new Emitter();
  const sources = { ...createMemorySources(), index: { model: code, onDidChange: scanned.event } };
  return { focus: new ClusterFocus(() => isRemote, sources), sources, scanned };
}

function listTopics(focus: ClusterFocus, change: Partial<TreeViewOptions> = {}) {
  return getTreeDemand(focus, topics, groups, { viewOptions: { ...defaultViewOptions, ...change } }).topics;
}

function listGroups(all: readonly PolledGroup[]) {
  const viewOptions = { ...defaultViewOptions, focus: createFocus().focus.select(topics, all) };
  const state = {
    snapshot: createSnapshot({ groups: all }),
    failure: undefined,
    diagnosis: noFindings,
    viewOptions,
  };
  return groupsTree(state, l10n);
}

describe('focus', () => {
  it('has the names in the code and their dead letters, and opens no group of another team', () => {
    const own = [orders, `${orders}-dlt`];
    assert.deepEqual(getTreeDemand(createFocus().focus, topics, groups), {
      topics: own,
      openedTopics: own,
      groups: ['mine', 'billing'],
      openedGroups: ['mine'],
    });
  });

  it('lists one page and opens nothing while it is empty, also when sorted by messages', () => {
    const { focus } = createFocus(emptyModel);
    assert.equal(listTopics(focus, { sort: 'records' })?.length, 100);
    assert.deepEqual(getTreeDemand(focus, topics, groups).openedTopics, []);
  });

  it('does not narrow a local or small cluster', () => {
    assert.equal(listTopics(createFocus(model, false).focus)?.length, 302);
    assert.equal(getTreeDemand(createFocus().focus, topics.slice(0, 9), readers).topics?.length, 9);
  });

  it('reaches other topics through the filter, more pages and navigation', () => {
    const { focus } = createFocus();
    assert.deepEqual(listTopics(focus, { filter: '399' }), ['other-399']);
    assert.equal(listTopics(focus, { extraPages: { topics: 1, groups: 0 } })?.length, 102);
    assert.equal(listTopics(focus, { revealed: new Set(['other-399']) })?.at(-1), 'other-399');
  });

  it('requests no rows of a hidden view', () => {
    const demand = getTreeDemand(createFocus(emptyModel).focus, topics, groups, {
      showsTopics: false,
      showsGroups: false,
    });
    assert.deepEqual([demand.topics, demand.groups], [[], []]);
  });

  it('stores pins and patterns per cluster, starting with the pins of earlier releases', async () => {
    const { focus, sources } = createFocus(emptyModel);
    await sources.store.update('eddy.explorer.pinned', ['other-100', 'other-101']);
    await focus.setPatterns(['*-399']);
    await focus.setPinned(['other-100'], false);
    assert.deepEqual(listTopics(new ClusterFocus(() => true, sources)), ['other-101', 'other-399']);
    sources.getProfileId = () => 'staging';
    assert.deepEqual(listTopics(focus), ['other-100', 'other-101']);
  });

  it('reports a scan only if it changes the names', () => {
    const { focus, sources, scanned } = createFocus(emptyModel);
    const counts = [listTopics(focus)?.length];
    focus.onDidChange(() => counts.push(listTopics(focus)?.length));
    sources.index.model = model;
    scanned.fire();
    scanned.fire();
    assert.deepEqual(counts, [100, 2]);
  });

  it('checks the patterns while the user types', async () => {
    const { focus } = createFocus();
    const input = async ({ validate }: InputOptions): Promise<string> => {
      assert.equal(
        (await validate?.('other-10* mine'))?.message,
        'Matching topics: 10. Matching groups: 11.',
      );
      assert.equal((await validate?.('other'))?.severity, 'warning');
      assert.equal((await validate?.('*'.repeat(2_001)))?.severity, 'error');
      return ' a*, b a* ';
    };
    await editFocus(
      { l10n, input },
      { focus, snapshot: createSnapshot({ groups, cluster: { ...cluster, topics } }) },
    );
    assert.deepEqual(focus.settings.patterns, ['a*', 'b']);
  });

  it('lists a stuck group outside the focus, and counts the rest', () => {
    const { rows, description } = listGroups([
      ...groups,
      ...createGroup('stuck', { progress: createProgress(retrying) }),
    ]);
    assert.deepEqual(
      rows.map(({ view }) => view.label),
      ['billing', 'mine', 'stuck', '300 more outside the focus'],
    );
    assert.equal(description, '2 of 303 in focus · 1 retrying');
  });

  it('does not show an old or unread group as fine', () => {
    const [old, unread] = [{ at: at - 60_000 }, { isPending: true }].map(
      (change) => listGroups(createGroup('mine', change)).rows[0]?.view,
    );
    assert.match(old?.description ?? '', / · as of /);
    assert.deepEqual(
      [old?.icon, unread?.icon, unread?.description],
      ['history', 'question', 'not loaded yet'],
    );
  });

  it('polls once for a hover, without opening the topic', async () => {
    const calls: unknown[] = [];
    const watch = (select?: DemandSelector) => {
      calls.push(select?.(topics, groups));
      return { dispose: () => void calls.push('dispose') };
    };
    const updateDemand = async () => void calls.push('poll');
    const lines = await describePolledUsage(
      { watch, updateDemand, snapshot: createSnapshot(), failure: undefined },
      orders,
      l10n,
    );
    assert.deepEqual(calls, [{ topics: [orders], groups: ['billing'] }, 'poll', 'dispose']);
    assert.match(lines.join(), /^3,003 messages,billing: /);
  });

  it('gives a lens the readers of its topic, and the age of their data', () => {
    assert.deepEqual(getTopicDemand(new Set([orders, 'missing']), topics, groups), {
      openedTopics: [orders],
      groups: ['billing'],
    });
    const times = [at, at - 60_000].map((readAt) => {
      const snapshot = createSnapshot({ groups: readers.map((group) => ({ ...group, at: readAt })) });
      return findStaleTime(snapshot, orders, summarizeTopics(snapshot).get(orders));
    });
    assert.deepEqual(times, [undefined, at - 60_000]);
  });
});
