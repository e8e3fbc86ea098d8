/**
 * Decides which configuration values are topics. A key that contains `topic` counts only if there is evidence
 * for Kafka. The evidence may be in the key's path or in its sibling keys. It may also be elsewhere in the
 * file, if the file uses no other messaging system. A value never counts only because it looks like a topic
 * name.
 */
import type { NameOccurrence } from '../recogniserResult.ts';
import { hasBrokerAddress, mentionsKafka, mentionsOtherBroker, usesOtherBroker } from './brokerKeywords.ts';
import { findCamelRouteTopics } from './camel.ts';
import {
  type ConfigNode,
  type ConfigSetting,
  flattenToText,
  flattenWithoutProse,
  listSettings,
} from './configTree.ts';
import { findConnectorTopics } from './connectors.ts';
import { findEnvironmentSettingTopics, isEnvironmentVariable } from './environment.ts';
import { KeyReferences } from './keyReferences.ts';
import { isCompound } from './names.ts';
import { findNamesInScalar } from './scalars.ts';
import { getSettingRole } from './settingRoles.ts';
import { SiblingKeys } from './siblingKeys.ts';
import { StreamBindings } from './streamBindings.ts';
import { TopicKeyIndex } from './topicKeyIndex.ts';
import {
  isDeadLetterKey,
  isNameKey,
  isTopicKey,
  isTopicPrefixKey,
  isTuningKey,
  isTuningSetting,
  repeatsKey,
} from './topicKeys.ts';
import { findStructuredTopics } from './topicMaps.ts';

/**
 * Keys that hold Kafka topics, unless a sibling key selects the binder or connector of another messaging
 * system.
 */
const knownTopicKeys: readonly RegExp[] = [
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
  /**
   * True if the file may be a document that only mentions Kafka, and not a configuration. In that case, only
   * the keys near a value count as evidence.
   */
  readonly mayBeDocument?: boolean;
  /** True if there is evidence for Kafka outside the tree, such as the file name. */
  readonly isKafkaFile?: boolean;
  /** See `RecogniserInput.hasOtherBinder`. */
  readonly hasOtherBinder?: boolean;
}

/**
 * Returns the topic names in the settings of a tree. Evidence near a key has priority over evidence in the
 * whole tree.
 */
export function findSettingTopics(
  tree: ConfigNode,
  topicProperties: ReadonlySet<string>,
  { mayBeDocument = false, isKafkaFile = false, hasOtherBinder = false }: SettingsContext = {},
): readonly NameOccurrence[] {
  const settings = listSettings(tree);
  const siblings = new SiblingKeys(settings);
  const bindings = new StreamBindings(settings, hasOtherBinder);
  const topicKeys = TopicKeyIndex.of(topicProperties);
  const treeText = flattenToText(tree);
  const hasOtherBroker = usesOtherBroker(treeText);
  // If the code uses one setting as a Kafka topic, the other keys in that section that contain "topic" hold
  // Kafka topics too.
  const kafkaSections = new Set(
    settings.filter(({ path }) => topicKeys.has(path.join('.'))).map(({ path }) => getSection(path)),
  );
  const hasStrongEvidence = isKafkaFile || kafkaSections.size > 0 || hasBrokerAddress(treeText);
  const aboutKafka =
    !mayBeDocument && !hasOtherBroker && (hasStrongEvidence || mentionsKafka(flattenWithoutProse(tree)));
  const isKafkaConfig = aboutKafka && (hasStrongEvidence || configuresKafka(tree));
  const hasAnyOtherBroker = mentionsOtherBroker(treeText);
  const isOtherBrokerConfig =
    (hasOtherBroker || /rabbit|amqp/i.test(treeText)) && !mentionsKafka(treeText) && !hasStrongEvidence;
  const references = new KeyReferences(settings);
  const names = settings.flatMap((setting) => {
    const path = setting.path.join('.').replace(/^%[\w,]+\./, '');
    const key = setting.path.at(-1) ?? '';
    const isUsedByProgram = topicKeys.has(path);
    if (!isUsedByProgram && topicKeys.hasVariable(key)) return findNamesInScalar(setting.text);
    const isListVariable = key === 'TOPICS' && /^env(?:ironment)?$/.test(setting.path.at(-2) ?? '');
    if (!isUsedByProgram && (isEnvironmentVariable(key) || isListVariable))
      return findEnvironmentSettingTopics(setting, aboutKafka);
    if (bindings.isForOtherBroker(path)) return [];
    const isNearKafka = setting.path.length > 1 && kafkaSections.has(getSection(setting.path));
    // If the file also mentions Redis or RabbitMQ, Kafka elsewhere in the file is not enough evidence. The
    // value must also look like a topic name.
    const isLikelyKafka =
      isKafkaConfig &&
      (!hasAnyOtherBroker || isCompound(setting.text.value) || repeatsKey(key, setting.text.value));
    if (
      !isUsedByProgram &&
      (isOtherBrokerConfig || !isTopicSetting(path, setting, siblings, isLikelyKafka, isNearKafka))
    )
      return findCamelRouteTopics(setting);
    const isForTests = setting.path[0] === '%test';
    const role = isForTests ? undefined : (bindings.getRole(path) ?? getSettingRole(path, isUsedByProgram));
    const resolved = references.resolveNames(setting.text, role);
    return role === undefined ? resolved : resolved.map((name) => ({ ...name, role }));
  });
  return [...names, ...findStructuredTopics(tree, isKafkaConfig), ...findConnectorTopics(tree)];
}

function getSection(path: readonly string[]): string {
  return path.slice(0, -1).join('.');
}

/**
 * Returns true if keys, addresses or class names indicate Kafka. The word "Kafka" in a value is not enough,
 * because a course, blog or repository about Kafka has "topics" too.
 */
function configuresKafka(node: ConfigNode): boolean {
  if (node.kind === 'text')
    return /kafka[\w.-]{0,99}:\d|:\d?909[2-8]\b|\w\.kafka(?![-\w])|(?<![\w/])kafka\.[\w-]+\./i.test(
      node.value,
    );
  if (node.kind === 'list') return node.items.some(configuresKafka);
  return node.entries.some(({ key, value }) => mentionsKafka(key) || configuresKafka(value));
}

function isTopicSetting(
  path: string,
  setting: ConfigSetting,
  siblings: SiblingKeys,
  aboutKafka: boolean,
  isNearKafka: boolean,
): boolean {
  const broker = siblings.getBroker(path);
  if (broker === 'other' || siblings.isPattern(path) || setting.parent?.isConnector === true) return false;
  if (knownTopicKeys.some((pattern) => pattern.test(path))) return true;
  if (!/topic|dl[qt]|dead/i.test(path)) return false;
  const keys = path.replace(/\[\d+\]/g, '').split('.');
  const key = keys.at(-1) ?? '';
  const parentKey = keys.at(-2) ?? '';
  const { value } = setting.text;
  const isLogger = /^(?:logging|log4j\d?|loggers?)$/i.test(keys[0] ?? '') && keys[1] !== 'appender';
  if (isLogger || keys.includes('transforms') || isMetricLabel(keys)) return false;
  const scopeBroker = broker ?? findNearestBroker(keys.slice(0, -1), setting);
  if (
    scopeBroker === 'other' ||
    (scopeBroker === undefined && mentionsOtherBroker(key) && !mentionsKafka(key))
  )
    return false;
  const isInKafkaScope = scopeBroker === 'kafka' || isNearKafka || mentionsKafka(key);
  if (isTopicKey(key) || isTopicPrefixKey(key.replace(/^transforms/i, ''), value))
    return isInKafkaScope || (aboutKafka && keys.length <= 4 && !unrelatedSection.test(parentKey));
  if (isInKafkaScope && isDeadLetterKey(key, value)) return true;
  if (
    isNameKey(key) &&
    (isTopicKey(keys.at(-3) ?? '') || (isInKafkaScope && isTopicPrefixKey(parentKey, parentKey)))
  )
    return isInKafkaScope || aboutKafka;
  if (isTuningSetting(key, value) || setting.parent?.isWorkload === true) return false;
  // In `kafka.topics.order.created`, `order` is a group of topics, unless its other keys describe a single
  // topic.
  const isGroup =
    /^topics?$/i.test(keys.at(-3) ?? '') && !isTuningKey(parentKey) && !siblings.isInTopicDefinition(path);
  if (isGroup && !isTopicKey(parentKey))
    return isInKafkaScope
      ? isCompound(value)
      : aboutKafka && isCompound(value) && repeatsKey(`${parentKey}-${key}`, value);
  if (!isTopicKey(parentKey.replace(/[-_]?map(?:pings?)?$/i, ''))) return false;
  if (isInKafkaScope || !aboutKafka) return isInKafkaScope;
  const looksLikeName = (/topics$/i.test(parentKey) && isCompound(value)) || repeatsKey(key, value);
  const isTopLevelList = keys.length === 2 && /^topics$/i.test(parentKey);
  return looksLikeName || isTopLevelList || /^(?:names?|list|in|out|input|output|id)$/i.test(key);
}

/**
 * Returns true for the label `topic` of a metric sample, as in `kafka_log_size.labels.topic`. Its value is
 * measured or made up, and configures nothing. In `kafka.topics.labels.topic`, `labels` identifies a topic.
 */
function isMetricLabel(keys: readonly string[]): boolean {
  const isLabel = /^(?:labels|tags|dimensions|attributes)\.topic$/i.test(keys.slice(-2).join('.'));
  const owner = keys.at(-3) ?? '';
  return isLabel && !/^(?:kafka|topics?|consumers?|producers?|listeners?)$/i.test(owner);
}

/** Sections of a Kafka configuration in which "topic" means something else. */
const unrelatedSection = /^(?:labels|annotations|fields|tags|with|search|match\w*|rules)$/i;

/** Returns the messaging system that the sibling keys or the nearest parent key indicate. */
function findNearestBroker(
  parentKeys: readonly string[],
  { parent }: ConfigSetting,
): 'kafka' | 'other' | undefined {
  if (parent?.broker !== undefined) return parent.broker;
  for (const [index, key] of [...parentKeys.entries()].reverse()) {
    // In `kafka.topics.fcm.name`, `fcm` is the label of a Kafka topic. It does not indicate another messaging
    // system.
    const isTopicLabel = isTopicKey(parentKeys[index - 1] ?? '') && !usesOtherBroker(key);
    if (mentionsOtherBroker(key) && !isTopicLabel) return 'other';
    if (mentionsKafka(key)) return 'kafka';
  }
  return parentKeys.length > 0 && parent?.isAboutKafka === true ? 'kafka' : undefined;
}
