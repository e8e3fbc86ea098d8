/**
 * Topics in variables of the environment: `KAFKA_TOPIC`, `ORDERS_TOPIC`, `KAFKA_CREATE_TOPICS`, wherever
 * these are set.
 */
import type { NameOccurrence } from '../recogniser.ts';
import { hasBrokerAddress, saysKafka, saysOther, usesOtherBroker } from './brokers.ts';
import { type ConfigNode, type ConfigText, type Setting, textOf } from './configTree.ts';
import { namesIn, type Piece, split } from './names.ts';
import {
  isDeadLetterKey,
  isTopicKey,
  isTopicPrefixKey,
  isTuningOf,
  keyWords,
  repeatsKey,
} from './topicKeys.ts';
import type { TopicProperties } from './topicProperties.ts';
import { inSource } from './writtenText.ts';

/** Returns true for `KAFKA_TOPIC`, and for .NET's form of a nested key, `Kafka__Topics__Orders`. */
export function isVariable(key: string): boolean {
  return (
    (/^[A-Z][A-Z0-9_]*$/.test(key) && key.includes('_')) || (/^[A-Za-z]\w*$/.test(key) && key.includes('__'))
  );
}

export function environmentNames(
  { path, text, holder }: Setting,
  aboutKafka: boolean,
): readonly NameOccurrence[] {
  const isKafka = aboutKafka || holder?.isAboutKafka === true;
  return inSource(text, variableNames(path.at(-1) ?? '', { value: text.value, start: 0 }, isKafka));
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

/** Words before TOPIC that make the variable a switch or a part of a name. */
const aside = /(?:^|_)(?:CREATE|DELETE|ENABLE|PREFIX|SUFFIX|PATTERN|REGEX|PARTITIONS?|MODEL)(?:_|$)/;

/**
 * Returns the names that a variable holds. Its key may be in any spelling: `Kafka__ReadTopic`, `kafka.topic`.
 * @param isKafka the variables or the file around it are about Kafka
 */
export function variableNames(spelling: string, piece: Piece, isKafka: boolean): readonly NameOccurrence[] {
  if (!/topic|destination|dl[qt]|dead/i.test(spelling)) return [];
  const key = keyWords(spelling).join('_').toUpperCase();
  // `KAFKA_FCM_TOPIC` is a Kafka topic for push notifications, and `FCM_TOPIC` belongs to Firebase.
  const isKafkas = saysKafka(key)
    ? !usesOtherBroker(spelling)
    : isKafka && !saysOther(key) && !saysOther(spelling);
  if (!isKafkas || isCommandOrFile(piece.value)) return [];
  if (/^SPRING_CLOUD_STREAM_BINDINGS_.+_DESTINATION$/.test(key)) return namesIn(piece);
  if (isDeadLetterKey(/(?:^|_)KAFKA_(.*)/.exec(key)?.[1] ?? '', piece.value)) return namesIn(piece);
  // `name:partitions:replicas:cleanup`, as the Docker images take them.
  if (/(?:^|_)CREATE_TOPICS?$|_TOPICS_CREATE$/.test(key)) {
    return namesIn(piece).length === 1
      ? namesIn(piece)
      : split(piece, /[,\s]+/).flatMap(({ value, start }) =>
          namesIn({ value: value.split(':')[0] ?? '', start }),
        );
  }
  // `KAFKA_TOPICS_ORDERS_TOPICNAME` is Spring's spelling of `kafka.topics.orders.topic-name`.
  const [whole, before = '', after = ''] =
    /^(?:(.*)_)?(?:DEFAULT)?TOPIC(?:S|NAMES?)?\d*(?:_(.*))?$/.exec(key) ?? [];
  if (whole === undefined || isTuningOf(after, piece.value)) return [];
  const asideWord = aside.exec(before)?.[0];
  // In `CREATE_ORDER_TOPIC=create-order` the verb belongs to the subject of the topic.
  const isSubject =
    /CREATE|DELETE|MODEL/.test(asideWord ?? '') && repeatsKey(asideWord ?? '', piece.value) && after === '';
  return asideWord === undefined || isSubject ? namesIn(piece, /[,;\s]+/) : [];
}

/**
 * Variables that a script sets, for itself or for what it starts: `export KAFKA_TOPIC=orders`,
 * `${KAFKA_TOPIC:-orders}`. Scripts also keep state in variables such as `TOPIC_STATUS`, so one that is not
 * exported needs a key or value that fits.
 */
export function assignedNames(text: string, isKafka: boolean): readonly NameOccurrence[] {
  if (!/[=$]/.test(text)) return [];
  const given = /\$\{([A-Z][A-Z0-9_]*):[-=]([^{}$\n]*)\}/g;
  const assigned =
    /(?<![\w${-])((?:export|ENV|ARG|set|SET|readonly|declare -x)[ \t]+)?([A-Z][A-Z0-9_]*)=("[^"\n]*"|'[^'\n]*'|[^\s#;&|"']*)/g;
  return [
    ...[...text.matchAll(given)].flatMap(({ 0: whole, 1: key = '', 2: value = '', index }) =>
      variableNames(key, { value, start: index + whole.length - 1 - value.length }, isKafka),
    ),
    ...[...text.matchAll(assigned)].flatMap(
      ({ 0: whole, 1: exported, 2: key = '', 3: value = '', index }) => {
        const isSetting = exported !== undefined || isTopicKey(key) || isTopicPrefixKey(key, value);
        return variableNames(
          key,
          { value, start: index + whole.length - value.length },
          isKafka && isSetting,
        );
      },
    ),
  ];
}

/**
 * Settings that a program is started with: `--kafka.producer.topic=orders`, `-Dkafka.topic=orders`,
 * `--set kafka.topic=orders`.
 */
export function optionNames(text: string): readonly NameOccurrence[] {
  const option = /(?<!\S)["']?((?:--|-D)[\w.-]+|[\w-]+(?:\.[\w-]+)+)=("[^"\n]*"|'[^'\n]*'|[^\s"']+)/g;
  return [...text.matchAll(option)].flatMap(({ 0: whole, 1: key = '', 2: value = '', index }) =>
    saysKafka(key) && !saysOther(key) && isTopicKey(key.split('.').at(-1) ?? '')
      ? namesIn({ value, start: index + whole.length - value.length })
      : [],
  );
}

/**
 * `env: [{name: KAFKA_TOPIC, value: orders}]` and `environment: ["KAFKA_TOPIC=orders"]`, at any depth.
 * @param wanted variables that a program of the folder has for topics
 */
export function environmentLists(
  node: ConfigNode,
  aboutKafka: boolean,
  wanted: TopicProperties,
): readonly NameOccurrence[] {
  if (node.kind === 'text') return [];
  if (node.kind === 'map')
    return node.entries.flatMap(({ value }) => environmentLists(value, aboutKafka, wanted));
  const pairs = node.items.flatMap(pairOf);
  const isKafka = aboutKafka || pairs.some(({ key, text }) => saysKafka(key) || hasBrokerAddress(text.value));
  const namesOf = (key: string, piece: Piece): readonly NameOccurrence[] =>
    wanted.hasVariable(key) ? namesIn(piece) : variableNames(key, piece, isKafka);
  return [
    ...pairs.flatMap(({ key, text, from }) =>
      inSource(text, namesOf(key, { value: text.value.slice(from), start: from })),
    ),
    ...node.items.flatMap((item) => environmentLists(item, aboutKafka, wanted)),
  ];
}

interface Pair {
  readonly key: string;
  readonly text: ConfigText;
  /** Where the value begins in the text. */
  readonly from: number;
}

function pairOf(item: ConfigNode): readonly Pair[] {
  if (item.kind === 'text') {
    const key = /^([A-Za-z][\w.:-]*)=/.exec(item.value)?.[1];
    return key === undefined ? [] : [{ key, text: item, from: key.length + 1 }];
  }
  const key = textOf(item, 'name')?.value;
  const text = textOf(item, 'value');
  return key === undefined || text === undefined || !(isVariable(key) || /^[A-Z]+$/.test(key))
    ? []
    : [{ key, text, from: 0 }];
}
