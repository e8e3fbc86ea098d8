/**
 * Builds the rows of the Flow view's three tables, worst first. Rows of the same rank are sorted by name, so
 * that normal changes of lag do not move them. The rows of the `focused` part of the graph come first.
 */
import type {
  FlowEdge,
  FlowGraph,
  FlowReading,
  FoldedTopic,
  ServiceNode,
  TopicNode,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { matchesAny, matchesNode } from './flowFilter.ts';

export interface FlowRow {
  readonly key: string;
  /** Lower is worse. */
  readonly rank: number;
}

export interface GroupRow extends FlowRow {
  readonly reading: FlowReading;
  readonly service: ServiceNode | undefined;
  readonly topic: TopicNode | undefined;
}

/** The other end of an edge. */
export interface Neighbour extends Pick<FlowEdge, 'readers'> {
  readonly name: string;
  readonly direction: 'publishes' | 'reads' | 'unknown';
  readonly isSeen: boolean;
  readonly lastSeenAt?: number;
  readonly isInferred?: boolean;
  readonly isUnsubscribed?: boolean;
}

export interface NodeRow<Node> extends FlowRow {
  readonly node: Node;
  readonly neighbours: readonly Neighbour[];
}

/** A smaller lag comes and goes in normal work, and does not affect the order. */
const minRankedLag = 100;
/** Findings precede all other rows, except for offline topics. */
const firstFindingRank = -1_000_000;

/** The rank of the rows outside the focus, so that they do not move when their data arrives. */
const outsideRank = 1_000;

export function toReadingKey({ groupId, topic }: FlowReading): string {
  return `${groupId}\n${topic ?? ''}`;
}

export function listGroupRows(graph: FlowGraph, filter: string, focused = graph): readonly GroupRow[] {
  const inside = new Set(focused.readings);
  // The group that the headline names is the first row of its rank.
  const worst = focused.readings.find(({ needsAttention }) => needsAttention);
  const services = new Map(listServices(graph).map((service) => [service.id, service]));
  const topics = new Map(listTopics(graph).map((topic) => [topic.name, topic]));
  return graph.readings
    .map((reading) => ({
      key: toReadingKey(reading),
      rank: inside.has(reading) ? rankReading(reading) : rankOutsideFocus(reading),
      reading,
      service: services.get(reading.service),
      topic: topics.get(reading.topic ?? ''),
    }))
    .filter(({ reading, service }) => matchesAny([reading.groupId, reading.topic, service?.name], filter))
    .sort(
      (a, b) =>
        a.rank - b.rank || Number(b.reading === worst) - Number(a.reading === worst) || compareRows(a, b),
    );
}

export function listServiceRows(
  graph: FlowGraph,
  filter: string,
  focused = graph,
): readonly NodeRow<ServiceNode>[] {
  return listNodeRows(graph, listServices(graph), filter, focused);
}

/** A folded topic gets a row of its own if the filter matches its name. */
export function listTopicRows(
  graph: FlowGraph,
  filter: string,
  focused = graph,
): readonly NodeRow<TopicNode>[] {
  const folded = filter.trim() === '' ? [] : listFoldedTopics(graph);
  const existing = folded.filter(({ facts }) => facts !== undefined);
  return listNodeRows(graph, [...listTopics(graph), ...existing.map(unfoldTopic)], filter, focused);
}

export function listFoldedTopics({
  nodes,
  workerTopics = [],
}: Pick<FlowGraph, 'nodes' | 'workerTopics'>): readonly FoldedTopic[] {
  return [...nodes.flatMap(({ foldedTopics }) => foldedTopics), ...workerTopics];
}

function unfoldTopic({ name, kind, messageCount, facts }: FoldedTopic): TopicNode {
  return {
    type: 'topic',
    id: name,
    name,
    state: 'exists',
    messageCount,
    facts,
    rate: undefined,
    foldedTopics: [],
    needsAttention: false,
    isDeadLetter: kind === 'deadLetter',
  };
}

export function listServices({ nodes }: FlowGraph): readonly ServiceNode[] {
  return nodes.filter((node) => node.type === 'service');
}

export function listTopics({ nodes }: FlowGraph): readonly TopicNode[] {
  return nodes.filter((node) => node.type === 'topic');
}

/** Returns the missing topics, except those that may be misspelled or no longer used. */
export function listTopicsToCreate(graph: FlowGraph): readonly string[] {
  return listTopics(graph)
    .filter(
      (topic) => topic.state === 'missing' && topic.mismatchedWith === undefined && !topic.isOnlyRemembered,
    )
    .map(({ name }) => name);
}

/** Returns the topic's dead-letter topics that contain messages. */
export function listDeadLetters(topic: TopicNode | undefined): readonly FoldedTopic[] {
  return (topic?.foldedTopics ?? []).filter(
    ({ kind, messageCount = 0 }) => kind === 'deadLetter' && messageCount > 0,
  );
}

/** Returns true if the group reads or has caught up, and has no warning. */
export function isWorking({ status, needsAttention }: FlowReading): boolean {
  return !needsAttention && (status === 'reading' || status === 'caught-up');
}

function rankReading(reading: FlowReading): number {
  const { needsAttention, problem, status, waiting = 0 } = reading;
  if (problem !== undefined) return firstFindingRank + problem.rank;
  if (needsAttention && status === 'retrying') return 0;
  if (needsAttention) return status === 'reading' || status === 'caught-up' ? 2 : 1;
  if (reading.unreadReason !== undefined) return 101;
  // A stall can be minutes away from its warning, and a shared cluster has pages of stopped groups.
  if (status === 'not-committing') return 3;
  if (!isWorking(reading)) return waiting > 0 ? 4 : 5;
  // Each further digit of the lag moves a working group up.
  return waiting < minRankedLag ? 100 : 100 - String(waiting).length;
}

function rankOutsideFocus({ status }: FlowReading): number {
  return status === 'not-committing' ? outsideRank - 1 : outsideRank;
}

function listNodeRows<Node extends ServiceNode | TopicNode>(
  graph: FlowGraph,
  nodes: readonly Node[],
  filter: string,
  focused: FlowGraph,
): readonly NodeRow<Node>[] {
  const inside = new Set(focused.nodes.map(({ id }) => id));
  const names = new Map(graph.nodes.map(({ id, name }) => [id, name]));
  const neighboursById = new Map(nodes.map(({ id }): [string, Neighbour[]] => [id, []]));
  for (const flowEdge of graph.edges) {
    const { service, topic, direction, isSeen, isInferred, isUnsubscribed, lastSeenAt, readers } = flowEdge;
    let edge: Omit<Neighbour, 'name'> = { direction, isSeen };
    if (readers !== undefined) edge = { ...edge, readers };
    if (isInferred) edge = { ...edge, isInferred };
    if (isUnsubscribed) edge = { ...edge, isUnsubscribed };
    if (lastSeenAt !== undefined) edge = { ...edge, lastSeenAt };
    neighboursById.get(service)?.push({ name: names.get(topic) ?? topic, ...edge });
    neighboursById.get(topic)?.push({ name: names.get(service) ?? service, ...edge });
  }
  return nodes
    .map((node) => ({
      key: node.id,
      rank: inside.has(node.id) ? rankNode(node) : outsideRank,
      node,
      neighbours: neighboursById.get(node.id) ?? [],
    }))
    .filter(
      ({ node, neighbours }) =>
        matchesNode(node, filter) ||
        matchesAny(
          neighbours.map(({ name }) => name),
          filter,
        ),
    )
    .sort(compareRows);
}

function rankNode(node: ServiceNode | TopicNode): number {
  if (node.type === 'topic' && node.outage !== undefined) return firstFindingRank - 1;
  if (node.type === 'topic' && node.problem !== undefined) return firstFindingRank + node.problem.rank;
  const { needsAttention, state } = node;
  if (needsAttention) return 0;
  return state === 'missing' || state === 'notRunning' ? 1 : 2;
}

function compareRows(a: FlowRow, b: FlowRow): number {
  return a.rank - b.rank || (a.key < b.key ? -1 : 1);
}
