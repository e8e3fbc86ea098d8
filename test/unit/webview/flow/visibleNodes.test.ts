import assert from 'node:assert/strict';
import type { FlowGraph } from '../../../../src/services/flow/flowGraph.ts';
import {
  chooseVisibleNodes,
  maxVisibleNodes,
  type NodeChoice,
  trackProblems,
} from '../../../../webview/flow/visibleNodes.ts';
import { graphOf, groupReading, largeGraph, serviceNode, stuck } from '../fixtures/flowGraphs.ts';

function choose(graph: FlowGraph, change: Partial<NodeChoice> = {}) {
  const problems = trackProblems(new Map(), graph, 0);
  const visible = chooseVisibleNodes(graph, {
    filter: '',
    showsAll: false,
    pathIds: [],
    problems,
    ...change,
  });
  return { ...visible, names: visible.nodes.map(({ name }) => name) };
}

const withStuck = (...groups: number[]): FlowGraph =>
  largeGraph((group) => (groups.includes(group) ? stuck : {}));

describe('the visible nodes of the Flow view', () => {
  it('are all nodes of a small graph', () => {
    const { names, hiddenCount } = choose(graphOf([groupReading('a', 'x', stuck), groupReading('b', 'y')]));
    assert.deepEqual({ names, hiddenCount }, { names: ['a', 'b', 'x', 'y'], hiddenCount: 0 });
  });

  it('are the problems and their neighbours in a large graph', () => {
    const graph = withStuck(150);
    const { names, edges, basis, hiddenCount } = choose(graph);
    const topics = graph.readings.filter(({ groupId }) => groupId === 'group-150').map(({ topic }) => topic);
    const readers = graph.readings
      .filter(({ topic }) => topics.includes(topic))
      .map(({ groupId }) => groupId);
    assert.deepEqual(new Set(names), new Set([...topics, ...readers]));
    assert.deepEqual([basis, hiddenCount, edges.length], ['problems', 700 - names.length, readers.length]);
  });

  it('start with the services of the workspace if there is no problem, whatever the lag', () => {
    const others = Array.from({ length: 100 }, (_, index) => serviceNode(`a${index}`, { origin: 'group' }));
    const { names, basis } = choose(graphOf([groupReading('shop', 'orders')], others));
    assert.ok(names.includes('shop') && names.includes('orders'));
    assert.deepEqual([basis, names.length], ['sample', maxVisibleNodes]);
    assert.deepEqual(choose(largeGraph((group) => ({ waiting: group }))).names, choose(largeGraph()).names);
  });

  it('include a problem for one minute after its end, however long it has lasted', () => {
    let problems = trackProblems(new Map(), withStuck(150), 0);
    const expected = choose(withStuck(150), { problems }).names;
    for (const now of [300_000, 359_000]) {
      problems = trackProblems(problems, largeGraph(), now);
      assert.deepEqual(choose(largeGraph(), { problems }).names, expected);
    }
    assert.equal(trackProblems(problems, largeGraph(), 360_000).size, 0);
  });

  it('are not displaced by newer problems', () => {
    const problems = trackProblems(new Map(), withStuck(150), 0);
    const allStuck = largeGraph(() => stuck);
    const { names } = choose(allStuck, { problems: trackProblems(problems, allStuck, 1_000) });
    assert.ok(names.includes('group-150'));
    assert.equal(names.length, maxVisibleNodes);
  });

  it('leave room for other problems next to a topic with many readers', () => {
    const readers = Array.from({ length: 100 }, (_, index) => groupReading(`reader-${index}`, 'hub'));
    const { names } = choose(
      graphOf([groupReading('a', 'hub', stuck), ...readers, groupReading('z', 'other', stuck)]),
    );
    assert.ok(['a', 'hub', 'z', 'other'].every((name) => names.includes(name)));
  });

  it('include the marked path', () => {
    const { names } = choose(
      largeGraph(() => stuck),
      { pathIds: ['service:group-199', 'deleted'] },
    );
    assert.ok(names.includes('group-199'));
    assert.equal(names.length, maxVisibleNodes);
  });

  it('are the matches of the filter and their neighbours, also by group ID', () => {
    const shop = serviceNode('shop', { groups: [{ id: 'Billing', match: 'declaredId' }] });
    const graph = graphOf([groupReading('shop', 'orders'), groupReading('mail', 'users')], [shop]);
    assert.deepEqual(choose(graph, { filter: ' bill ' }).names, ['shop', 'orders']);
    assert.deepEqual(choose(graph, { filter: 'none' }).names, []);
  });

  it('are limited under a filter too, unless the user shows all', () => {
    assert.equal(choose(largeGraph(), { filter: 'group' }).hiddenCount, 700 - maxVisibleNodes);
    assert.equal(choose(largeGraph(), { filter: 'group', showsAll: true }).hiddenCount, 0);
  });
});
