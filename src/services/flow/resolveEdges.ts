/** Collects the evidence for each candidate edge, and applies the order of evidence to it. */

import type { ServiceLocation } from '../../analysis/workspace/model/topicMap.ts';
import { addTo } from '../../base/collections/multimap.ts';
import type { CodeIndex } from './codeIndex.ts';
import { selectEdge } from './evidence.ts';
import type { FlowEdge, ServiceNode } from './flowGraph.ts';
import { toEdgeId } from './flowIds.ts';
import { directionByKind } from './memory/observation.ts';

/** Also sets the `inferredTopics` of the services. */
export function resolveEdges(
  { processes: { locations, remembered } }: CodeIndex,
  candidates: readonly FlowEdge[],
  deniedIds: ReadonlySet<string>,
  services: readonly ServiceNode[],
): { edges: FlowEdge[]; services: readonly ServiceNode[] } {
  const usesByEdge = new Map<string, ServiceLocation[]>();
  for (const use of locations) {
    const { service, act, name } = use;
    if (act !== 'named')
      addTo(usesByEdge, toEdgeId(`service:${service}`, act === 'writes' ? 'publishes' : act, name), use);
  }
  const timesByEdge = new Map<string, number>();
  for (const { service, kind, topic, seenAt } of remembered) {
    const id = toEdgeId(`service:${service}`, directionByKind[kind], topic);
    timesByEdge.set(id, Math.max(seenAt, timesByEdge.get(id) ?? 0));
  }
  const topicsByService = new Map<string, string[]>();
  const edges = candidates.flatMap((candidate) => {
    const { id, service } = candidate;
    const uses = usesByEdge.get(id) ?? [];
    const edge = selectEdge(candidate, {
      isDenied: deniedIds.has(id),
      lastSeenAt: timesByEdge.get(id),
      uses,
    });
    if (edge?.isInferred) for (const { name } of uses) addTo(topicsByService, service, name);
    return edge ?? [];
  });
  return {
    edges,
    services: services.map((service) => ({
      ...service,
      inferredTopics: [...new Set(topicsByService.get(service.id))].sort(),
    })),
  };
}
