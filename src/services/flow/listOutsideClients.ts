/** Lists the groups and publishers that belong to no service of the workspace, with their topics. */
import type { FlowGraph } from './flowGraph.ts';
import { isToolId } from './owner.ts';

export function listOutsideClients({
  nodes,
  edges,
}: Pick<FlowGraph, 'nodes' | 'edges'>): readonly { readonly id: string; readonly topic: string }[] {
  const nodesById = new Map(nodes.map((node) => [node.id, node]));
  return edges.flatMap((edge) => {
    const service = nodesById.get(edge.service);
    const topic = nodesById.get(edge.topic);
    if (service?.type !== 'service' || topic === undefined) return [];
    const isUnassigned = service.origin === 'group' || service.origin === 'client';
    if (!isUnassigned || service.isEddy || isToolId(service.name)) return [];
    return [{ id: service.name, topic: topic.name }];
  });
}
