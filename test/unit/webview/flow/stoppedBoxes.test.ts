/** Tests which stopped groups share a box in Flow. */
import assert from 'node:assert/strict';
import type { FlowGraph, FlowReading } from '../../../../src/services/flow/flowGraph.ts';
import {
  applyStoppedBoxes,
  type BoxOptions,
  listStoppedBoxes,
} from '../../../../webview/flow/stoppedBoxes.ts';
import { graphOf, groupReading, serviceNode } from '../fixtures/flowGraphs.ts';

function stopped(groupId: string, change: Partial<FlowReading> = {}): FlowReading {
  return groupReading(groupId, 'orders', { status: 'stopped', waiting: 5, ...change });
}

function createGraph(readings: readonly FlowReading[]): FlowGraph {
  const nodes = readings.map(({ groupId, foldedGroups = [] }) => {
    const groups = [groupId, ...foldedGroups].map((id) => ({ id, match: undefined }));
    return serviceNode(groupId, { origin: 'group', state: 'notRunning', groups });
  });
  return graphOf(readings, nodes);
}

function listArrows(graph: FlowGraph, options: Partial<BoxOptions> = {}): string[] {
  const boxes = listStoppedBoxes(graph, { codeGroups: [], temporaryGroups: [], filter: '', ...options });
  return applyStoppedBoxes(graph, boxes).edges.map(
    ({ service, readings }) => `${service} ${readings.map(({ groupId }) => groupId)}`,
  );
}

describe('the box of stopped groups', () => {
  const three = ['a', 'b', 'c'].map((id) => stopped(id));
  const closed = { type: 'departed', cause: 'disconnected', at: 0 };
  const departed = (offset?: number) => ({
    needsAttention: true,
    fact: { ...closed, offset } as FlowReading['fact'],
  });

  it('needs three groups of one topic', () => {
    assert.deepEqual(listArrows(createGraph(three)), ['stopped:orders a,b,c']);
    assert.equal(listArrows(createGraph(three.with(0, stopped('a', { topic: 'refunds' })))).length, 3);
  });

  it('has the arrows of all topics of its groups', () => {
    const graph = createGraph([...three, stopped('a', { topic: 'refunds' })]);
    assert.deepEqual(listArrows(graph), ['stopped:orders a,b,c', 'stopped:orders a']);
  });

  it('includes a group that was ended while it was idle', () => {
    assert.deepEqual(listArrows(createGraph([...three, stopped('d', departed())])), [
      'stopped:orders d,a,b,c',
    ]);
  });

  it('includes a group whose process still runs, unless that is active', () => {
    const graph = createGraph([...three, stopped('d'), stopped('e')]);
    const states = { d: { processState: 'silent' }, e: { publishRate: 1 } } as const;
    const nodes = graph.nodes.map((node) =>
      node.type === 'service' && (node.name === 'd' || node.name === 'e')
        ? { ...node, state: 'running' as const, ...states[node.name] }
        : node,
    );
    assert.deepEqual(listArrows({ ...graph, nodes }), ['service:e e', 'stopped:orders a,b,c,d']);
  });

  it("takes the earlier groups from a service's arrow", () => {
    const readings = [...three, groupReading('d', 'orders')];
    const groups = readings.map(({ groupId }) => ({ id: groupId, match: 'process' as const }));
    const graph = graphOf(readings.slice(3), [serviceNode('d', { groups })]);
    const edges = graph.edges.map((edge) => ({ ...edge, readings }));
    assert.deepEqual(listArrows({ ...graph, edges, readings }), ['service:d d', 'stopped:orders a,b,c']);
  });

  it('includes the retry groups of its groups, unless they have dead letters', () => {
    const graph = createGraph([...three, stopped('d', { foldedGroups: ['d-retry'] })]);
    assert.deepEqual(listArrows(graph), ['stopped:orders a,b,c,d']);
    const deadLetters = [{ group: 'd-retry', topic: 'dlt', count: 1, messageCount: 1, isPartial: false }];
    const nodes = graph.nodes.map((node) => (node.name === 'd' ? { ...node, deadLetters } : node));
    assert.deepEqual(listArrows({ ...graph, nodes }), ['service:d d', 'stopped:orders a,b,c']);
  });

  it("omits the only group of a service's arrow, even if another arrow has several", () => {
    const refunds = ['x', 'y'].map((id) => stopped(id, { topic: 'refunds', service: 'service:d' }));
    const groups = ['d', 'x', 'y'].map((id) => ({ id, match: 'process' as const }));
    const graph = createGraph([...three, stopped('d'), stopped('d', { topic: 'refunds' })]);
    const nodes = graph.nodes.map((node) => (node.name === 'd' ? serviceNode('d', { groups }) : node));
    const edges = graph.edges.with(-1, { ...(graph.edges.at(-1) ?? assert.fail()), readings: refunds });
    const readings = edges.flatMap((edge) => edge.readings);
    assert.deepEqual(listArrows({ ...graph, nodes, edges, readings }), [
      'service:d d',
      'service:d x,y',
      'stopped:orders a,b,c',
    ]);
  });

  const separate: Record<string, [Partial<FlowReading>, Partial<BoxOptions>?]> = {
    'failed on a message': [departed(7)],
    'timed out': [
      { needsAttention: true, fact: { ...closed, cause: 'session-timeout' } as FlowReading['fact'] },
    ],
    'has an unknown state': [{ isUnmeasured: true }],
    'is reading': [{ status: 'reading' }],
    'the code names': [{}, { codeGroups: ['d'] }],
    'the filter matches': [{}, { filter: 'D' }],
  };
  for (const [title, [change, options]] of Object.entries(separate)) {
    it(`omits a group that ${title}`, () => {
      const graph = createGraph([...three, stopped('d', change)]);
      assert.deepEqual(listArrows(graph, options), ['service:d d', 'stopped:orders a,b,c']);
    });
  }
});
