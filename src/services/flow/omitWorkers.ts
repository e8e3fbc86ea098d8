/** Removes the traffic that Connect's workers and schema registries need for their own coordination. */
import { parseConnectClientId } from '../../cluster/diagnosis/connect/parseConnectClientId.ts';
import { findRoleByClient } from '../../cluster/diagnosis/connect/topicRole.ts';
import { isElectionGroup } from '../../cluster/diagnosis/isElectionGroup.ts';
import { ConnectorIndex, findClientConnector } from './connectorIndex.ts';
import type { FlowCluster, FlowGroup, FlowInput, FlowPublisher } from './flowInput.ts';

/** Also removes the process of each connector. It is the worker, which can run in the folder of a service. */
export function omitWorkers(input: FlowInput): FlowInput {
  const { cluster } = input;
  if (cluster === undefined) return input;
  const connectors = new ConnectorIndex(cluster);
  const groups = cluster.groups
    .filter((group) => !isElectionGroup(group) && !isSchemaHistoryGroup(group))
    .map((group) => (connectors.findByGroup(group) ? { ...group, processes: undefined } : group));
  return { ...input, cluster: { ...cluster, groups, publishers: omitWorkerClients(cluster) } };
}

/** Debezium reads its schema history in a group that is named like the client, and commits no offsets. */
function isSchemaHistoryGroup({ groupId, members }: FlowGroup): boolean {
  if (parseConnectClientId(groupId)?.kind !== 'schemaHistory') return false;
  return members.every(({ clientId }) => clientId === groupId);
}

function omitWorkerClients({ groups, publishers, connect }: FlowCluster): FlowCluster['publishers'] {
  const workerGroups = groups.filter(({ protocolType }) => protocolType === 'connect');
  const groupIds = workerGroups.map(({ groupId }) => groupId);
  const clientIds = new Set([
    ...groupIds.map((groupId) => `${groupId}-shared-admin`),
    ...workerGroups.flatMap(({ members }) => members.map(({ clientId }) => clientId)),
  ]);
  const topics = new Set(connect?.workerTopics.map(({ topic }) => topic));
  const isWorkerClient = ({ clientId, topic = '' }: FlowPublisher): boolean =>
    topics.has(topic) || clientIds.has(clientId) || findRoleByClient(clientId, groupIds) !== undefined;
  return publishers
    ?.filter((publisher) => !isWorkerClient(publisher))
    .map((publisher) =>
      findClientConnector(publisher.clientId) ? { ...publisher, process: undefined } : publisher,
    );
}
