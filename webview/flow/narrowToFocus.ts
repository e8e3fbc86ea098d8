/** Selects the part of a shared cluster's graph that the picture and the headline describe. */
import type {
  FlowFocus,
  FlowGraph,
  FlowNode,
  FlowReading,
} from '../../src/views/dashboard/dashboardProtocol.ts';

/**
 * Retains the services of the workspace, the focus with its readers, and topics with a problem. Another
 * team's stuck group remains only in `readings`, after the warnings in the focus. A large cluster often has
 * one, and it must not displace the user's application from the picture or the headline.
 */
export function narrowToFocus(graph: FlowGraph, focus: FlowFocus | undefined): FlowGraph {
  if (!focus?.isNarrowed) return graph;
  const topics = new Set(focus.topics);
  const groups = new Set(focus.groups);
  const isSeed = (node: FlowNode): boolean => {
    if (node.type === 'service') return node.origin === 'code';
    return [node, ...node.foldedTopics].some(({ name }) => topics.has(name));
  };
  const seeds = new Set(graph.nodes.filter(isSeed).map(({ id }) => id));
  const isInside = ({ groupId, service }: FlowReading): boolean => groups.has(groupId) || seeds.has(service);
  const edges = graph.edges.filter(
    ({ service, topic, readings }) => seeds.has(service) || seeds.has(topic) || readings.some(isInside),
  );
  const inside = graph.readings.filter(isInside);
  const outside = graph.readings.filter((reading) => reading.needsAttention && !isInside(reading));
  const readings = [...inside, ...outside].sort(
    (a, b) => Number(b.needsAttention) - Number(a.needsAttention),
  );
  const ids = new Set([
    ...seeds,
    ...edges.flatMap(({ service, topic }) => [service, topic]),
    ...inside.map(({ service }) => service),
  ]);
  const nodes = graph.nodes.filter((node) => ids.has(node.id) || hasTopicProblem(node));
  return { ...graph, nodes, edges, readings };
}

/** Other teams' dead letters do not count. They are known only for rows that have been on screen. */
function hasTopicProblem(node: FlowNode): boolean {
  return node.type === 'topic' && (node.outage !== undefined || node.problem !== undefined);
}
