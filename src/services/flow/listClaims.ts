/** Lists the results that the user can hide as incorrect at a node or an edge. */
import type { Claim } from '../../analysis/workspace/model/claim.ts';
import type { FlowGraph, FlowNode } from './flowGraph.ts';

/** Returns the edge with this ID, or the node's edges followed by the node. */
export function listClaims(
  { nodes, edges }: FlowGraph,
  id: string,
  includesInferred: boolean,
): readonly Claim[] {
  const nodesById = new Map(nodes.map((node) => [node.id, node]));
  // Several programs of one service can have the same arrow.
  const arrows = new Map<string, Claim>();
  for (const edge of edges) {
    if (![edge.id, edge.service, edge.topic].includes(id)) continue;
    if (edge.isInferred && !includesInferred) continue;
    const service = getServiceName(nodesById.get(edge.service));
    const topic = nodesById.get(edge.topic)?.name;
    if (service === undefined || topic === undefined) continue;
    const role = edge.direction === 'publishes' ? 'writes' : edge.direction;
    arrows.set(`${service} ${role} ${topic}`, { kind: 'arrow', service, role, topic });
  }
  const claims = [...arrows.values()];
  const node = nodesById.get(id);
  const service = getServiceName(node);
  if (service !== undefined) claims.push({ kind: 'service', service });
  if (node?.type === 'topic') claims.push({ kind: 'topic', topic: node.name });
  return claims;
}

function getServiceName(node: FlowNode | undefined): string | undefined {
  if (node?.type !== 'service' || node.origin !== 'code') return undefined;
  return node.parent ?? node.name;
}
