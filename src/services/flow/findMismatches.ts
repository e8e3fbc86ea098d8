/** Selects the mismatched topics that Flow marks. */
import {
  isAutomaticDeadLetterGroup,
  pairDeadLetterTopics,
} from '../../formats/naming/pairDeadLetterTopics.ts';
import type { CodeIndex } from './codeIndex.ts';
import type { FlowEdge, ServiceNode } from './flowGraph.ts';
import { toTopicNodeId } from './flowIds.ts';
import type { FlowCluster, FlowInput } from './flowInput.ts';
import { isToolId } from './owner.ts';
import { listGroupTopics } from './subscriptions.ts';

/**
 * Returns the other topic of each pair, by topic name. A pair is omitted if the traffic shows an application
 * on a side that the code lacks, or if one of its topics has only inferred edges, which Flow hides.
 */
export function findMismatches(
  pairs: FlowInput['mismatches'],
  edges: readonly FlowEdge[],
  services: readonly ServiceNode[],
  cluster: FlowCluster | undefined,
): ReadonlyMap<string, string> {
  if (pairs.length === 0) return new Map();
  const toolIds = new Set(
    services.filter(({ isEddy, name }) => isEddy || isToolId(name)).map(({ id }) => id),
  );
  const sides = new Set(
    edges
      .filter(({ service }) => !toolIds.has(service))
      .map(({ direction, topic }) => `${direction} ${topic}`),
  );
  const listened = findListenedTopics(cluster);
  for (const topic of cluster?.groups.flatMap(listGroupTopics) ?? [])
    if (!listened.has(topic)) sides.delete(`reads ${toTopicNodeId(topic)}`);
  const hasBothSides = (topic: string) =>
    ['publishes', 'reads'].every((direction) => sides.has(`${direction} ${toTopicNodeId(topic)}`));
  const onlyInferred = new Set(edges.map(({ topic }) => topic));
  for (const { topic, isInferred } of edges) if (!isInferred) onlyInferred.delete(topic);
  const isOnlyInferred = (topic: string) => onlyInferred.has(toTopicNodeId(topic));
  return new Map(pairs.filter((pair) => !pair.some(hasBothSides) && !pair.some(isOnlyInferred)));
}

/** Returns the topics of all groups, except those that only an automatic group reads. */
function findListenedTopics(cluster: FlowCluster | undefined): ReadonlySet<string> {
  return new Set(
    cluster?.groups.flatMap((group) =>
      listGroupTopics(group).filter((topic) => !isAutomaticDeadLetterGroup(group.groupId, topic)),
    ),
  );
}

/** Returns each pair in both directions. */
export function findDeadLetterMismatches(
  code: CodeIndex,
  cluster: FlowCluster | undefined,
): FlowInput['mismatches'] {
  const counts = new Map(cluster?.topics.map(({ name, messageCount }) => [name, messageCount]));
  const subscribed = new Set(cluster?.groups.flatMap(listGroupTopics));
  const listened = findListenedTopics(cluster);
  const { isDenied = () => false } = cluster ?? {};
  const pairs = pairDeadLetterTopics([...counts.keys(), ...code.topics], {
    isRead: (name) => subscribed.has(name) || code.findUsers(name, 'reads').length > 0,
    hasListener: (name) => listened.has(name) || code.findUsers(name, 'reads').length > 0,
    hasMessages: (name) => (counts.get(name) ?? 0) > 0,
    isEmpty: (name) => (counts.has(name) ? counts.get(name) === 0 : isDenied(name) === false),
  });
  return [...pairs].flatMap(([unread, empty]): FlowInput['mismatches'] => [
    [unread, empty],
    [empty, unread],
  ]);
}
