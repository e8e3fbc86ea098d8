/** Selects the part of a shared cluster's graph that the picture and the headline describe. */
import type { FlowFocus, FlowGraph, FlowNode, FlowReading } from '../../src/dashboard/dashboardProtocol.ts';

/**
 * Retains the services of the workspace, the focus with its readers, and all warnings about groups and
 * topics. Warnings in the focus come first, so that another team's group does not take the headline.
 */
export function narrowToFocus(graph: FlowGraph, focus: FlowFocus | undefined): FlowGraph {
  if (!focus?.isNarrowed) return graph;
  const topics = new Set(focus.topics);
  const groups = new Set(focus.groups);
  const isRetained = ({ groupId, needsAttention }: FlowReading): boolean =>
    needsAttention || groups.has(groupId);
  const isOwnWarning = ({ groupId, needsAttention }: FlowReading): boolean =>
    needsAttention && groups.has(groupId);
  const isSeed = (node: FlowNode): boolean => {
    if (node.type === 'service') return node.origin === 'code';
    return [node, ...node.foldedTopics].some(({ name }) => topics.has(name));
  };
  const seeds = new Set(graph.nodes.filter(isSeed).map(({ id }) => id));
  const edges = graph.edges.filter(
    ({ service, topic, readings }) => seeds.has(service) || seeds.has(topic) || readings.some(isRetained),
  );
  const readings = graph.readings
    .filter((reading) => seeds.has(reading.service) || isRetained(reading))
    .sort((a, b) => Number(isOwnWarning(b)) - Number(isOwnWarning(a)));
  const ids = new Set([
    ...seeds,
    ...edges.flatMap(({ service, topic }) => [service, topic]),
    ...readings.map(({ service }) => service),
  ]);
  const nodes = graph.nodes.filter((node) => ids.has(node.id) || hasTopicProblem(node));
  return { ...graph, nodes, edges, readings };
}

/** Other teams' dead letters do not count. They are known only for rows that have been on screen. */
function hasTopicProblem(node: FlowNode): boolean {
  return node.type === 'topic' && (node.outage !== undefined || node.problem !== undefined);
}
