import assert from 'node:assert/strict';
import type { TopicReaderState } from '../../../../src/cluster/diagnosis/history/standaloneReader.ts';
import { buildFlowGraph } from '../../../../src/services/flow/buildFlowGraph.ts';
import type { FlowGraph } from '../../../../src/services/flow/flowGraph.ts';
import { createInput, findService } from './flowSamples.ts';

describe('a consumer without a group in the flow graph', () => {
  const exited: TopicReaderState = {
    clientId: 'kafka-python-3.0.13',
    process: { id: 1, pid: 1, program: 'main.py', folder: '/shop/labeller', isRunning: false },
    status: 'exited',
    lastReceived: undefined,
    topic: 'parcels',
    positions: [{ partition: 0, offset: 0 }],
    unfetchedCount: 1,
  };

  function build(reader: TopicReaderState): FlowGraph {
    const input = createInput(
      { labeller: { reads: ['parcels'] } },
      { topics: { parcels: 1 }, publishers: [] },
    );
    return buildFlowGraph({
      ...input,
      services: [{ name: 'labeller', root: '/shop', folder: 'labeller' }],
      cluster: input.cluster && { ...input.cluster, readers: [reader] },
    });
  }

  it('confirms the arrow of its service, and shows the exit', () => {
    const graph = build(exited);
    assert.deepEqual(
      graph.edges.map(({ isSeen, readers }) => [isSeen, readers]),
      [[true, [exited]]],
    );
    assert.equal(findService(graph, 'labeller')?.processState, 'exited');
  });

  it('shows a tool only while it is connected', () => {
    const tool = { ...exited, clientId: 'kcat', process: undefined };
    assert.equal(build({ ...tool, status: 'fetching' }).edges.length, 2);
    assert.equal(build({ ...tool, status: 'disconnected' }).edges.length, 1);
  });
});
