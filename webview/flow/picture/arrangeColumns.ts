/** Runs dagre, which assigns the nodes to columns and reduces the crossings of edges. */
import { Graph, layout } from '@dagrejs/dagre';
import {
  type LayoutEdge,
  type LayoutNode,
  type LayoutRequest,
  nodeHeight,
  type Point,
} from './flowLayout.ts';

export interface ArrangedNode extends LayoutNode {
  readonly column: number;
  readonly y: number;
}

export interface ArrangedEdge extends LayoutEdge {
  readonly left: ArrangedNode;
  readonly right: ArrangedNode;
  /** The y at which the edge crosses each column between its ends, from left to right. */
  readonly lanes: readonly number[];
}

interface Arrangement {
  readonly nodes: readonly ArrangedNode[];
  readonly edges: readonly ArrangedEdge[];
}

/** Arranges the nodes that have an edge. */
export function arrangeColumns({ nodes, edges }: LayoutRequest): Arrangement {
  const connected = sortConnectedNodes({ nodes, edges });
  if (connected.length === 0) return { nodes: [], edges: [] };
  const backEdges = findBackEdges(connected, edges);
  // Dagre uses IDs as object keys, so it gets indexes instead of names such as `constructor`.
  const keys = new Map(connected.map(({ id }, index) => [id, `n${index}`]));
  const getKey = (id: string): string => keys.get(id) ?? '';
  const graph = new Graph({ multigraph: true });
  graph.setGraph({ rankdir: 'LR', nodesep: 22, edgesep: 18 });
  // Only the order of the columns is used, so the width does not matter.
  for (const key of keys.values()) graph.setNode(key, { width: 100, height: nodeHeight });
  const getEnds = (edge: LayoutEdge): [string, string] =>
    backEdges.has(edge) ? [getKey(edge.to), getKey(edge.from)] : [getKey(edge.from), getKey(edge.to)];
  for (const [index, edge] of edges.entries()) graph.setEdge(...getEnds(edge), {}, `e${index}`);
  layout(graph);

  // The types of dagre do not resolve with NodeNext, so its results are annotated here.
  const getCentre = (id: string): Point => graph.node(getKey(id));
  const columnXs = [...new Set(connected.map(({ id }) => getCentre(id).x))].sort((a, b) => a - b);
  const arranged = new Map(
    connected.map((node) => {
      const { x, y } = getCentre(node.id);
      return [node.id, { ...node, column: columnXs.indexOf(x), y }];
    }),
  );
  const arrangedEdges = edges.flatMap((edge, index) => {
    const [from, to] = [arranged.get(edge.from), arranged.get(edge.to)];
    if (from === undefined || to === undefined) return [];
    const [left, right] = from.column < to.column ? [from, to] : [to, from];
    const points: readonly Point[] = graph.edge(...getEnds(edge), `e${index}`).points;
    const lanes = columnXs
      .slice(left.column + 1, right.column)
      .map((x) => points.find((point) => point.x === x)?.y ?? left.y);
    return [{ ...edge, left, right, lanes }];
  });
  return { nodes: [...arranged.values()], edges: arrangedEdges };
}

/**
 * Returns the edges that close a cycle. Dagre would open a cycle at any source, so one test message from a
 * tool would turn a saga around. Here, a source counts only if it leads to a node that only sources lead to.
 */
export function findBackEdges(
  nodes: readonly LayoutNode[],
  edges: readonly LayoutEdge[],
): ReadonlySet<LayoutEdge> {
  const outgoing = Map.groupBy(edges, ({ from }) => from);
  const incoming = Map.groupBy(edges, ({ to }) => to);
  const isSource = (id: string): boolean => !incoming.has(id);
  const isEntry = ({ id }: LayoutNode): boolean =>
    isSource(id) &&
    (outgoing.get(id) ?? []).some(({ to }) => incoming.get(to)?.every(({ from }) => isSource(from)));
  const backEdges = new Set<LayoutEdge>();
  const states = new Map<string, 'onPath' | 'done'>();
  const visit = (id: string): void => {
    if (states.has(id)) return;
    states.set(id, 'onPath');
    for (const edge of outgoing.get(id) ?? []) {
      if (states.get(edge.to) === 'onPath') backEdges.add(edge);
      else visit(edge.to);
    }
    states.set(id, 'done');
  };
  for (const { id } of [...nodes.filter(isEntry), ...nodes]) visit(id);
  return backEdges;
}

/** The service with the most edges comes first, so a saga starts at its orchestrator. */
export function sortConnectedNodes({ nodes, edges }: LayoutRequest): LayoutNode[] {
  const degrees = new Map<string, number>();
  for (const id of edges.flatMap(({ from, to }) => [from, to])) degrees.set(id, (degrees.get(id) ?? 0) + 1);
  const getDegree = ({ id }: LayoutNode): number => degrees.get(id) ?? 0;
  return nodes
    .filter((node) => getDegree(node) > 0)
    .sort((a, b) => Number(a.isRound) - Number(b.isRound) || getDegree(b) - getDegree(a));
}
