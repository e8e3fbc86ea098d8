/**
 * Chooses the nodes that the picture shows. The choice depends on the graph's structure and on recent
 * problems, and never on lag or rates, so it does not change with every update.
 */
import type { FlowGraph, FlowNode } from '../../src/views/dashboard/dashboardProtocol.ts';
import { matchesNode } from './flowFilter.ts';

export const maxVisibleNodes = 60;
/** The neighbours that each node may add even if many other nodes compete for the space. */
const minNeighbours = 6;
/** A node stays in the picture for this time after its problem has ended. */
const problemRetentionMs = 60_000;

type Picture = Pick<FlowGraph, 'nodes' | 'edges'>;

/**
 * The end time of each node's problem, by ID, in the order in which the problems began. It is `Infinity`
 * while the problem lasts.
 */
export type RecentProblems = ReadonlyMap<string, number>;

export interface NodeChoice {
  readonly filter: string;
  readonly showsAll: boolean;
  readonly problems: RecentProblems;
  /** The nodes of the marked path. */
  readonly pathIds: readonly string[];
}

export interface VisibleNodes extends Picture {
  /** The nodes around which the others were chosen. `sample` is a large graph without a problem. */
  readonly basis: 'all' | 'filter' | 'problems' | 'path' | 'sample';
  /** The number of nodes that were omitted for lack of space. The filter's rejects do not count. */
  readonly hiddenCount: number;
}

export function trackProblems(previous: RecentProblems, graph: Picture, now: number): RecentProblems {
  const ids = new Set(graph.nodes.map(({ id }) => id));
  const problems = new Map<string, number>();
  for (const [id, endedAt] of previous) {
    if (ids.has(id) && now - endedAt < problemRetentionMs) problems.set(id, Math.min(endedAt, now));
  }
  for (const { service, topic, readings } of graph.edges) {
    if (readings.some(({ needsAttention }) => needsAttention))
      problems.set(service, Infinity).set(topic, Infinity);
  }
  for (const { id, needsAttention } of graph.nodes) {
    if (needsAttention) problems.set(id, Infinity);
  }
  return problems;
}

export function chooseVisibleNodes(graph: Picture, choice: NodeChoice): VisibleNodes {
  const { filter, showsAll, problems, pathIds } = choice;
  const maxNodes = showsAll ? Infinity : maxVisibleNodes;
  const isFiltered = filter.trim() !== '';
  if (!isFiltered && graph.nodes.length <= maxNodes) {
    return { nodes: graph.nodes, edges: graph.edges, basis: 'all', hiddenCount: 0 };
  }
  const neighbours = indexNeighbours(graph, problems);
  const select = (ids: ReadonlySet<string>, basis: VisibleNodes['basis'], total: number): VisibleNodes => {
    const nodes = graph.nodes.filter(({ id }) => ids.has(id));
    const edges = graph.edges.filter(({ service, topic }) => ids.has(service) && ids.has(topic));
    return { nodes, edges, basis, hiddenCount: total - nodes.length };
  };
  if (isFiltered) {
    const matches = graph.nodes.filter((node) => matchesNode(node, filter)).map(({ id }) => id);
    const wanted = expand([], matches, neighbours, Infinity);
    const ids = wanted.size <= maxNodes ? wanted : expand([], matches, neighbours, maxNodes);
    return select(ids, 'filter', wanted.size);
  }
  const total = graph.nodes.length;
  const path = pathIds.filter((id) => neighbours.has(id)).slice(0, maxNodes);
  if (problems.size > 0)
    return select(expand(path, [...problems.keys()], neighbours, maxNodes), 'problems', total);
  if (path.length > 0) return select(expand(path, path, neighbours, maxNodes), 'path', total);
  const sample = graph.nodes.toSorted((a, b) => rankForSample(a) - rankForSample(b)).map(({ id }) => id);
  return select(expand([], sample, neighbours, maxNodes), 'sample', total);
}

/** The services of the workspace come first, then other groups, then other clients, then topics. */
function rankForSample(node: FlowNode): number {
  return node.type === 'topic' ? 3 : { code: 0, connector: 1, group: 1, client: 2 }[node.origin];
}

/** Returns the neighbours of every node. Those with a recent problem come first. */
function indexNeighbours(graph: Picture, problems: RecentProblems): ReadonlyMap<string, readonly string[]> {
  const neighbours = new Map(graph.nodes.map(({ id }): [string, string[]] => [id, []]));
  for (const { service, topic } of graph.edges) {
    neighbours.get(service)?.push(topic);
    neighbours.get(topic)?.push(service);
  }
  for (const ids of neighbours.values())
    ids.sort((a, b) => Number(problems.has(b)) - Number(problems.has(a)));
  return neighbours;
}

/** Adds each seed with some of its neighbours to the initial nodes, and then the remaining neighbours. */
function expand(
  initial: readonly string[],
  seeds: readonly string[],
  neighbours: ReadonlyMap<string, readonly string[]>,
  maxNodes: number,
): ReadonlySet<string> {
  const ids = new Set(initial);
  for (const maxNeighbours of [minNeighbours, Infinity]) {
    for (const seed of seeds) {
      for (const id of [seed, ...(neighbours.get(seed) ?? []).slice(0, maxNeighbours)]) {
        if (ids.size >= maxNodes) return ids;
        ids.add(id);
      }
    }
  }
  return ids;
}
