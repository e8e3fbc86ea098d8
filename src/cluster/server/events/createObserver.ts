/** Forwards the events of the cluster to the monitor, the event log and the host's log. */
import type { ClusterObserver } from '../../broker/clusterObserver.ts';
import type { ClusterMonitor } from '../monitor/clusterMonitor.ts';
import type { ServerHost } from '../serverHost.ts';
import { isUserDeletion } from '../storage/isUserDeletion.ts';
import { type ClusterEventLog, formatStraysMessage } from './clusterEventLog.ts';

/** @param getMonitor returns the monitor, which is created after the cluster */
export function createObserver(
  getMonitor: () => ClusterMonitor,
  eventLog: ClusterEventLog,
  host: Pick<ServerHost, 'log' | 'onUserDeletion'>,
): ClusterObserver {
  return {
    requestReceived: (request) => {
      const onResponse = getMonitor().onRequest(request);
      if (!isUserDeletion(request)) return onResponse;
      host.onUserDeletion?.();
      return (response) => {
        onResponse?.(response);
        host.onUserDeletion?.();
      };
    },
    requestUnsupported: (connection, header, api) => getMonitor().onUnsupported(connection, header, api),
    connectionClosed: (connection, cause) => getMonitor().onConnectionClosed(connection, cause === 'broker'),
    batchAppended: (batch) => getMonitor().onBatchAppended(batch),
    offsetChanged: (change) => getMonitor().onOffsetChanged(change),
    groupEvent: (event) => {
      getMonitor().onGroupEvent(event);
      eventLog.recordGroupEvent(event);
    },
    clientHeld: (event) => eventLog.recordClientHeld(event),
    topicAutoCreated: (name, clientId) => {
      eventLog.recordAutoCreate(name, clientId);
      if (clientId !== undefined) getMonitor().onTopicAutoCreated(name, clientId);
    },
    strayLogsMoved: (nodeId, names) => host.log(formatStraysMessage(nodeId, names), 'movedAside'),
  };
}
