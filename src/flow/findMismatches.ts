/** Selects the mismatched topics that Flow marks. */
import type { FlowEdge, ServiceNode } from './flowGraph.ts';
import { toTopicNodeId } from './flowIds.ts';
import type { FlowInput } from './flowInput.ts';
import { isToolId } from './owner.ts';

/**
 * Returns the other topic of each pair, by topic name. A pair is omitted if the traffic shows an application
 * on a side that the code lacks.
 */
export function findMismatches(
  pairs: FlowInput['mismatches'],
  edges: readonly FlowEdge[],
  services: readonly ServiceNode[],
): ReadonlyMap<string, string> {
  const toolIds = new Set(
    services.filter(({ isEddy, name }) => isEddy || isToolId(name)).map(({ id }) => id),
  );
  const sides = new Set(
    edges
      .filter(({ service }) => !toolIds.has(service))
      .map(({ direction, topic }) => `${direction} ${topic}`),
  );
  const hasBothSides = (topic: string) =>
    ['publishes', 'reads'].every((direction) => sides.has(`${direction} ${toTopicNodeId(topic)}`));
  return new Map(pairs.filter((pair) => !pair.some(hasBothSides)));
}
