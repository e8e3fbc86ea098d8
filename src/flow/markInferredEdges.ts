/** Marks the edges that come only from library code which the service may not run. */
import { addTo } from '../base/multimap.ts';
import type { FlowEdge, ServiceNode } from './flowGraph.ts';
import { toEdgeId } from './flowIds.ts';
import type { FlowInput } from './flowInput.ts';

export function markInferredEdges(
  locations: FlowInput['locations'],
  edges: readonly FlowEdge[],
  services: readonly ServiceNode[],
): { edges: FlowEdge[]; services: readonly ServiceNode[] } {
  const usesByEdge = new Map<string, FlowInput['locations'][number][]>();
  for (const use of locations) {
    const { service, act, name } = use;
    if (act !== 'named')
      addTo(usesByEdge, toEdgeId(`service:${service}`, act === 'writes' ? 'publishes' : act, name), use);
  }
  const topicsByService = new Map<string, string[]>();
  const marked = edges.map((edge) => {
    const uses = usesByEdge.get(edge.id);
    const isObserved = edge.isSeen || edge.lastSeenAt !== undefined;
    if (isObserved || !uses?.every(({ isServiceInferred }) => isServiceInferred)) return edge;
    for (const { name } of uses) addTo(topicsByService, edge.service, name);
    return { ...edge, isInferred: true };
  });
  return {
    edges: marked,
    services: services.map((service) => ({
      ...service,
      inferredTopics: [...new Set(topicsByService.get(service.id))].sort(),
    })),
  };
}
