/** Selects the mismatched topics that Flow marks. */
import { addTo } from '../base/multimap.ts';
import { isDeadLetterName, removeFailureSuffix } from '../naming/derivedTopics.ts';
import type { CodeIndex } from './codeIndex.ts';
import type { FlowEdge, ServiceNode } from './flowGraph.ts';
import { toTopicNodeId } from './flowIds.ts';
import type { FlowCluster, FlowInput } from './flowInput.ts';
import { isToolId } from './owner.ts';
import { listGroupTopics } from './subscriptions.ts';

/**
 * Returns the other topic of each pair, by topic name. A pair is omitted if the traffic shows an application
 * on a side that the code lacks.
 */
export function findMismatches(
  pairs: FlowInput['mismatches'],
  edges: readonly FlowEdge[],
  services: readonly ServiceNode[],
): ReadonlyMap<string, string> {
  const toolIds = new Set(
    services.filter(({ isEddy, name }) => isEddy || isToolId(name)).map(({ id }) => id),
  );
  const sides = new Set(
    edges
      .filter(({ service }) => !toolIds.has(service))
      .map(({ direction, topic }) => `${direction} ${topic}`),
  );
  const hasBothSides = (topic: string) =>
    ['publishes', 'reads'].every((direction) => sides.has(`${direction} ${toTopicNodeId(topic)}`));
  return new Map(pairs.filter((pair) => !pair.some(hasBothSides)));
}

/**
 * Pairs a dead-letter topic that has messages but no reader with an empty one that has a reader, such as
 * `x-dlt` and `x.DLT`. The code does not show this pair if a framework chooses the first name.
 */
export function pairDeadLetterTopics(
  code: CodeIndex,
  cluster: FlowCluster | undefined,
): FlowInput['mismatches'] {
  const counts = new Map(cluster?.topics.map(({ name, messageCount }) => [name, messageCount]));
  const namesByOriginal = new Map<string, string[]>();
  for (const name of new Set([...counts.keys(), ...code.topics])) {
    const original = removeFailureSuffix(name);
    if (isDeadLetterName(name.slice(original.length))) addTo(namesByOriginal, original, name);
  }
  const candidates = [...namesByOriginal.values()].filter((names) => names.length > 1);
  if (candidates.length === 0) return [];
  const subscribed = new Set(cluster?.groups.flatMap(listGroupTopics));
  const isRead = (name: string): boolean => subscribed.has(name) || code.findUsers(name, 'reads').length > 0;
  return candidates.flatMap((names): FlowInput['mismatches'] => {
    names.sort();
    const unread = names.find((name) => !isRead(name) && (counts.get(name) ?? 0) > 0);
    const empty = names.find((name) => isRead(name) && (!counts.has(name) || counts.get(name) === 0));
    if (unread === undefined || empty === undefined) return [];
    return [
      [unread, empty],
      [empty, unread],
    ];
  });
}
