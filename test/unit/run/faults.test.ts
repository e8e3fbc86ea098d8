/** Tests that a run undoes its faults when it ends. */
import assert from 'node:assert/strict';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { type FaultRequest, RunFaults } from '../../../src/run/faults.ts';
import type { NodeStatus } from '../../../src/server/control.ts';

describe('RunFaults', () => {
  it('restores the fault that a broker had before the run', async () => {
    let networkFault: NodeStatus['networkFault'] = { kind: 'slow', delayMs: 50 };
    const requests: FaultRequest[] = [];
    const brokers = {
      nodes: () => [{ nodeId: 1, state: 'running', networkFault } as NodeStatus],
      changeNode: async (request: FaultRequest) => {
        requests.push(request);
        networkFault = { kind: 'isolated' };
      },
    };
    const faults = new RunFaults(brokers, {} as ClusterService);
    await faults.apply({ verb: 'isolate', broker: 1 }, new AbortController().signal);
    await faults.undo();
    assert.deepEqual(requests.slice(1), [{ type: 'slowNode', nodeId: 1, delayMs: 50 }]);
  });
});
