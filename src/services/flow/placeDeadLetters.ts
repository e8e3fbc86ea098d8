/** Adds the dead letters of each group to the service that runs the group. */

import { addTo } from '../../base/collections/multimap.ts';
import type { FlowReading, GroupDeadLetters, ServiceNode } from './flowGraph.ts';
import type { FlowInput, FlowTopic } from './flowInput.ts';
import { findOnly } from './owner.ts';

export function placeDeadLetters(
  services: readonly ServiceNode[],
  readings: readonly FlowReading[],
  topics: ReadonlyMap<string, FlowTopic>,
  letters: FlowInput['latestDeadLetters'] = [],
): readonly ServiceNode[] {
  const byService = new Map<string, GroupDeadLetters[]>();
  for (const { topic, owners = [], groups = [], isPartial = false } of letters) {
    const messageCount = topics.get(topic)?.messageCount;
    for (const { group, count } of groups) {
      const service = findService(group, owners, readings);
      if (service !== undefined) addTo(byService, service, { topic, group, count, isPartial, messageCount });
    }
  }
  return services.map((service) => {
    const deadLetters = byService.get(service.id)?.sort((a, b) => b.count - a.count);
    return deadLetters === undefined ? service : { ...service, deadLetters, needsAttention: true };
  });
}

/** If several services share the group ID, only the reader of the original topics can have failed. */
function findService(
  group: string,
  originalTopics: readonly string[],
  readings: readonly FlowReading[],
): string | undefined {
  const ofGroup = readings.filter(
    ({ groupId, foldedGroups }) => groupId === group || foldedGroups?.includes(group),
  );
  const ofTopics = ofGroup.filter(({ topic = '' }) => originalTopics.includes(topic));
  const candidates = ofTopics.length > 0 ? ofTopics : ofGroup;
  return findOnly([...new Set(candidates.map(({ service }) => service))]);
}
