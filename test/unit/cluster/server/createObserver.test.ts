import assert from 'node:assert/strict';
import type { ClientRequest } from '../../../../src/cluster/broker/clusterObserver.ts';
import type { ClusterEventLog } from '../../../../src/cluster/server/clusterEventLog.ts';
import { createObserver } from '../../../../src/cluster/server/createObserver.ts';
import type { ClusterMonitor } from '../../../../src/cluster/server/monitor/clusterMonitor.ts';

describe('createObserver', () => {
  it('reports a deletion again at its response, because the first save may have preceded it', () => {
    const events: string[] = [];
    const monitor = { onRequest: () => () => events.push('response') } as unknown as ClusterMonitor;
    const host = { log: () => {}, onUserDeletion: () => events.push('deletion') };
    const observer = createObserver(() => monitor, {} as ClusterEventLog, host);
    const onResponse = observer.requestReceived?.({ api: { name: 'DeleteTopics' } } as ClientRequest);
    onResponse?.({});
    assert.deepEqual(events, ['deletion', 'response', 'deletion']);
  });
});
