/** Removes stopped groups from the graph. A shared box or a row below the tables represents them. */
import type {
  FlowGraph,
  FlowNode,
  FlowReading,
  ServiceNode,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { matchesAny } from './flowFilter.ts';

/**
 * A group remains if the filter matches its ID, if it has a finding, if it stopped on the marked path, or if
 * it has failed in a process that still runs.
 */
export function listFoldedGroups(
  { nodes, readings }: FlowGraph,
  temporaryGroups: readonly string[],
  filter: string,
  pathIds: readonly string[],
): readonly string[] {
  const silentNodes = nodes.filter((node) => node.type === 'service' && node.processState === 'silent');
  const silentIds = new Set(silentNodes.map(({ id }) => id));
  const remains = (reading: FlowReading): boolean => {
    const { groupId, problem, fact, service } = reading;
    if (problem !== undefined) return true;
    if (silentIds.has(service) && hasFailed(reading)) return true;
    if (filter.trim() !== '' && matchesAny([groupId], filter)) return true;
    return fact?.type === 'departed' && fact.offset !== undefined && pathIds.includes(service);
  };
  const foldable = new Set(readings.flatMap(listReadingGroups));
  for (const groupId of readings.filter(remains).flatMap(listReadingGroups)) foldable.delete(groupId);
  return temporaryGroups.filter((groupId) => foldable.has(groupId));
}

/** Ctrl+C also closes a connection without leaving, so that is a failure only if it happened on a message. */
export function hasFailed({ problem, fact, needsAttention }: FlowReading): boolean {
  const wasClosed = fact?.type === 'departed' && fact.cause === 'disconnected' && fact.offset === undefined;
  return problem !== undefined || (needsAttention && !wasClosed);
}

/** Returns the ID of the group, and those of its retry and dead-letter groups. */
export function listReadingGroups({ groupId, foldedGroups = [] }: FlowReading): readonly string[] {
  return [groupId, ...foldedGroups];
}

/** A silent process is no activity, because one test run or notebook can start and stop many groups. */
export function isInactiveGroupNode({ origin, state, processState }: ServiceNode): boolean {
  return origin === 'group' && (state !== 'running' || processState === 'silent');
}

/** A service of the workspace keeps its node and its arrows, and loses only these groups. */
export function foldGroups(graph: FlowGraph, groupIds: readonly string[]): FlowGraph {
  if (groupIds.length === 0) return graph;
  const folded = new Set(groupIds);
  const isListed = ({ groupId }: FlowReading): boolean => !folded.has(groupId);
  const readings = graph.readings.filter(isListed);
  const nodes = graph.nodes.flatMap((node) => foldNode(node, folded, readings) ?? []);
  const nodeIds = new Set(nodes.map(({ id }) => id));
  const edges = graph.edges
    .filter(({ service }) => nodeIds.has(service))
    .map((edge) => ({ ...edge, readings: edge.readings.filter(isListed) }));
  return { ...graph, nodes, edges, readings };
}

function foldNode(
  node: FlowNode,
  folded: ReadonlySet<string>,
  readings: readonly FlowReading[],
): FlowNode | undefined {
  if (node.type !== 'service') return node;
  const groups = node.groups.filter(({ id }) => !folded.has(id));
  if (groups.length === node.groups.length) return node;
  if (isInactiveGroupNode(node) && groups.length === 0) return undefined;
  const hasOwnProblem = node.problem !== undefined || node.deadLetters !== undefined;
  const hasWarning = readings.some(({ service, needsAttention }) => needsAttention && service === node.id);
  return { ...node, groups, needsAttention: node.needsAttention && (hasOwnProblem || hasWarning) };
}
