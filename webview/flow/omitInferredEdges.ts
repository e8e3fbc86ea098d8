/** Hides the arrows that are only inferred from a dependency on a library. */
import type { FlowEdge, FlowGraph, FlowNode } from '../../src/views/dashboard/dashboardProtocol.ts';

/** Also omits the nodes for which these arrows are the only evidence. */
export function omitInferredEdges<Graph extends Pick<FlowGraph, 'nodes' | 'edges'>>(graph: Graph): Graph {
  const edges = graph.edges.filter(({ isInferred }) => !isInferred);
  if (edges.length === graph.edges.length) return graph;
  const connectedBefore = collectNodeIds(graph.edges);
  const connected = collectNodeIds(edges);
  const nodes = graph.nodes
    .filter((node) => connected.has(node.id) || !connectedBefore.has(node.id) || hasOwnEvidence(node))
    .map((node) => (node.type === 'service' ? { ...node, inferredTopics: [] } : node));
  return { ...graph, nodes, edges };
}

function collectNodeIds(edges: readonly FlowEdge[]): ReadonlySet<string> {
  return new Set(edges.flatMap(({ service, topic }) => [service, topic]));
}

function hasOwnEvidence(node: FlowNode): boolean {
  if (node.needsAttention) return true;
  if (node.type === 'topic') return node.state === 'exists';
  const { groups, clients, unresolvedUses = [] } = node;
  return groups.length + clients.length > 0 || unresolvedUses.some(({ isInferred }) => !isInferred);
}
