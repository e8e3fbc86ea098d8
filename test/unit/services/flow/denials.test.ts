/** Tests what the user can deny in Flow, and that a denial takes precedence over the traffic. */
import assert from 'node:assert/strict';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import { listClaims } from '../../../../src/services/flow/listClaims.ts';
import { createGroup, createInput, createPublisher, listEdges } from './flowSamples.ts';

describe('denials in Flow', () => {
  const arrow = { kind: 'arrow', service: 'shop', role: 'reads', topic: 'orders' } as const;
  const input = createInput(
    { shop: { writes: ['orders'], groupIds: ['shop'] } },
    {
      topics: { orders: 1 },
      groups: [createGroup('shop', ['orders']), createGroup('audit', ['orders'])],
      publishers: [createPublisher('shop', 'orders')],
    },
  );

  it('hides a denied arrow that has traffic, and retains the progress of its group', () => {
    const graph = buildFlowGraph({ ...input, denials: [{ ...arrow, root: '/app', folder: 'shop' }] });
    assert.deepEqual(listEdges(graph), ['audit reads orders', 'shop publishes orders']);
    assert.deepEqual(graph.readings, buildFlowGraph(input).readings);
  });

  it("hides only the workspace's arrows to a denied topic", () => {
    const graph = buildFlowGraph({ ...input, denials: [{ kind: 'topic', topic: 'orders', root: '/app' }] });
    assert.deepEqual(listEdges(graph), ['audit reads orders']);
  });

  it("offers an arrow alone, and a box with the workspace's arrows", () => {
    const graph = buildFlowGraph(input);
    assert.deepEqual(listClaims(graph, 'service:shop reads orders', false), [arrow]);
    assert.deepEqual(listClaims(graph, 'topic:orders', false), [
      { ...arrow, role: 'writes' },
      arrow,
      { kind: 'topic', topic: 'orders' },
    ]);
  });
});
