/** Tests which temporary groups lose their node in Flow. */
import assert from 'node:assert/strict';
import type { FlowReading, ServiceNode } from '../../../../src/services/flow/flowGraph.ts';
import { foldGroups, listFoldedGroups } from '../../../../webview/flow/foldGroups.ts';
import { graphOf, groupReading, serviceNode } from '../fixtures/flowGraphs.ts';

const silent = { state: 'running', processState: 'silent' } as const;
const exited = { state: 'notRunning', processState: 'exited' } as const;
const timedOut = {
  needsAttention: true,
  fact: { type: 'departed', cause: 'session-timeout', at: 0 } as FlowReading['fact'],
};

function hasNode(process: Partial<ServiceNode>, change: Partial<FlowReading>): boolean {
  const reading = groupReading('run', 'orders', { status: 'stopped', ...change });
  const node = serviceNode('run', { origin: 'group', groups: [{ id: 'run', match: undefined }], ...process });
  const graph = graphOf([reading], [node]);
  return foldGroups(graph, listFoldedGroups(graph, ['run'], '', [])).nodes.some(({ id }) => id === node.id);
}

describe('a temporary group in Flow', () => {
  it('loses its node after an orderly stop, although its process still runs', () => {
    assert.equal(hasNode(silent, {}), false);
  });

  it('retains its node after a timeout, until its process exits', () => {
    assert.deepEqual([hasNode(silent, timedOut), hasNode(exited, timedOut)], [true, false]);
  });
});
