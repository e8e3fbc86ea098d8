/** Tests what Flow shows of a library whose users are unknown. */
import assert from 'node:assert/strict';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import type { FlowGraph } from '../../../../src/services/flow/flowGraph.ts';
import type { FlowInput } from '../../../../src/services/flow/flowInput.ts';
import { omitInferredEdges } from '../../../../webview/flow/omitInferredEdges.ts';
import { createGroup, createInput, findService, listEdges } from '../../services/flow/flowSamples.ts';

/** All uses of the service `till` are inferred. */
function show(input: FlowInput): FlowGraph {
  const locations = input.locations.map((use) =>
    use.service === 'till' ? ({ ...use, isServiceInferred: true } as const) : use,
  );
  return omitInferredEdges(buildFlowGraph({ ...input, locations }));
}

const listNames = ({ nodes }: FlowGraph): readonly string[] => nodes.map(({ name }) => name);

describe('omitInferredEdges', () => {
  const services = { shop: { writes: ['orders'] }, till: { reads: ['orders', 'refunds', ''] } };

  it('leaves no box that only a hidden arrow explains', () => {
    const graph = show(createInput(services));
    assert.deepEqual(listEdges(graph), ['shop publishes orders (code)']);
    assert.deepEqual(listNames(graph), ['shop', 'orders']);
  });

  it('shows an arrow that the traffic confirms, and every topic of the cluster', () => {
    const cluster = { topics: { orders: 0, refunds: 0 }, groups: [createGroup('till', ['orders'])] };
    const graph = show(createInput(services, cluster));
    assert.deepEqual(listEdges(graph), ['shop publishes orders (code)', 'till reads orders']);
    assert.deepEqual(listNames(graph), ['shop', 'till', 'orders', 'refunds']);
    assert.deepEqual(findService(graph, 'till')?.inferredTopics, []);
  });

  it('marks no mismatch that depends on a hidden arrow', () => {
    const graph = show({
      ...createInput({ shop: { writes: ['a-b'] }, till: { reads: ['a.b'] } }),
      mismatches: [
        ['a-b', 'a.b'],
        ['a.b', 'a-b'],
      ],
    });
    assert.deepEqual(listNames(graph), ['shop', 'a-b']);
    assert.ok(graph.nodes.every(({ needsAttention }) => !needsAttention));
  });
});
