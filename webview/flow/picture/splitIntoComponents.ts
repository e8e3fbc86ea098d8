/** Finds the connected components of a graph. */
import { groupBy } from './createSegments.ts';
import type { LayoutEdge } from './flowLayout.ts';

/** Returns the edges of each component. The largest component is first. */
export function splitIntoComponents(edges: readonly LayoutEdge[]): LayoutEdge[][] {
  const parents = new Map<string, string>();
  const findRoot = (id: string): string => {
    const parent = parents.get(id) ?? id;
    return parent === id ? id : findRoot(parent);
  };
  for (const { from, to } of edges) parents.set(findRoot(from), findRoot(to));
  return groupBy(edges, ({ from }) => findRoot(from)).sort((a, b) => b.length - a.length);
}
