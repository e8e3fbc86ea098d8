/** Gives the stopped groups of a topic one shared box, if no code names them. */
import * as l10n from '@vscode/l10n';
import { addTo } from '../../src/base/collections/multimap.ts';
import type { FlowEdge, FlowGraph, ServiceNode } from '../../src/views/dashboard/dashboardProtocol.ts';
import { isStopped } from './describeState.ts';
import { matchesAny } from './flowFilter.ts';
import { listServices } from './flowRows.ts';
import { foldGroups, hasFailed, isInactiveGroupNode, listReadingGroups } from './foldGroups.ts';

export interface StoppedBox {
  readonly node: ServiceNode;
  readonly topic: string;
  /** The original edges of the groups, with only their readings. */
  readonly edges: readonly FlowEdge[];
}

export interface BoxOptions {
  readonly codeGroups: readonly string[];
  /** The groups that lists fold. They raise no warning. */
  readonly temporaryGroups: readonly string[];
  readonly filter: string;
}

/** Fewer stopped groups of a topic keep their own boxes. */
const minGroups = 3;

/** A group of several topics joins only the box of the topic with the most stopped groups. */
export function listStoppedBoxes(graph: FlowGraph, options: BoxOptions): readonly StoppedBox[] {
  const temporary = new Set(options.temporaryGroups);
  const placed = new Set(listSeparateGroups(graph, options).filter((id) => !temporary.has(id)));
  const byTopic = new Map<string, string[]>();
  for (const { topic, groupId } of graph.readings)
    if (topic !== undefined && !placed.has(groupId)) addTo(byTopic, topic, groupId);
  const boxes: StoppedBox[] = [];
  for (const [topic, candidates] of [...byTopic].sort((a, b) => b[1].length - a[1].length)) {
    const groupIds = new Set(candidates.filter((id) => !placed.has(id)).sort());
    if (groupIds.size < minGroups) continue;
    for (const id of groupIds) placed.add(id);
    boxes.push(createBox(graph, topic, groupIds, temporary));
  }
  return boxes;
}

function listSeparateGroups(graph: FlowGraph, { codeGroups, filter }: BoxOptions): string[] {
  const groupIds = [...codeGroups];
  for (const reading of graph.readings) {
    const isSearched = filter.trim() !== '' && matchesAny([reading.groupId], filter);
    if (isSearched || !isStopped(reading) || hasFailed(reading)) groupIds.push(reading.groupId);
  }
  const services = listServices(graph);
  const codeIds = new Set(services.filter(({ origin }) => origin === 'code').map(({ id }) => id));
  // An arrow of a service retains its only group, because the code may compute that ID.
  for (const { service, readings } of graph.edges)
    if (codeIds.has(service) && readings.length === 1) groupIds.push(...readings.flatMap(listReadingGroups));
  for (const service of services) {
    const { origin, groups, deadLetters = [] } = service;
    const canShare = origin === 'code' || (isInactiveGroupNode(service) && deadLetters.length === 0);
    const own = groups.filter(({ match }) => !canShare || match === 'assigned' || match === 'declaredId');
    groupIds.push(...own.map((group) => group.id), ...deadLetters.map(({ group }) => group));
  }
  return groupIds;
}

function createBox(
  graph: FlowGraph,
  topic: string,
  groupIds: ReadonlySet<string>,
  temporary: ReadonlySet<string>,
): StoppedBox {
  const members = listServices(graph).filter(({ origin, name }) => origin === 'group' && groupIds.has(name));
  const nodeIds = new Set(members.map(({ id }) => id));
  const edges = graph.edges.flatMap((edge) => {
    const readings = edge.readings
      .filter(({ groupId }) => groupIds.has(groupId))
      .map((reading) => (temporary.has(reading.groupId) ? { ...reading, needsAttention: false } : reading));
    return readings.length > 0 || nodeIds.has(edge.service) ? { ...edge, readings } : [];
  });
  const node: ServiceNode = {
    type: 'service',
    id: `stopped:${topic}`,
    name: l10n.t('{0} stopped groups', groupIds.size),
    origin: 'group',
    state: 'notRunning',
    consumerCount: 0,
    publishRate: undefined,
    groups: [...groupIds]
      .sort((a, b) => Number(temporary.has(a)) - Number(temporary.has(b)))
      .map((id) => ({ id, match: undefined })),
    clients: [],
    foldedTopics: [],
    needsAttention: edges.some(({ readings }) => readings.some(({ needsAttention }) => needsAttention)),
  };
  return { node, topic, edges };
}

/** Replaces the groups with their boxes. A box is omitted if the graph has none of its topics. */
export function applyStoppedBoxes(graph: FlowGraph, boxes: readonly StoppedBox[]): FlowGraph {
  const boxed = boxes.flatMap((box) => box.edges).flatMap(({ readings }) => readings);
  const rest = foldGroups(graph, boxed.flatMap(listReadingGroups));
  const nodes = new Map(rest.nodes.map((node) => [node.id, node]));
  const edges = new Map(rest.edges.map((edge) => [edge.id, edge]));
  for (const box of boxes) {
    for (const edge of box.edges.filter(({ topic }) => nodes.has(topic))) {
      const id = `${box.node.id} ${edge.direction} ${edge.topic}`;
      const readings = [...(edges.get(id)?.readings ?? []), ...edge.readings];
      readings.sort((a, b) => Number(b.needsAttention) - Number(a.needsAttention));
      edges.set(id, {
        id,
        service: box.node.id,
        topic: edge.topic,
        direction: edge.direction,
        isSeen: true,
        readings,
      });
      nodes.set(box.node.id, box.node);
    }
  }
  return { ...rest, nodes: [...nodes.values()], edges: [...edges.values()] };
}
