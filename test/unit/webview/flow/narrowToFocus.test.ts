/** Tests the picture, the headline and the tables of a shared cluster. */
import assert from 'node:assert/strict';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import type { FlowGroup } from '../../../../src/services/flow/flowInput.ts';
import { describeFlow } from '../../../../webview/flow/describeFlow.ts';
import { listGroupRows, listTopicRows } from '../../../../webview/flow/flowRows.ts';
import { narrowToFocus } from '../../../../webview/flow/narrowToFocus.ts';
import { NumberFormatter } from '../../../../webview/format/format.ts';
import { createGroup, createInput } from '../../services/flow/flowSamples.ts';

const focus = {
  isNarrowed: true,
  topics: ['orders'],
  groups: ['billing'],
  outsideTopicCount: 2,
  outsideGroupCount: 1,
};
const stuck = { status: 'not-committing', waiting: 5 } as const;

function show(...groups: readonly FlowGroup[]) {
  const input = createInput(
    { shop: { writes: ['orders', 'refunds'] } },
    { topics: { ads: 1, 'ads-dlt': 4, orders: 1 }, groups },
  );
  const cluster = input.cluster ?? assert.fail();
  const topics = cluster.topics.map((topic) => ({ ...topic, facts: { partitionCount: 1 } }));
  const graph = buildFlowGraph({ ...input, cluster: { ...cluster, topics } });
  const focused = narrowToFocus(graph, focus);
  const state = {
    status: 'running',
    staleGroups: [],
    completeness: { topics: 'complete', groups: 'complete' },
    isResponding: true,
  } as const;
  return {
    graph,
    focused,
    names: focused.nodes.map(({ name }) => name).sort(),
    headline: describeFlow(focused, state, new NumberFormatter('en')),
    listRows: (filter: string) => listTopicRows(graph, filter, focused).map(({ node }) => node.name),
  };
}

describe('Flow with a focus', () => {
  it("omits other teams' working groups and dead letters", () => {
    const { names, headline } = show(createGroup('billing', ['orders']), createGroup('auction', ['ads']));
    assert.deepEqual([names, headline.isWarning], [['billing', 'orders', 'refunds', 'shop'], false]);
  });

  it('reports a stuck group outside the focus, but after one inside', () => {
    const other = createGroup('auction', ['ads'], stuck);
    assert.deepEqual(show(other).names, ['orders', 'refunds', 'shop']);
    assert.equal(show(other).headline.lead, 'auction: not committing');
    assert.equal(
      show(other, createGroup('billing', ['orders'], stuck)).headline.lead,
      'billing: not committing',
    );
  });

  it('lists a slow or blocked group before stopped ones, with and without a focus', () => {
    const fact = { type: 'slowOrBlocked', count: 5, isReceived: false, isOverdue: false } as const;
    const { graph, focused } = show(
      createGroup('archive', ['ads'], { status: 'stopped', waiting: 5 }),
      createGroup('tracking', ['ads'], { ...stuck, fact }),
    );
    for (const shown of [graph, focused]) {
      const groupIds = listGroupRows(graph, '', shown).map(({ reading }) => reading.groupId);
      assert.deepEqual(groupIds, ['tracking', 'archive']);
    }
  });

  it('does not report a group that has not been loaded as stopped', () => {
    const { headline } = show({ groupId: 'billing', members: [], unreadReason: 'pending' });
    assert.equal(headline.lead, 'Groups whose lag is unknown: 1 of 1.');
  });

  it('lists the other topics after the focus, and finds a folded topic', () => {
    assert.deepEqual(show().listRows(''), ['refunds', 'orders', 'ads']);
    assert.deepEqual(show().listRows('dlt'), ['ads-dlt', 'ads']);
  });
});
