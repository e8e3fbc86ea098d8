import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import type { LayoutRequest } from '../../../../../webview/flow/picture/flowLayout.ts';
import { layOutFlow } from '../../../../../webview/flow/picture/layOutFlow.ts';
import { LayoutQueue } from '../../../../../webview/flow/picture/layoutQueue.ts';
import { clusterLifetime } from '../../../../../webview/page/lifetime.ts';

const requestOf = (id: string): LayoutRequest => ({
  nodes: [{ id, minWidth: 100, oneLineWidth: 100, isRound: true }],
  edges: [],
});

describe('LayoutQueue', () => {
  it('skips unchanged and superseded requests', async () => {
    const computed: unknown[] = [];
    const queue = new LayoutQueue(async (request) => {
      computed.push(request.nodes[0]?.id);
      return layOutFlow(request);
    });
    for (const id of 'abc') queue.request(requestOf(id));
    await setImmediate();
    queue.request(requestOf('c'));
    assert.deepEqual(computed, ['a', 'c']);
    assert.ok(queue.state.value.layout?.nodes.has('c'));
  });

  it('drops the layout with its cluster, and computes an equal graph again', async () => {
    const queue = new LayoutQueue(async (request) => layOutFlow(request));
    queue.request(requestOf('a'));
    await setImmediate();
    clusterLifetime.end();
    assert.deepEqual(Object.keys(queue.state.value), []);
    queue.request(requestOf('a'));
    await setImmediate();
    assert.ok(queue.state.value.layout?.nodes.has('a'));
  });

  it('reports a failure, and recovers with the next graph', async () => {
    const queue = new LayoutQueue(async (request) => {
      if (request.nodes[0]?.id === 'a') throw new Error('no worker');
      return layOutFlow(request);
    });
    queue.request(requestOf('a'));
    await setImmediate();
    assert.deepEqual(queue.state.value, { error: 'no worker' });
    queue.request(requestOf('b'));
    await setImmediate();
    assert.deepEqual(Object.keys(queue.state.value), ['layout']);
  });
});
