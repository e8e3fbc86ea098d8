/**
 * The entry points for configuration files such as YAML, JSON, properties and `.env`. The rules are in the
 * other files of this folder.
 */
import type { RecogniserInput } from '../recogniserInput.ts';
import type { NameOccurrence, RecogniserResult } from '../recogniserResult.ts';
import { findChannelTopics, isAsyncApi } from './asyncApi.ts';
import { parseBlocks } from './blockTree.ts';
import { hasBrokerAddress, isAboutKafka, mentionsKafka } from './brokerKeywords.ts';
import { type ConfigNode, flattenToText, flattenWithoutProse, isProseKey } from './configTree.ts';
import { findEmbeddedScriptTopics } from './embeddedScripts.ts';
import { findEnvironmentListTopics } from './environment.ts';
import { parseJsonTree } from './jsonTree.ts';
import { findKubernetesTopics } from './kubernetes.ts';
import { deduplicateNames, toOccurrence } from './names.ts';
import { parseEnvironmentTree, parseIniTree, parsePropertiesTree } from './properties.ts';
import { mapToSource } from './scalars.ts';
import { isOwnConfiguration, withoutRole } from './settingRoles.ts';
import { findSettingTopics, type SettingsContext } from './settings.ts';
import { findInSql } from './sql.ts';
import { TopicKeyIndex } from './topicKeyIndex.ts';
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

/**
 * Reads INI and `.conf` files. Some of them use nested blocks in brackets, and others only `key=value` lines.
 */
export function findInSections(source: RecogniserInput): RecogniserResult {
  const hasBrackets = /[{[(][ \t]*(?:#.*)?$|=>?[ \t]*[[{]|^\w+\(/m.test(source.text);
  const { names } = findInConfig(source, hasBrackets ? parseBlocks : parseIniTree);
  return { names: deduplicateNames([...names, ...findLogstashConditionTopics(source.text)]) };
}

/** Finds the topics in Logstash conditions: `if [@metadata][kafka][topic] == "orders"`. */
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

/**
 * Finds the names in an XML file. The file may be a document and not a configuration, so only the keys near a
 * value count as evidence for Kafka.
 */
export function findInXml({ text, topicProperties }: RecogniserInput): RecogniserResult {
  return {
    names: mentionsKafka(text)
      ? deduplicateNames(findSettingTopics(parseXmlTree(text), topicProperties, { mayBeDocument: true }))
      : [],
  };
}

/** Translation files, which can mention anything but declare no topics. */
const translationFile =
  /(?:^|\/)(?:messages|labels|strings|i18n)[\w-]*\.(?:properties|json|ya?ml)$|(?:^|\/)(?:i18n|locales?|lang|translations)\//i;

/**
 * Words that can precede a topic name, such as configuration keys, tool names and the URI scheme `kafka:`.
 */
const topicKeywords = /topic|dl[qt]|dead.?letter|bindings|channels|kcat|\brpk\b|\bkaf\b|\bkafka:[\w.-]/i;
/** Tools and keys that indicate Kafka even if the file does not mention it. */
const impliedKafkaKeywords =
  /partitions|connector\.class|bindings|messaging|storage\.topic|projects|provisioning|EventSourceMapping|\bmsk\b|\brpk\b|\bkaf\b/i;

/**
 * Finds the names in a configuration file. It checks keywords before parsing, because most files that mention
 * topics are not about Kafka.
 */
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
  // The YAML documents in a Spring file are profiles of the same configuration. Evidence for Kafka in one
  // document, such as a broker address, counts for all of them, unless one uses another messaging system.
  const hasKafkaProfile =
    trees.length > 1 && springFile.test(path) && isAboutKafka(trees.map(flattenWithoutProse).join('\n'));
  // The Kafka binder may be a transitive dependency, which the build file does not show.
  const hasOtherBinder = source.hasOtherBinder === true && !isKafkaFile && !mentionsKafka(text);
  const context = { isKafkaFile: isKafkaFile || hasKafkaProfile, hasOtherBinder };
  const names = deduplicateNames(trees.flatMap((tree) => findNamesInTree(tree, topicProperties, context)));
  return { names: isOwnConfiguration(path) ? names : names.map(withoutRole) };
}

/**
 * Matches `kafka.properties`, `application-kafka.yml` and `kafka-topics.json`, but not `kafka-course.json`.
 */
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
 * Finds the names in embedded files, such as the entries of a ConfigMap or the configuration in a Helm value
 * or variable.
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

/**
 * Finds the names in one embedded file. The format is chosen by the file name, or else guessed from the
 * content.
 */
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

/** Guesses the format of a text without a file name. All of its lines must fit that format. */
function guessFormat(text: string): 'env' | 'json' | 'properties' | 'yaml' | undefined {
  if (/^\s*\{\s*"/.test(text)) return 'json';
  const lines = text.split(/\r?\n/).filter((line) => !/^\s*(?:#|$)/.test(line));
  if (lines.length < 2) return undefined;
  if (lines.every((line) => /^\s*[A-Z][A-Z0-9_]*=/.test(line))) return 'env';
  if (lines.every((line) => /^\s*(?:[\w.-]+[ \t]*=|\[.*\])/.test(line))) return 'properties';
  return lines.every((line) => /^(?:[\w.-]+:(?: |$)| |-)/.test(line)) ? 'yaml' : undefined;
}
