/** Executes the requests that a running cluster accepts from its host and through its Kafka ports. */
import type { ClusterRequest, ClusterResponse, NodeRequest } from '../control.ts';
import type { EventBatcher } from '../events/eventBatcher.ts';
import type { KafkaServer } from '../server.ts';
import { applyNodeRequest } from './nodeRequests.ts';

type Timeline = Pick<EventBatcher, 'addEvent' | 'removeEvent'>;

/** @throws RangeError if the request is invalid, or PortUnavailableError if a node cannot start */
export async function handleClusterRequest(
  server: KafkaServer,
  request: ClusterRequest,
  timeline?: Timeline,
): Promise<ClusterResponse> {
  const { inspector, monitor } = server;
  const { groups, changes } = monitor;
  switch (request.type) {
    case 'checkGroup':
      return { type: 'groupChecked', obstacle: groups.findObstacle(request.condition) };
    case 'listStoppedMembers':
      return { type: 'stoppedMembers', ...groups.consumers.judgeGroup(request.groupId) };
    case 'declareStopped':
      groups.consumers.declareStopped(request.groupId, request.memberId);
      return { type: 'done' };
    case 'readProgress':
      if (request.since !== undefined) return { type: 'changes', changes: changes.read(request.since) };
      return {
        type: 'progress',
        groups: await groups.withExactCounts(() => groups.readProgress(request.groupId)),
      };
    case 'readLag': {
      const periods = groups.lag.recorder.read(request.groupId, request.topic, request.spanMs, Date.now());
      return { type: 'lag', periods };
    }
    case 'readReplicas':
      return { type: 'replicas', partitions: inspector.readReplicas(request.topic, request.partitions) };
    case 'countMessages':
      return {
        type: 'messageCounts',
        counts: await groups.withExactCounts(() => groups.countMessages(request.topics)),
      };
    case 'listOwnRanges':
      return { type: 'ownRanges', ranges: server.ownMessages.listRanges(request.topic) };
    case 'readHistory':
      return { type: 'history', histories: monitor.readHistory(request.partitions) };
    case 'readFailures':
      return { type: 'failures', overview: monitor.readFailures(), now: Date.now() };
    case 'listExceptions':
      return { type: 'exceptions', partitions: monitor.listExceptions(request.topics) };
    case 'diagnose':
      return { type: 'diagnosis', report: await groups.withExactCounts(() => monitor.diagnose()) };
    case 'listClients':
      return { type: 'clients', list: monitor.listClients() };
    case 'listPublishers':
      return {
        type: 'topicPublishers',
        publishers: monitor.listPublishers(),
        membershipHash: changes.hashMembership(),
        members: groups.listMemberProcesses(),
        readers: await groups.withExactCounts(() => monitor.readStandaloneReaders().list()),
      };
    case 'findPublishers':
      return {
        type: 'publishers',
        clientIds: request.positions.map((position) => monitor.findPublisher(position)),
      };
    case 'status': {
      const { nodes, isReady, readyNodeIds, memory, requests, clients, schemaRegistry } = server;
      return { type: 'status', nodes, isReady, readyNodeIds, memory, requests, clients, schemaRegistry };
    }
    case 'advance':
      server.advance(request.by);
      return { type: 'done' };
    case 'holdConsumer':
      server.holds.setConsumer(request);
      return { type: 'done' };
    case 'reset':
      return { type: 'done', keptTopics: await server.resetMessages() };
    default:
      await changeNode(server, request, timeline);
      return { type: 'done' };
  }
}

async function changeNode(
  server: KafkaServer,
  request: NodeRequest,
  timeline: Timeline | undefined,
): Promise<void> {
  // Add the event first, so that the timeline shows the cause before its effects.
  const event = { type: 'nodeAction', at: Date.now(), request } as const;
  timeline?.addEvent(event);
  try {
    await applyNodeRequest(server, request);
  } catch (error) {
    timeline?.removeEvent(event);
    throw error;
  }
}
