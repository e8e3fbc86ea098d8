/** Limits the graph to a size that can be drawn, and extracts its structure for the layout. */
import type { FlowEdge, FlowGraph, FlowNode } from '../../../src/views/dashboard/dashboardProtocol.ts';
import type { LayoutEdge, LayoutNode, LayoutRequest } from './flowLayout.ts';
import { splitName } from './splitName.ts';

export type PictureGraph = Pick<FlowGraph, 'nodes' | 'edges'>;

/** Above these limits, the layout takes seconds, and rendering blocks the page. */
export const maxDrawnNodes = 100;
export const maxDrawnEdges = 160;

/** The line below the name fits into these widths. */
const minNodeWidths = { service: 136, topic: 164 } as const;
const maxNodeWidth = 310;

/**
 * Removes Eddy's own publisher, whose node would rearrange the picture when the user publishes a message.
 * `publishedTopics` has the node IDs of its topics, which get a tag instead.
 */
export function omitOwnPublisher({
  nodes,
  edges,
}: PictureGraph): PictureGraph & { readonly publishedTopics: ReadonlySet<string> } {
  const own = nodes.find((node) => node.type === 'service' && node.isEddy && node.origin === 'client');
  return {
    nodes: nodes.filter((node) => node !== own),
    edges: edges.filter(({ service }) => service !== own?.id),
    publishedTopics: new Set(edges.filter(({ service }) => service === own?.id).map(({ topic }) => topic)),
  };
}

/** Keeps the problems first, then their neighbours, other connected nodes, and unconnected nodes. */
export function limitGraph(graph: PictureGraph): PictureGraph {
  const nodeIds = new Set(graph.nodes.map(({ id }) => id));
  const edges = graph.edges.filter(({ service, topic }) => nodeIds.has(service) && nodeIds.has(topic));
  if (nodeIds.size <= maxDrawnNodes && edges.length <= maxDrawnEdges) return { nodes: graph.nodes, edges };

  const problems = new Set(graph.nodes.filter((node) => node.needsAttention).map(({ id }) => id));
  const getPriority = (edge: FlowEdge): number => {
    if (edge.readings.some((reading) => reading.needsAttention)) return 2;
    return Number(problems.has(edge.service) || problems.has(edge.topic));
  };
  const drawn = new Set([...problems].slice(0, maxDrawnNodes / 2));
  const drawnEdges = new Set<FlowEdge>();
  for (const edge of edges.toSorted((a, b) => getPriority(b) - getPriority(a))) {
    const added = [edge.service, edge.topic].filter((id) => !drawn.has(id));
    if (drawnEdges.size === maxDrawnEdges || drawn.size + added.length > maxDrawnNodes) continue;
    for (const id of added) drawn.add(id);
    drawnEdges.add(edge);
  }
  // A connected node without its edges would look unused, so it is omitted.
  const connected = new Set(edges.flatMap(({ service, topic }) => [service, topic]));
  for (const id of nodeIds) {
    if (drawn.size < maxDrawnNodes && !connected.has(id)) drawn.add(id);
  }
  return {
    nodes: graph.nodes.filter(({ id }) => drawn.has(id)),
    edges: edges.filter((edge) => drawnEdges.has(edge)),
  };
}

/** `measureName` returns the width of a node's name in pixels. */
export function toLayoutRequest(graph: PictureGraph, measureName: (name: string) => number): LayoutRequest {
  const toLayoutNode = ({ id, type, name }: FlowNode): LayoutNode => {
    const padding = type === 'topic' ? 36 : 24;
    const getWidth = (text: string): number =>
      Math.max(minNodeWidths[type], 2 * Math.ceil((measureName(text) + padding) / 2));
    const minWidth = Math.min(maxNodeWidth, Math.max(...splitName(name).map(getWidth)));
    return { id, minWidth, oneLineWidth: getWidth(name), isRound: type === 'topic' };
  };
  return {
    nodes: graph.nodes.map(toLayoutNode),
    edges: graph.edges.map(toLayoutEdge),
  };
}

function toLayoutEdge({ id, service, topic, direction }: FlowEdge): LayoutEdge {
  const [from, to] = direction === 'reads' ? [topic, service] : [service, topic];
  return { id, from, to, hasLabel: direction === 'reads', hasArrowhead: direction !== 'unknown' };
}
