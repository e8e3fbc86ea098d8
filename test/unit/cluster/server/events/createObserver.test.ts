import assert from 'node:assert/strict';
import type { ClientRequest } from '../../../../../src/cluster/broker/clusterObserver.ts';
import type { ClusterEventLog } from '../../../../../src/cluster/server/events/clusterEventLog.ts';
import { createObserver } from '../../../../../src/cluster/server/events/createObserver.ts';
import type { ClusterMonitor } from '../../../../../src/cluster/server/monitor/clusterMonitor.ts';
import type { OwnMessages } from '../../../../../src/cluster/server/ownMessages.ts';

function deleteTopic(clientId: string): readonly string[] {
  const events: string[] = [];
  const groups = { consumers: { onRequest: () => undefined } };
  const monitor = { groups, onRequest: () => () => events.push('response') } as unknown as ClusterMonitor;
  const host = { log: () => {}, onUserDeletion: () => events.push('deletion') };
  const observer = createObserver({ monitor, ownMessages: {} as OwnMessages }, {} as ClusterEventLog, host);
  const onResponse = observer.requestReceived?.({ api: { name: 'DeleteTopics' }, clientId } as ClientRequest);
  onResponse?.({});
  return events;
}

describe('createObserver', () => {
  it('reports a deletion again at its response, because the first save may have preceded it', () => {
    assert.deepEqual(deleteTopic('eddy'), ['deletion', 'response', 'deletion']);
  });

  it('does not report the deletion of an application', () => {
    assert.deepEqual(deleteTopic('shop'), ['response']);
  });
});
