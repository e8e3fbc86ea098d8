/**
 * Converts between sets of partition keys (see `partitionKey`) and the per-topic lists that requests and
 * records use.
 */
import { addTo } from '../../../../base/collections/multimap.ts';
import { partitionKey } from '../../partitionKey.ts';
import type { TopicDirectory } from '../shardState.ts';

export interface TopicPartitions {
  readonly topicId: string;
  readonly partitions: readonly number[];
}

export function partitionSet(topics: readonly TopicPartitions[]): ReadonlySet<string> {
  return new Set(
    topics.flatMap(({ topicId, partitions }) => partitions.map((index) => partitionKey(topicId, index))),
  );
}

export function topicIdFromKey(key: string): string {
  return key.slice(0, key.lastIndexOf(':'));
}

/** Groups partition keys by topic ID, with the partitions in ascending order. */
export function groupByTopic(keys: Iterable<string>): TopicPartitions[] {
  const topics = new Map<string, number[]>();
  for (const key of keys) {
    const topicId = topicIdFromKey(key);
    const index = Number(key.slice(topicId.length + 1));
    addTo(topics, topicId, index);
  }
  return Array.from(topics, ([topicId, partitions]) => ({
    topicId,
    partitions: partitions.sort((a, b) => a - b),
  }));
}

/** Like `groupByTopic`, but adds the topic names and skips deleted topics. */
export function groupByNamedTopic(
  keys: Iterable<string>,
  topics: TopicDirectory,
): (TopicPartitions & { readonly topicName: string })[] {
  return groupByTopic(keys).flatMap((topic) => {
    const topicName = topics.topicName(topic.topicId);
    return topicName === undefined ? [] : { ...topic, topicName };
  });
}

/** A `Set` or a `Map` with string keys. */
interface KeyedCollection {
  readonly size: number;
  has(key: string): boolean;
  keys(): Iterable<string>;
}

export function haveSameKeys(left: KeyedCollection, right: KeyedCollection): boolean {
  return left.size === right.size && [...left.keys()].every((key) => right.has(key));
}
