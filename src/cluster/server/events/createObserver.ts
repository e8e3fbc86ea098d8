/** Forwards the events of the cluster to the monitor, the event log and the host's log. */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { englishLocalizer } from '../../../base/localizer.ts';
import type { ClusterObserver } from '../../broker/clusterObserver.ts';
import { isInternalTopic } from '../../broker/internalTopics.ts';
import { describeRemoval } from '../../diagnosis/describeRemoval.ts';
import type { ClusterMonitor } from '../monitor/clusterMonitor.ts';
import type { OwnMessages } from '../ownMessages.ts';
import type { ServerHost } from '../serverHost.ts';
import { ClusterEventLog, formatStraysMessage } from './clusterEventLog.ts';

/** Retention applies to each partition, and to a busy topic at every check. */
const expiryLogIntervalMs = 3_600_000;
const maxExpiredTopics = 10_000;
const maxDropLines = 10_000;

export function createEventLog(
  server: { readonly monitor: ClusterMonitor },
  host: Pick<ServerHost, 'event' | 'log'>,
  now: () => number,
): ClusterEventLog {
  return new ClusterEventLog(
    {
      event: (event) => {
        if (event.type === 'topic' && event.change === 'deleted') server.monitor.onTopicDeleted(event.topic);
        host.event?.(event);
      },
      line: (line) => host.log(line),
    },
    now,
  );
}

/** @param server Its members are read at each event, because they are created after the cluster. */
export function createObserver(
  server: { readonly monitor: ClusterMonitor; readonly ownMessages: OwnMessages },
  eventLog: ClusterEventLog,
  host: Pick<ServerHost, 'log' | 'hasSeedFiles'>,
): ClusterObserver {
  const expiryLoggedAt = new BoundedMap<string, number>(maxExpiredTopics);
  const loggedDrops = new BoundedMap<string, true>(maxDropLines);
  return {
    requestReceived: (request) => {
      const onResponse = server.monitor.onRequest(request);
      const onMemberResponse = server.monitor.groups.consumers.onRequest(request);
      return (response) => {
        onMemberResponse?.(response);
        onResponse?.(response);
      };
    },
    requestUnsupported: (connection, header, api) => server.monitor.onUnsupported(connection, header, api),
    connectionClosed: (connection, cause) => {
      server.monitor.groups.consumers.onConnectionClosed(connection, cause === 'broker');
      server.monitor.onConnectionClosed(connection, cause === 'broker');
    },
    batchAppended: (batch) => {
      server.ownMessages.onBatchAppended(batch);
      server.monitor.onBatchAppended(batch);
    },
    replicaRoleChanged: (nodeId, topicId, partition) =>
      server.ownMessages.copyToReplica(nodeId, topicId, partition),
    offsetChanged: (change) => server.monitor.onOffsetChanged(change),
    messagesExpired: (topic, cause) => {
      if (isInternalTopic(topic)) return;
      if (Date.now() - (expiryLoggedAt.get(topic) ?? 0) < expiryLogIntervalMs) return;
      expiryLoggedAt.set(topic, Date.now());
      const removal = { cause, hasSeedFiles: host.hasSeedFiles };
      host.log(`topic ${topic}: ${describeRemoval(removal, englishLocalizer)}`);
    },
    deadLetterDropped: (groupId, reason) => {
      const line = `group ${groupId}: dropped a dead letter. ${reason}`;
      if (loggedDrops.get(line) === undefined) host.log(line);
      loggedDrops.set(line, true);
    },
    groupEvent: (event) => {
      server.monitor.onGroupEvent(event);
      eventLog.recordGroupEvent(event);
    },
    groupLoaded: (group) => server.monitor.groups.consumers.onGroupLoaded(group),
    clientHeld: (event) => eventLog.recordClientHeld(event),
    topicAutoCreated: (name, clientId) => {
      eventLog.recordAutoCreate(name, clientId);
      if (clientId !== undefined) server.monitor.onTopicAutoCreated(name, clientId);
    },
    strayLogsMoved: (nodeId, names) => host.log(formatStraysMessage(nodeId, names), 'movedAside'),
  };
}
