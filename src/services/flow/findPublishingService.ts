/** Finds the name under which the graph shows the publisher of a message. */
import type { FlowGraph } from './flowGraph.ts';
import { toTopicNodeId } from './flowIds.ts';
import { findOnly } from './owner.ts';

/** Returns undefined for an inference, and if several services publish to the topic with this client ID. */
export function findPublishingService(
  { nodes, edges }: FlowGraph,
  topic: string,
  clientId: string,
): string | undefined {
  const topicId = toTopicNodeId(topic);
  const seen = edges.filter(
    (edge) => edge.topic === topicId && edge.direction === 'publishes' && edge.isSeen,
  );
  const serviceIds = new Set(seen.map(({ service }) => service));
  const candidates = nodes.flatMap((node) => {
    if (node.type !== 'service' || !serviceIds.has(node.id)) return [];
    return node.clients.filter(({ id }) => id === clientId).map(({ match }) => ({ name: node.name, match }));
  });
  const only = findOnly(candidates);
  return only?.match === 'process' || only?.match === 'assigned' ? only.name : undefined;
}
