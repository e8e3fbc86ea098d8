/**
 * Finds the topics in which Kafka Connect and Debezium store their state, by the keys that configure them.
 * After a rename of such a topic, a worker would start without its connectors or offsets.
 */
import type { TopicSetting } from './findTopicSettings.ts';

/** `_` matches the separator of any notation, such as `offset.storage.topic` or `offsetStorageTopic`. */
const key = [
  '(?:configs?|offsets?|status)_storage_topic',
  '(?<![a-z])connect_(?:configs?|offsets?|status)_topic',
  '(?:schema|database)_history_(?:internal_)?kafka_topic',
  'DistributedConfig_config_topic',
]
  .join('|')
  .replaceAll('_', String.raw`[\\._-]{0,2}`);
const storageKey = new RegExp(`(?:${key})(?:[._-]?(?:name|config))?`, 'i');
/** The punctuation after a key. Kubernetes, ECS and XML put the value into a field of its own. */
const separator = /[\s\\"'`\]:=,>]{1,80}(?:value[\s\\"':=]{1,20})?/;
/** A name or a variable, and the variable's default. */
const value = /(?:\$[{(]?|\{\{-? ?\.Values\.)?([\w.-]{1,249})(?::[-=]?([\w.-]{1,249}))?/;
/** A variable that is followed by a suffix is only a part of the name. */
const valueEnd = /(?![:})]?[\w.-]|:=)/;
const assignment = new RegExp(storageKey.source + separator.source + value.source + valueEnd.source, 'gi');
/** A worker has three topics. Alone, a key such as `DEVICE_CONNECT_STATUS_TOPIC` is an application's. */
const ambiguousKey = /connect[\\._-]{0,2}status[\\._-]{0,2}topic/i;
const maxValuesPerFile = 200;

/** Returns the values of the storage keys in a text. Each is a topic name, or the key of another setting. */
export function findConnectStorageValues(text: string): readonly string[] {
  if (!/topic/i.test(text)) return [];
  const matches = [...text.matchAll(assignment)];
  if (matches.every(([assigned]) => assigned.search(ambiguousKey) === 0)) return [];
  const words = matches.flatMap((match) => match.slice(1).filter(Boolean));
  const values = [...new Set(words)]
    .slice(0, maxValuesPerFile)
    .flatMap((word) => [word, ...readVariable(word, text)]);
  // A substring keeps its whole text in memory. The clone does not.
  return values.map((word) => structuredClone(word));
}

/** @param values the results of `findConnectStorageValues` for all files */
export function listConnectStorageTopics(
  values: ReadonlySet<string>,
  settings: readonly TopicSetting[],
): readonly string[] {
  const storageSettings = settings.filter(
    (setting) => values.has(setting.key) || storageKey.test(setting.key),
  );
  if (values.size === 0 && storageSettings.every((setting) => ambiguousKey.test(setting.key))) return [];
  return [...new Set([...values, ...storageSettings.map(({ name }) => name)])].sort();
}

/** Returns the value of a constant or a shell variable in the same text. */
function readVariable(name: string, text: string): readonly string[] {
  if (!/^\w+$/.test(name)) return [];
  return new RegExp(String.raw`\b${name} ?= ?["']?([\w.-]+)`).exec(text)?.slice(1) ?? [];
}
