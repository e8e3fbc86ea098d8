/** Finds the nodes and edges that published or traced messages have passed. */
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import type { GroupDelivery } from '../../cluster/diagnosis/history/messageHistory.ts';
import type { PartitionProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import type { FlowEdge, FlowGraph, FlowNode } from './flowGraph.ts';
import { eddyNodeId } from './flowIds.ts';
import type { FlowGroup } from './flowInput.ts';
import { findOnly } from './owner.ts';

export interface PathMessage extends TopicPartition {
  readonly offset: number;
  /** True if Eddy has published the message. */
  readonly isFromEddy?: boolean | undefined;
  /**
   * The client ID of the publisher, which only an Eddy cluster reports. Without it, the publisher is
   * inferred.
   */
  readonly clientId?: string | undefined;
  readonly deliveries: readonly GroupDelivery[];
}

/**
 * Returns the sorted IDs. Call it again after each update, because groups receive a message later.
 * @param messages the published message, or the hits of a trace in time order
 */
export function findFlowPath(
  graph: FlowGraph,
  groups: readonly FlowGroup[],
  messages: readonly PathMessage[],
): { readonly nodeIds: readonly string[]; readonly edgeIds: readonly string[] } {
  const nodesByTopic = indexByTopic(graph.nodes);
  const edgesByTopic = Map.groupBy(graph.edges, (edge) => edge.topic);
  const progressByGroup = new Map(
    groups.map(({ groupId, progress }) => [groupId, progress?.partitions ?? []]),
  );
  const nodeIds = new Set<string>();
  const edgeIds = new Set<string>();
  for (const message of messages) {
    const node = nodesByTopic.get(message.topic);
    if (node === undefined) continue;
    nodeIds.add(node.id);
    const edges = edgesByTopic.get(node.id) ?? [];
    const receivers = new Set(
      message.deliveries
        .filter((delivery) => hasReceived(delivery, message, progressByGroup.get(delivery.group)))
        .map(({ group }) => group),
    );
    const passed = edges.filter(({ readings }) =>
      readings.some(({ groupId, foldedGroups = [] }) =>
        [groupId, ...foldedGroups].some((id) => receivers.has(id)),
      ),
    );
    const publisher = node.name === message.topic ? findPublisher(graph, edges, message, nodeIds) : undefined;
    for (const { id, service } of passed.concat(publisher ?? [])) {
      edgeIds.add(id);
      nodeIds.add(service);
    }
  }
  return { nodeIds: [...nodeIds].sort(), edgeIds: [...edgeIds].sort() };
}

function indexByTopic(nodes: readonly FlowNode[]): ReadonlyMap<string, FlowNode> {
  const index = new Map<string, FlowNode>();
  for (const node of nodes) {
    if (node.type === 'topic') index.set(node.name, node);
    for (const { name } of node.foldedTopics) index.set(name, node);
  }
  return index;
}

function hasReceived(
  delivery: GroupDelivery,
  message: PathMessage,
  partitions: readonly PartitionProgress[] = [],
): boolean {
  if (delivery.copies !== undefined) return true;
  if (delivery.count !== undefined) return delivery.count > 0;
  // The deliveries are unknown, so the offsets decide.
  const { offset } = message;
  const { fact, position = 0 } = partitions.find((item) => isSamePartition(item, message)) ?? {};
  if (fact?.type === 'beyondEnd') return false;
  if (fact?.type === 'startedLate' && offset < fact.offset) return false;
  if (fact?.type === 'skippedAhead' && offset >= fact.committed && offset < fact.offset) return false;
  return delivery.state === 'committed' || offset < position;
}

/**
 * Among several possible publishers, the only one that has received an earlier
 * message of the path is assumed. Otherwise none is marked.
 */
function findPublisher(
  { nodes, publishersFrom }: FlowGraph,
  edges: readonly FlowEdge[],
  { isFromEddy, clientId }: PathMessage,
  passedIds: ReadonlySet<string>,
): FlowEdge | undefined {
  const all = edges.filter(({ direction }) => direction === 'publishes');
  if (isFromEddy) return all.find(({ service }) => service === eddyNodeId);
  const seen = all.filter(({ isSeen }) => isSeen);
  const hasClient = ({ service }: FlowEdge) =>
    nodes.some(
      (node) =>
        node.id === service && node.type === 'service' && node.clients.some(({ id }) => id === clientId),
    );
  const possible = seen.length > 0 && publishersFrom === 'traffic' ? seen : all;
  const candidates = clientId === undefined ? possible : seen.filter(hasClient);
  return findOnly(candidates) ?? findOnly(candidates.filter(({ service }) => passedIds.has(service)));
}
