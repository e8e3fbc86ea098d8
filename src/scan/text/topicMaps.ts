/**
 * Topics that are said by several keys together: in access rules, in lists with partitions, as keys of a map.
 */
import type { NameOccurrence } from '../recogniser.ts';
import { saysKafka } from './brokers.ts';
import { type ConfigMap, type ConfigNode, entryOf, textOf } from './configTree.ts';
import { nameAt, namesIn } from './names.ts';
import { isNameKey, isSizeKey, isTopicKey, isTuning } from './topicKeys.ts';

/** `aboutKafka` = the whole file is, so that nothing nearer has to say so. */
export function mappedNames(
  node: ConfigNode,
  aboutKafka: boolean,
  path: readonly string[] = [],
): readonly NameOccurrence[] {
  if (node.kind === 'text') return [];
  if (node.kind === 'list') {
    const above = path.at(-1) ?? '';
    return node.items.flatMap((item) => [
      ...(item.kind === 'map' ? listedNames(item, above, aboutKafka) : []),
      ...mappedNames(item, aboutKafka, path),
    ]);
  }
  if (isCounted(node, path, aboutKafka)) {
    return node.entries.flatMap(({ key, keyStart }) => nameAt({ value: key, start: keyStart }));
  }
  return [
    ...(aboutKafka ? resourceNames(node) : []),
    ...node.entries.flatMap(({ key, keyStart, value }) => {
      const flat = /^(.*topic-partitions)\.(.+)$/.exec(key);
      if (flat?.[2] !== undefined)
        return nameAt({ value: flat[2], start: keyStart + key.length - flat[2].length });
      return isKeyOfTopic(key, value, path, aboutKafka)
        ? nameAt({ value: key, start: keyStart })
        : mappedNames(value, aboutKafka, [...path, key]);
    }),
  ];
}

/** `{type: topic, name: orders}`, as access rules have it, and `{resource: topic, name: orders}`. */
function resourceNames(map: ConfigMap): readonly NameOccurrence[] {
  const type = ['type', 'resource', 'resourceType'].map((key) => textOf(map, key)?.value.toLowerCase());
  const name = textOf(map, 'name') ?? textOf(map, 'resourceName');
  const pattern = textOf(map, 'patternType')?.value ?? 'literal';
  return type.includes('topic') && name !== undefined && /^literal$/i.test(pattern) ? nameAt(name) : [];
}

/** `topics: [{name: orders, partitions: 3}]`, and `[{name: topics, value: orders}]` as Dapr has it. */
function listedNames(item: ConfigMap, above: string, aboutKafka: boolean): readonly NameOccurrence[] {
  const name = textOf(item, 'name');
  const value = textOf(item, 'value');
  if (name === undefined) return [];
  if (value !== undefined)
    return (aboutKafka || saysKafka(name.value)) && isTopicKey(name.value.split('.').at(-1) ?? '')
      ? namesIn(value, /[,\s]+/)
      : [];
  const config = entryOf(item, 'config');
  const keys = [item, ...(config?.kind === 'map' ? [config] : [])].flatMap(({ entries }) => entries);
  return /topics$/i.test(above) && keys.some(({ key }) => isSizeKey(key)) ? nameAt(name) : [];
}

/** `kafka_topics: {orders: 3, payments: 6}`: names, and how many partitions they have. */
function isCounted({ entries }: ConfigMap, path: readonly string[], aboutKafka: boolean): boolean {
  return (
    entries.length > 0 &&
    /topics$/i.test(path.at(-1) ?? '') &&
    (aboutKafka || path.some(saysKafka)) &&
    entries.every(
      ({ key, value }) => value.kind === 'text' && /^\d{1,4}$/.test(value.value) && !isTuning(key),
    )
  );
}

/**
 * `topic-partitions: {orders: 3}`, `topics: {orders: {partitions: 3}}` below something of Kafka's, or with
 * nothing else said.
 */
function isKeyOfTopic(key: string, value: ConfigNode, path: readonly string[], aboutKafka: boolean): boolean {
  if (/^(?:options?|configs?|configuration|settings|defaults?|properties)$/i.test(key)) return false;
  const above = path.at(-1) ?? '';
  const isKafka = aboutKafka || path.some(saysKafka);
  if (/topic-?partitions$/i.test(above)) return isKafka;
  const keys = value.kind === 'map' ? value.entries.map(({ key }) => key) : [];
  // Brokers that have partitions and are none of Kafka's kind are named.
  if (!isKafka && (path.length > 1 || !keys.includes('partitions'))) return false;
  return /topics$/i.test(above) && keys.some(isSizeKey) && !keys.some(isNameKey);
}
