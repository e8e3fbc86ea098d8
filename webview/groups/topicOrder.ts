/** The order of the topic rows, and the expanded ones. Both are set when the group or the view opens. */
import type { GroupTopicSnapshot, TopicLagRow } from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime, createActionLifetime } from '../page/lifetime.ts';
import { watch } from '../practice/watchedGroup.ts';
import { view } from '../state/state.ts';

const lifetime = createActionLifetime(clusterLifetime, () => JSON.stringify([watch.value.group, view.value]));
const order = lifetime.variable<readonly string[]>([]);
const toggledTopics = lifetime.signal<ReadonlyMap<string, boolean>>(new Map());

/** Returns the rows of the shown topics in the order of the first call. New topics come last. */
export function placeTopics({ topicRows, partitions }: GroupTopicSnapshot): readonly TopicLagRow[] {
  const shown = new Set(partitions.map(({ topic }) => topic));
  const rows = new Map(topicRows.filter(({ topic }) => shown.has(topic)).map((row) => [row.topic, row]));
  // The worst topic is unknown until the group has been measured.
  if (order.value.length === 0 && topicRows.every(({ lag }) => lag === null)) return [...rows.values()];
  order.value = [...new Set([...order.value, ...rows.keys()])];
  return order.value.flatMap((topic) => rows.get(topic) ?? []);
}

export function isTopicExpanded(topic: string): boolean {
  return toggledTopics.value.get(topic) ?? topic === order.value[0];
}

export function toggleTopic(topic: string): void {
  toggledTopics.value = new Map(toggledTopics.value).set(topic, !isTopicExpanded(topic));
}
