/**
 * Which values of a configuration are topics. A key that says `topic` counts only where something says Kafka:
 * the path, what stands beside it, or the whole file where no other broker is in it. Values that merely look
 * like names are never taken.
 */
import type { NameOccurrence } from '../recogniser.ts';
import { hasBrokerAddress, saysKafka, saysOther, usesOtherBroker } from './brokers.ts';
import { routeNames } from './camel.ts';
import { type ConfigNode, labelsOf, type Setting, settingsOf, wordsOf } from './configTree.ts';
import { connectorNames } from './connectors.ts';
import { roleOfSetting } from './directions.ts';
import { environmentNames, isVariable } from './environment.ts';
import { Peers } from './peers.ts';
import { References } from './references.ts';
import { StreamBindings } from './streamBindings.ts';
import {
  isDeadLetterKey,
  isNameKey,
  isTopicKey,
  isTopicPrefixKey,
  isTuning,
  isTuningOf,
  repeatsKey,
} from './topicKeys.ts';
import { mappedNames } from './topicMaps.ts';
import { TopicProperties } from './topicProperties.ts';
import { namesInText } from './writtenText.ts';

/** Places that are Kafka's unless a binder or connector beside them is another's. */
const certain: readonly RegExp[] = [
  /^mp\.messaging\.(?:incoming|outgoing|connector)\.[^.]+\.(?:topics?|dead-letter-queue\.topic|delayed-retry-topic\.topics)$/i,
  /^spring\.cloud\.stream\.bindings\..+\.destination$/i,
  /^spring\.cloud\.stream\.default\.destination$/,
  /^spring\.kafka\..*default-?topic$/i,
  /^spring\.cloud\.stream\.kafka\..*dlq-?name$/i,
  /(?:^|\.)(?:config|offset|status)\.storage\.topic$/i,
  /^projects\.topics\.name$/,
  /(?:^|\.)provisioning\.topics\.name$/,
  /^output\.(?:.+\.)?kafka\.topic_id$/,
];

export interface SettingsContext {
  /** The tree may be a document that mentions Kafka, so only the keys near a value count as evidence. */
  readonly mayBeDocument?: boolean;
  /** There is evidence for Kafka outside the tree, such as the name of the file. */
  readonly isKafkaFile?: boolean;
}

/**
 * Returns the topic names in the settings of a tree. Evidence near a key has priority over evidence in the
 * whole tree.
 */
export function settingNames(
  tree: ConfigNode,
  topicProperties: ReadonlySet<string>,
  { mayBeDocument = false, isKafkaFile = false }: SettingsContext = {},
): readonly NameOccurrence[] {
  const settings = settingsOf(tree);
  const peers = new Peers(settings);
  const bindings = new StreamBindings(settings);
  const wanted = TopicProperties.of(topicProperties);
  const words = wordsOf(tree);
  const hasOtherBroker = usesOtherBroker(words);
  // A program passes one of these keys to Kafka, so the keys next to it that are called "topic" are Kafka's
  // too.
  const kafkaSections = new Set(
    settings.filter(({ path }) => wanted.has(path.join('.'))).map(({ path }) => sectionOf(path)),
  );
  const isKnown = isKafkaFile || kafkaSections.size > 0 || hasBrokerAddress(words);
  const aboutKafka = !mayBeDocument && !hasOtherBroker && (isKnown || saysKafka(labelsOf(tree)));
  const isKafkas = aboutKafka && (isKnown || isSetUpFor(tree));
  const isMixed = saysOther(words);
  const isOthers = (hasOtherBroker || /rabbit|amqp/i.test(words)) && !saysKafka(words) && !isKnown;
  const references = new References(settings);
  const names = settings.flatMap((setting) => {
    const path = setting.path.join('.').replace(/^%[\w,]+\./, '');
    const key = setting.path.at(-1) ?? '';
    const isWanted = wanted.has(path);
    if (!isWanted && wanted.hasVariable(key)) return namesInText(setting.text);
    const isListVariable = key === 'TOPICS' && /^env(?:ironment)?$/.test(setting.path.at(-2) ?? '');
    if (!isWanted && (isVariable(key) || isListVariable)) return environmentNames(setting, aboutKafka);
    if (bindings.isForOtherBroker(path)) return [];
    const isNearKafka = setting.path.length > 1 && kafkaSections.has(sectionOf(setting.path));
    // Next to Redis or RabbitMQ, evidence from the whole file is enough only for a value that looks like a
    // topic's name.
    const isLikelyKafka =
      isKafkas && (!isMixed || isCompound(setting.text.value) || repeatsKey(key, setting.text.value));
    if (!isWanted && (isOthers || !isTopic(path, setting, peers, isLikelyKafka, isNearKafka)))
      return routeNames(setting);
    const isForTests = setting.path[0] === '%test';
    const role = isForTests ? undefined : (bindings.roleOf(path) ?? roleOfSetting(path, isWanted));
    const found = references.namesOf(setting.text, role);
    return role === undefined ? found : found.map((name) => ({ ...name, role }));
  });
  return [...names, ...mappedNames(tree, isKafkas), ...connectorNames(tree)];
}

function isCompound(value: string): boolean {
  return /\w[._-]\w|[a-z][A-Z]/.test(value);
}

function sectionOf(path: readonly string[]): string {
  return path.slice(0, -1).join('.');
}

/**
 * Whether keys, addresses or classes say Kafka. A course, a blog or a repository may well be called so, and
 * has topics, too.
 */
function isSetUpFor(node: ConfigNode): boolean {
  if (node.kind === 'text')
    return /kafka[\w.-]{0,99}:\d|:\d?909[2-8]\b|\w\.kafka(?![-\w])|(?<![\w/])kafka\.[\w-]+\./i.test(
      node.value,
    );
  if (node.kind === 'list') return node.items.some(isSetUpFor);
  return node.entries.some(({ key, value }) => saysKafka(key) || isSetUpFor(value));
}

function isTopic(
  path: string,
  setting: Setting,
  peers: Peers,
  aboutKafka: boolean,
  isNearKafka: boolean,
): boolean {
  const broker = peers.brokerOf(path);
  if (broker === 'other' || peers.isPattern(path) || setting.holder?.isConnector === true) return false;
  if (certain.some((place) => place.test(path))) return true;
  if (!/topic|dl[qt]|dead/i.test(path)) return false;
  const keys = path.replace(/\[\d+\]/g, '').split('.');
  const key = keys.at(-1) ?? '';
  const above = keys.at(-2) ?? '';
  const { value } = setting.text;
  const isLogger = /^(?:logging|log4j\d?|loggers?)$/i.test(keys[0] ?? '') && keys[1] !== 'appender';
  if (isLogger || keys.includes('transforms')) return false;
  const scope = broker ?? scopeOf(keys.slice(0, -1), setting);
  if (scope === 'other' || (scope === undefined && saysOther(key) && !saysKafka(key))) return false;
  const inKafka = scope === 'kafka' || isNearKafka || saysKafka(key);
  if (isTopicKey(key) || isTopicPrefixKey(key.replace(/^transforms/i, ''), value))
    return inKafka || (aboutKafka && keys.length <= 4 && !aside.test(above));
  if (inKafka && isDeadLetterKey(key, value)) return true;
  if (isNameKey(key) && (isTopicKey(keys.at(-3) ?? '') || (inKafka && isTopicPrefixKey(above, above))))
    return inKafka || aboutKafka;
  if (isTuningOf(key, value) || setting.holder?.isWorkload === true) return false;
  // `kafka.topics.order.created`: a group of topics, unless something else is said of `order`.
  const isGroup = /^topics?$/i.test(keys.at(-3) ?? '') && !isTuning(above) && !peers.isDescribed(path);
  if (isGroup && !isTopicKey(above))
    return inKafka
      ? isCompound(value)
      : aboutKafka && isCompound(value) && repeatsKey(`${above}-${key}`, value);
  if (!isTopicKey(above.replace(/[-_]?map(?:pings?)?$/i, ''))) return false;
  if (inKafka || !aboutKafka) return inKafka;
  const isNamed = (/topics$/i.test(above) && isCompound(value)) || repeatsKey(key, value);
  const isTopLevelList = keys.length === 2 && /^topics$/i.test(above);
  return isNamed || isTopLevelList || /^(?:names?|list|in|out|input|output|id)$/i.test(key);
}

/** Places in a file of Kafka's that speak of something else. */
const aside = /^(?:labels|annotations|fields|tags|with|search|match\w*|rules)$/i;

/** The nearest word for a broker on the way to the key, or beside it. */
function scopeOf(above: readonly string[], { holder }: Setting): 'kafka' | 'other' | undefined {
  if (holder?.broker !== undefined) return holder.broker;
  for (const [index, key] of [...above.entries()].reverse()) {
    // In `kafka.topics.fcm.name`, the word after "topics" is the subject of a topic.
    const isSubject = isTopicKey(above[index - 1] ?? '') && !usesOtherBroker(key);
    if (saysOther(key) && !isSubject) return 'other';
    if (saysKafka(key)) return 'kafka';
  }
  return above.length > 0 && holder?.isAboutKafka === true ? 'kafka' : undefined;
}
