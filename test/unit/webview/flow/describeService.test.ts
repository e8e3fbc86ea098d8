import assert from 'node:assert/strict';
import type { ServiceNode } from '../../../../src/services/flow/flowGraph.ts';
import { describeService } from '../../../../webview/flow/describeService.ts';
import { service } from './picture/graphs.ts';

const idle: ServiceNode = { ...service('orders'), state: 'unknown', consumerCount: 0 };

describe('the status of a service in the Flow table', () => {
  it('is "only in the code" until the cluster has seen one of its clients or groups', () => {
    const seen = [{ id: 'orders-1', match: 'sameTopics' }] as const;
    assert.equal(describeService(idle), 'only in the code');
    assert.equal(describeService({ ...idle, clients: seen }), 'state unknown');
    assert.equal(describeService({ ...idle, groups: seen }), 'state unknown');
  });

  it("distinguishes Eddy's own publisher from a client outside the workspace", () => {
    const client: ServiceNode = { ...idle, origin: 'client', state: 'running' };
    assert.equal(describeService(client), 'running · code unknown');
    assert.equal(describeService({ ...client, isEddy: true }), 'your messages');
  });

  it('shows the state of a connector, or else whether its clients are connected', () => {
    const connector: ServiceNode = { ...idle, origin: 'connector', state: 'running' };
    assert.equal(describeService({ ...connector, connectorState: 'PAUSED' }), 'paused · connector');
    assert.equal(describeService(connector), 'connected · connector');
  });
});
