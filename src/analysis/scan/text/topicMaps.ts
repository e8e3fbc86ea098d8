/**
 * Finds topics that can be identified only from several keys together: in ACLs, in lists with partition
 * counts, and as the keys of a map.
 */
import type { NameOccurrence } from '../recogniserResult.ts';
import { mentionsKafka } from './brokerKeywords.ts';
import { type ConfigMap, type ConfigNode, getEntry, getText } from './configTree.ts';
import { parseNames, toOccurrence } from './names.ts';
import { isNameKey, isSizeKey, isTopicKey, isTuningKey } from './topicKeys.ts';

/** @param aboutKafka true if the whole file is about Kafka, so that no evidence near the value is needed */
export function findStructuredTopics(
  node: ConfigNode,
  aboutKafka: boolean,
  path: readonly string[] = [],
): readonly NameOccurrence[] {
  if (node.kind === 'text') return [];
  if (node.kind === 'list') {
    const parentKey = path.at(-1) ?? '';
    return node.items.flatMap((item) => [
      ...(item.kind === 'map' ? findListItemTopics(item, parentKey, aboutKafka) : []),
      ...findStructuredTopics(item, aboutKafka, path),
    ]);
  }
  if (isPartitionCountMap(node, path, aboutKafka)) {
    return node.entries.flatMap(({ key, keyStart }) => toOccurrence({ value: key, start: keyStart }));
  }
  return [
    ...(aboutKafka ? findAclTopic(node) : []),
    ...node.entries.flatMap(({ key, keyStart, value }) => {
      const flatKeyMatch = /^(.*topic-partitions)\.(.+)$/.exec(key);
      if (flatKeyMatch?.[2] !== undefined)
        return toOccurrence({
          value: flatKeyMatch[2],
          start: keyStart + key.length - flatKeyMatch[2].length,
        });
      return isKeyATopicName(key, value, path, aboutKafka)
        ? toOccurrence({ value: key, start: keyStart })
        : findStructuredTopics(value, aboutKafka, [...path, key]);
    }),
  ];
}

/** Finds the topic in an ACL resource: `{type: topic, name: orders}` or `{resource: topic, name: orders}`. */
function findAclTopic(map: ConfigMap): readonly NameOccurrence[] {
  const type = ['type', 'resource', 'resourceType'].map((key) => getText(map, key)?.value.toLowerCase());
  const name = getText(map, 'name') ?? getText(map, 'resourceName');
  const pattern = getText(map, 'patternType')?.value ?? 'literal';
  return type.includes('topic') && name !== undefined && /^literal$/i.test(pattern) ? toOccurrence(name) : [];
}

/**
 * Finds the topics in `topics: [{name: orders, partitions: 3}]` and in Dapr's
 * `[{name: topics, value: orders}]`.
 */
function findListItemTopics(
  item: ConfigMap,
  parentKey: string,
  aboutKafka: boolean,
): readonly NameOccurrence[] {
  const name = getText(item, 'name');
  const value = getText(item, 'value');
  if (name === undefined) return [];
  if (value !== undefined)
    return (aboutKafka || mentionsKafka(name.value)) && isTopicKey(name.value.split('.').at(-1) ?? '')
      ? parseNames(value, /[,\s]+/)
      : [];
  const config = getEntry(item, 'config');
  const keys = [item, ...(config?.kind === 'map' ? [config] : [])].flatMap(({ entries }) => entries);
  return /topics$/i.test(parentKey) && keys.some(({ key }) => isSizeKey(key)) ? toOccurrence(name) : [];
}

/** Returns true for a map from topic names to partition counts: `kafka_topics: {orders: 3, payments: 6}`. */
function isPartitionCountMap({ entries }: ConfigMap, path: readonly string[], aboutKafka: boolean): boolean {
  return (
    entries.length > 0 &&
    /topics$/i.test(path.at(-1) ?? '') &&
    (aboutKafka || path.some(mentionsKafka)) &&
    entries.every(
      ({ key, value }) => value.kind === 'text' && /^\d{1,4}$/.test(value.value) && !isTuningKey(key),
    )
  );
}

/**
 * Returns true if the key itself is a topic name, like `orders` in `topic-partitions: {orders: 3}` or
 * `topics: {orders: {partitions: 3}}`. There must be evidence for Kafka, except in a top-level `topics` map
 * whose entries have `partitions`.
 */
function isKeyATopicName(
  key: string,
  value: ConfigNode,
  path: readonly string[],
  aboutKafka: boolean,
): boolean {
  if (/^(?:options?|configs?|configuration|settings|defaults?|properties)$/i.test(key)) return false;
  const parentKey = path.at(-1) ?? '';
  const isKafka = aboutKafka || path.some(mentionsKafka);
  if (/topic-?partitions$/i.test(parentKey)) return isKafka;
  const keys = value.kind === 'map' ? value.entries.map(({ key }) => key) : [];
  // Accept a top-level `topics` map with partitions even without evidence for Kafka. Other messaging systems
  // have partitions too, but their files usually mention the system by name.
  if (!isKafka && (path.length > 1 || !keys.includes('partitions'))) return false;
  return /topics$/i.test(parentKey) && keys.some(isSizeKey) && !keys.some(isNameKey);
}
