/**
 * YAML, JSON, properties and env files: how a whole file is read. The rules are in the files beside this one.
 */
import type { NameOccurrence, RecogniserInput, RecogniserResult } from '../recogniser.ts';
import { findChannelTopics, isAsyncApi } from './asyncApi.ts';
import { parseBlocks } from './blockTree.ts';
import { hasBrokerAddress, isAboutKafka, mentionsKafka } from './brokers.ts';
import { type ConfigNode, flattenToText, flattenWithoutProse, isProseKey } from './configTree.ts';
import { isOwnConfiguration, withoutRole } from './directions.ts';
import { findEmbeddedScriptTopics } from './embedded.ts';
import { findEnvironmentListTopics } from './environment.ts';
import { parseJsonTree } from './jsonTree.ts';
import { findKubernetesTopics } from './kubernetes.ts';
import { deduplicateNames, toOccurrence } from './names.ts';
import { parseEnvironmentTree, parseIniTree, parsePropertiesTree } from './properties.ts';
import { findSettingTopics, type SettingsContext } from './settings.ts';
import { findInSql } from './sql.ts';
import { TopicKeyIndex } from './topicProperties.ts';
import { mapToSource } from './writtenText.ts';
import { parseXmlTree } from './xmlTree.ts';
import { parseYamlTrees } from './yamlTree.ts';

export function findInYaml(source: RecogniserInput): RecogniserResult {
  return findInConfig(source, parseYamlTrees);
}

export function findInJson(source: RecogniserInput): RecogniserResult {
  return findInConfig(source, (text) => parseJsonTree(text) ?? []);
}

export function findInProperties(source: RecogniserInput): RecogniserResult {
  return findInConfig(source, parsePropertiesTree);
}

/** INI files, and all that is called `.conf`: some have brackets, others only lines. */
export function findInSections(source: RecogniserInput): RecogniserResult {
  const hasBrackets = /[{[(][ \t]*(?:#.*)?$|=>?[ \t]*[[{]|^\w+\(/m.test(source.text);
  const { names } = findInConfig(source, hasBrackets ? parseBlocks : parseIniTree);
  return { names: deduplicateNames([...names, ...findLogstashConditionTopics(source.text)]) };
}

/** Conditions of Logstash: `if [@metadata][kafka][topic] == "orders"`. */
function findLogstashConditionTopics(text: string): readonly NameOccurrence[] {
  return [
    ...text.matchAll(/^[ \t}]*(?:else )?if \[@metadata\]\[kafka\]\[topic\] ?[=!]= ?["']([\w.-]+)/gm),
  ].flatMap(({ 0: matchedText, 1: value = '', index }) =>
    toOccurrence({ value, start: index + matchedText.length - value.length }),
  );
}

export function findInBlocks(source: RecogniserInput): RecogniserResult {
  return findInConfig(source, parseBlocks);
}

export function findInEnvironment(source: RecogniserInput): RecogniserResult {
  return findInConfig(source, parseEnvironmentTree);
}

/** Documents are XML, too: only what stands beside a value says that it is Kafka's. */
export function findInXml({ text, topicProperties }: RecogniserInput): RecogniserResult {
  return {
    names: mentionsKafka(text)
      ? deduplicateNames(findSettingTopics(parseXmlTree(text), topicProperties, { mayBeDocument: true }))
      : [],
  };
}

/** Texts for people, which speak of everything and name nothing. */
const translationFile =
  /(?:^|\/)(?:messages|labels|strings|i18n)[\w-]*\.(?:properties|json|ya?ml)$|(?:^|\/)(?:i18n|locales?|lang|translations)\//i;

/** What may be a topic's: a key, a channel, a tool's word, an address. */
const topicKeywords = /topic|dl[qt]|dead.?letter|bindings|channels|kcat|\brpk\b|\bkaf\b|\bkafka:[\w.-]/i;
/** What has names in it without a word for Kafka: tools, and keys that only Kafka's users have. */
const impliedKafkaKeywords =
  /partitions|connector\.class|bindings|messaging|storage\.topic|projects|provisioning|EventSourceMapping|\bmsk\b|\brpk\b|\bkaf\b/i;

/** Most files that speak of topics mean others: a look at their words is much cheaper than a tree. */
function findInConfig(
  source: RecogniserInput,
  parse: (text: string) => ConfigNode | readonly ConfigNode[],
): RecogniserResult {
  const { path, text, topicProperties } = source;
  const isKafkaFile = kafkaFile.test(path);
  const mayContainNames =
    (topicKeywords.test(text) &&
      (isKafkaFile || mentionsKafka(text) || impliedKafkaKeywords.test(text) || hasBrokerAddress(text))) ||
    TopicKeyIndex.of(topicProperties).mayBeSetIn(text);
  if (!mayContainNames || translationFile.test(path)) return { names: [] };
  const trees = [parse(text)].flat();
  // The documents of a Spring file are profiles of one configuration, and only one of them may have the
  // brokers.
  const hasKafkaProfile =
    trees.length > 1 && springFile.test(path) && isAboutKafka(trees.map(flattenWithoutProse).join('\n'));
  const context = { isKafkaFile: isKafkaFile || hasKafkaProfile };
  const names = deduplicateNames(trees.flatMap((tree) => findNamesInTree(tree, topicProperties, context)));
  return { names: isOwnConfiguration(path) ? names : names.map(withoutRole) };
}

/** `kafka.properties`, `application-kafka.yml`, `kafka-topics.json`. Not `kafka-course.json`. */
const kafkaFile =
  /(?:^|\/)(?:(?:application|appsettings|config|values|\.env)[._-])?kafka(?:[._-]?(?:topics?|config|settings|consumer|producer))?(?:\.\w+)?$/i;
const springFile = /(?:^|\/)application[\w.-]*$/;

function findNamesInTree(
  tree: ConfigNode,
  topicProperties: ReadonlySet<string>,
  context: SettingsContext,
): readonly NameOccurrence[] {
  if (isAsyncApi(tree)) return findChannelTopics(tree);
  const aboutKafka = isAboutKafka(flattenToText(tree));
  return [
    ...findKubernetesTopics(tree),
    ...findSettingTopics(tree, topicProperties, context),
    ...findEnvironmentListTopics(tree, aboutKafka, TopicKeyIndex.of(topicProperties)),
    ...findEmbeddedScriptTopics(tree, aboutKafka),
    ...findNamesInEmbeddedFiles(tree, topicProperties),
  ];
}

/**
 * Files within a file: the entries of a ConfigMap, the configuration that a chart or a variable passes on.
 */
function findNamesInEmbeddedFiles(
  node: ConfigNode,
  topicProperties: ReadonlySet<string>,
  key = '',
): readonly NameOccurrence[] {
  if (node.kind === 'list')
    return node.items.flatMap((item) => findNamesInEmbeddedFiles(item, topicProperties));
  if (node.kind === 'map') {
    return node.entries.flatMap((entry) => findNamesInEmbeddedFiles(entry.value, topicProperties, entry.key));
  }
  return isProseKey(key) ? [] : mapToSource(node, findNamesInEmbeddedFile(key, node.value, topicProperties));
}

/** The names in a text that another file holds, by what it is called there, or else by what it looks like. */
export function findNamesInEmbeddedFile(
  path: string,
  text: string,
  topicProperties: ReadonlySet<string> = new Set(),
): readonly NameOccurrence[] {
  const find =
    getFinder(path) ?? (/topic|destination/i.test(text) ? getFinder(`.${guessFormat(text)}`) : undefined);
  return find?.({ path, text, topicProperties }).names.map(withoutRole) ?? [];
}

function getFinder(name: string): ((source: RecogniserInput) => RecogniserResult) | undefined {
  if (/\.ya?ml$/.test(name)) return findInYaml;
  if (/\.json$/.test(name)) return findInJson;
  if (/\.properties$/.test(name)) return findInProperties;
  if (/\.(?:conf|cfg|ini)$/.test(name)) return findInSections;
  if (/\.(?:toml|alloy)$/.test(name)) return findInBlocks;
  if (/\.k?sql$/.test(name)) return findInSql;
  return /\.env$/.test(name) ? findInEnvironment : undefined;
}

/** What a text without a file's name is written in, if all of its lines agree. */
function guessFormat(text: string): 'env' | 'json' | 'properties' | 'yaml' | undefined {
  if (/^\s*\{\s*"/.test(text)) return 'json';
  const lines = text.split(/\r?\n/).filter((line) => !/^\s*(?:#|$)/.test(line));
  if (lines.length < 2) return undefined;
  if (lines.every((line) => /^\s*[A-Z][A-Z0-9_]*=/.test(line))) return 'env';
  if (lines.every((line) => /^\s*(?:[\w.-]+[ \t]*=|\[.*\])/.test(line))) return 'properties';
  return lines.every((line) => /^(?:[\w.-]+:(?: |$)| |-)/.test(line)) ? 'yaml' : undefined;
}
