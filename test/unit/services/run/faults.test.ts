/** Tests that a run undoes its faults when it ends. */
import assert from 'node:assert/strict';
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import type { NodeRequest, NodeStatus } from '../../../../src/cluster/server/control.ts';
import { RunFaults } from '../../../../src/services/run/faults.ts';

describe('RunFaults', () => {
  it('restores the fault that a broker had before the run', async () => {
    let networkFault: NodeStatus['networkFault'] = { kind: 'slow', delayMs: 50 };
    const requests: NodeRequest[] = [];
    const brokers = {
      nodes: () => [{ nodeId: 1, state: 'running', networkFault } as NodeStatus],
      isRegistryUnavailable: () => false,
      changeNode: async (request: NodeRequest) => {
        requests.push(request);
        networkFault = { kind: 'isolated' };
      },
    };
    const faults = new RunFaults(brokers, {} as ClusterService);
    await faults.apply({ verb: 'isolate', broker: 1 }, new AbortController().signal);
    await faults.undo();
    assert.deepEqual(requests.slice(1), [{ type: 'slowNode', nodeId: 1, delayMs: 50 }]);
  });

  it('has nothing to undo after a rejected step', async () => {
    const brokers = {
      nodes: (): NodeStatus[] => [{ nodeId: 1, port: 1, state: 'running' }],
      isRegistryUnavailable: () => false,
      changeNode: () => Promise.reject(new Error('rejected')),
    };
    const faults = new RunFaults(brokers, {} as ClusterService);
    const fault = { api: 'Fetch', effect: { kind: 'disconnect' } } as const;
    for (const step of [{ verb: 'failRegistry' }, { verb: 'fault', broker: 1, fault }] as const)
      await assert.rejects(faults.apply(step, new AbortController().signal), /rejected/);
    await assert.doesNotReject(faults.undo());
  });

  it('removes its request faults and its registry fault, and restores the faults that it replaced', async () => {
    const replaced = { api: 'Produce', effect: { kind: 'disconnect' }, topic: 'orders' } as const;
    const unrelated = { ...replaced, topic: 'payments' };
    const injected = { ...replaced, effect: { kind: 'duplicate' } } as const;
    const networkFault = { kind: 'isolated' } as const;
    let node: NodeStatus = {
      nodeId: 1,
      port: 1,
      state: 'running',
      networkFault,
      faults: [replaced, unrelated],
    };
    const requests: NodeRequest[] = [];
    const brokers = {
      nodes: () => [node],
      isRegistryUnavailable: () => false,
      changeNode: async (request: NodeRequest) => void requests.push(request),
    };
    const faults = new RunFaults(brokers, {} as ClusterService);
    const { signal } = new AbortController();
    await faults.apply({ verb: 'fault', broker: undefined, fault: injected }, signal);
    await faults.apply({ verb: 'failRegistry' }, signal);
    node = { ...node, faults: [unrelated, injected] };
    await faults.undo();
    assert.deepEqual(requests, [
      { type: 'injectFaultIntoAll', fault: injected },
      { type: 'failRegistry' },
      { type: 'healRegistry' },
      { type: 'healNode', nodeId: 1 },
      { type: 'injectFault', nodeId: 1, fault: replaced },
      { type: 'injectFault', nodeId: 1, fault: unrelated },
      { type: 'isolateNode', nodeId: 1 },
    ]);
  });
});
