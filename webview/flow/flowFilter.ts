/** Matches the names in the graph against the filter, which is a part of a name in any letter case. */
import type { FlowNode } from '../../src/views/dashboard/dashboardProtocol.ts';

export function matchesAny(names: readonly (string | undefined)[], filter: string): boolean {
  const text = filter.trim().toLowerCase();
  return text === '' || names.some((name) => name?.toLowerCase().includes(text));
}

/** A node also matches by the names of its groups, clients and folded topics. */
export function matchesNode(node: FlowNode, filter: string): boolean {
  const ids = node.type === 'service' ? [...node.groups, ...node.clients].map(({ id }) => id) : [];
  return matchesAny([node.name, ...ids, ...node.foldedTopics.map(({ name }) => name)], filter);
}
