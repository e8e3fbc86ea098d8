/**
 * Finds topics in environment variables such as `KAFKA_TOPIC`, `ORDERS_TOPIC` and `KAFKA_CREATE_TOPICS`,
 * wherever they are set.
 */
import type { NameOccurrence } from '../recogniserResult.ts';
import { hasBrokerAddress, mentionsKafka, mentionsOtherBroker, usesOtherBroker } from './brokerKeywords.ts';
import { type ConfigNode, type ConfigSetting, type ConfigText, getText } from './configTree.ts';
import { parseNames, splitSpan, type TextSpan } from './names.ts';
import { mapToSource } from './scalars.ts';
import type { TopicKeyIndex } from './topicKeyIndex.ts';
import {
  isDeadLetterKey,
  isTopicKey,
  isTopicPrefixKey,
  isTuningSetting,
  repeatsKey,
  splitKeyWords,
} from './topicKeys.ts';

/** Returns true for `KAFKA_TOPIC`, and for .NET's form of a nested key, `Kafka__Topics__Orders`. */
export function isEnvironmentVariable(key: string): boolean {
  return (
    (/^[A-Z][A-Z0-9_]*$/.test(key) && key.includes('_')) || (/^[A-Za-z]\w*$/.test(key) && key.includes('__'))
  );
}

export function findEnvironmentSettingTopics(
  { path, text, parent }: ConfigSetting,
  aboutKafka: boolean,
): readonly NameOccurrence[] {
  const isKafka = aboutKafka || parent?.isAboutKafka === true;
  return mapToSource(text, findNamesInVariable(path.at(-1) ?? '', { value: text.value, start: 0 }, isKafka));
}

/**
 * Returns true for values such as those of `KAFKA_TOPICS="docker exec broker kafka-topics"` and
 * `TOPICS_FILE=topics.yml`.
 */
export function isCommandOrFile(value: string): boolean {
  return /(?:^|[\s"'/])kafka-topics(?![\w-])|\s--?[a-z]|^["']?(?:docker|kubectl|podman|rpk) |^["']?[\w-]+\.(?:ya?ml|csv|properties)["']?$/.test(
    value,
  );
}

/**
 * If one of these words precedes `TOPIC` in a variable name, the value is not a complete topic name. It may
 * be an on/off flag or a prefix, for example.
 */
const nonTopicPrefix = /(?:^|_)(?:CREATE|DELETE|ENABLE|PREFIX|SUFFIX|PATTERN|REGEX|PARTITIONS?|MODEL)(?:_|$)/;

/**
 * Returns the names in the value of a variable. The key may have any spelling: `Kafka__ReadTopic`,
 * `kafka.topic`.
 * @param isKafka true if the surrounding variables or the file are about Kafka
 */
export function findNamesInVariable(
  rawKey: string,
  span: TextSpan,
  isKafka: boolean,
): readonly NameOccurrence[] {
  if (!/topic|destination|dl[qt]|dead/i.test(rawKey)) return [];
  const key = splitKeyWords(rawKey).join('_').toUpperCase();
  // `KAFKA_FCM_TOPIC` is a Kafka topic for push notifications, but `FCM_TOPIC` is a topic of Firebase Cloud
  // Messaging.
  const isKafkaVariable = mentionsKafka(key)
    ? !usesOtherBroker(rawKey)
    : isKafka && !mentionsOtherBroker(key) && !mentionsOtherBroker(rawKey);
  if (!isKafkaVariable || isCommandOrFile(span.value)) return [];
  if (/^SPRING_CLOUD_STREAM_BINDINGS_.+_DESTINATION$/.test(key)) return parseNames(span);
  if (isDeadLetterKey(/(?:^|_)KAFKA_(.*)/.exec(key)?.[1] ?? '', span.value)) return parseNames(span);
  // Docker images use the format `name:partitions:replicas:cleanup`.
  if (/(?:^|_)CREATE_TOPICS?$|_TOPICS_CREATE$/.test(key)) {
    return parseNames(span).length === 1
      ? parseNames(span)
      : splitSpan(span, /[,\s]+/).flatMap(({ value, start }) =>
          parseNames({ value: value.split(':')[0] ?? '', start }),
        );
  }
  // `KAFKA_TOPICS_ORDERS_TOPICNAME` is Spring's spelling of `kafka.topics.orders.topic-name`.
  const [matchedText, prefix = '', suffix = ''] =
    /^(?:(.*)_)?(?:DEFAULT)?TOPIC(?:S|NAMES?)?\d*(?:_(.*))?$/.exec(key) ?? [];
  if (matchedText === undefined || isTuningSetting(suffix, span.value)) return [];
  const nonTopicWord = nonTopicPrefix.exec(prefix)?.[0];
  // In `CREATE_ORDER_TOPIC=create-order`, the verb is part of the topic's name.
  const isPartOfName =
    /CREATE|DELETE|MODEL/.test(nonTopicWord ?? '') &&
    repeatsKey(nonTopicWord ?? '', span.value) &&
    suffix === '';
  return nonTopicWord === undefined || isPartOfName ? parseNames(span, /[,;\s]+/) : [];
}

/**
 * Finds the topics in a script's variables: `export KAFKA_TOPIC=orders`, `${KAFKA_TOPIC:-orders}`. Scripts
 * also store state in variables such as `TOPIC_STATUS`. A variable that is not exported therefore counts only
 * if its name or value indicates a topic name.
 */
export function findAssignedTopics(text: string, isKafka: boolean): readonly NameOccurrence[] {
  if (!/[=$]/.test(text)) return [];
  const defaultPattern = /\$\{([A-Z][A-Z0-9_]*):[-=]([^{}$\n]*)\}/g;
  const assignmentPattern =
    /(?<![\w${-])((?:export|ENV|ARG|set|SET|readonly|declare -x)[ \t]+)?([A-Z][A-Z0-9_]*)=("[^"\n]*"|'[^'\n]*'|[^\s#;&|"']*)/g;
  return [
    ...[...text.matchAll(defaultPattern)].flatMap(({ 0: matchedText, 1: key = '', 2: value = '', index }) =>
      findNamesInVariable(key, { value, start: index + matchedText.length - 1 - value.length }, isKafka),
    ),
    ...[...text.matchAll(assignmentPattern)].flatMap(
      ({ 0: matchedText, 1: exported, 2: key = '', 3: value = '', index }) => {
        const isSetting = exported !== undefined || isTopicKey(key) || isTopicPrefixKey(key, value);
        return findNamesInVariable(
          key,
          { value, start: index + matchedText.length - value.length },
          isKafka && isSetting,
        );
      },
    ),
  ];
}

/**
 * Finds the topics in settings on a command line: `--kafka.producer.topic=orders`, `-Dkafka.topic=orders`,
 * `--set kafka.topic=orders`.
 */
export function findSettingOptionTopics(text: string): readonly NameOccurrence[] {
  const option = /(?<!\S)["']?((?:--|-D)[\w.-]+|[\w-]+(?:\.[\w-]+)+)=("[^"\n]*"|'[^'\n]*'|[^\s"']+)/g;
  return [...text.matchAll(option)].flatMap(({ 0: matchedText, 1: key = '', 2: value = '', index }) =>
    mentionsKafka(key) && !mentionsOtherBroker(key) && isTopicKey(key.split('.').at(-1) ?? '')
      ? parseNames({ value, start: index + matchedText.length - value.length })
      : [],
  );
}

/**
 * Finds the topics in `env: [{name: KAFKA_TOPIC, value: orders}]` and `environment: ["KAFKA_TOPIC=orders"]`,
 * at any depth.
 * @param topicKeys the keys that programs in the folder use as topics
 */
export function findEnvironmentListTopics(
  node: ConfigNode,
  aboutKafka: boolean,
  topicKeys: TopicKeyIndex,
): readonly NameOccurrence[] {
  if (node.kind === 'text') return [];
  if (node.kind === 'map')
    return node.entries.flatMap(({ value }) => findEnvironmentListTopics(value, aboutKafka, topicKeys));
  const pairs = node.items.flatMap(parseAssignment);
  const isKafka =
    aboutKafka || pairs.some(({ key, text }) => mentionsKafka(key) || hasBrokerAddress(text.value));
  const findNames = (key: string, span: TextSpan): readonly NameOccurrence[] =>
    topicKeys.hasVariable(key) ? parseNames(span) : findNamesInVariable(key, span, isKafka);
  return [
    ...pairs.flatMap(({ key, text, valueOffset }) =>
      mapToSource(text, findNames(key, { value: text.value.slice(valueOffset), start: valueOffset })),
    ),
    ...node.items.flatMap((item) => findEnvironmentListTopics(item, aboutKafka, topicKeys)),
  ];
}

interface VariableAssignment {
  readonly key: string;
  readonly text: ConfigText;
  /** The offset of the variable's value in `text`. */
  readonly valueOffset: number;
}

function parseAssignment(item: ConfigNode): readonly VariableAssignment[] {
  if (item.kind === 'text') {
    const key = /^([A-Za-z][\w.:-]*)=/.exec(item.value)?.[1];
    return key === undefined ? [] : [{ key, text: item, valueOffset: key.length + 1 }];
  }
  const key = getText(item, 'name')?.value;
  const text = getText(item, 'value');
  return key === undefined || text === undefined || !(isEnvironmentVariable(key) || /^[A-Z]+$/.test(key))
    ? []
    : [{ key, text, valueOffset: 0 }];
}
