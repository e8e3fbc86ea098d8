/**
 * YAML, JSON, properties and env files: how a whole file is read. The rules are in the files beside this one.
 */
import type { NameOccurrence, RecogniserInput, RecogniserResult } from '../recogniser.ts';
import { channelNames, isAsyncApi } from './asyncApi.ts';
import { blockTree } from './blockTree.ts';
import { hasBrokerAddress, isAboutKafka, saysKafka } from './brokers.ts';
import { type ConfigNode, isProse, labelsOf, wordsOf } from './configTree.ts';
import { isOwnConfiguration, withoutRole } from './directions.ts';
import { scriptNames } from './embedded.ts';
import { environmentLists } from './environment.ts';
import { jsonTree } from './jsonTree.ts';
import { resourceNames } from './kubernetes.ts';
import { distinct, nameAt } from './names.ts';
import { environmentTree, iniTree, propertiesTree } from './properties.ts';
import { type SettingsContext, settingNames } from './settings.ts';
import { findInSql } from './sql.ts';
import { TopicProperties } from './topicProperties.ts';
import { inSource } from './writtenText.ts';
import { xmlTree } from './xmlTree.ts';
import { yamlTrees } from './yamlTree.ts';

export function findInYaml(source: RecogniserInput): RecogniserResult {
  return found(source, yamlTrees);
}

export function findInJson(source: RecogniserInput): RecogniserResult {
  return found(source, (text) => jsonTree(text) ?? []);
}

export function findInProperties(source: RecogniserInput): RecogniserResult {
  return found(source, propertiesTree);
}

/** INI files, and all that is called `.conf`: some have brackets, others only lines. */
export function findInSections(source: RecogniserInput): RecogniserResult {
  const hasBrackets = /[{[(][ \t]*(?:#.*)?$|=>?[ \t]*[[{]|^\w+\(/m.test(source.text);
  const { names } = found(source, hasBrackets ? blockTree : iniTree);
  return { names: distinct([...names, ...comparedNames(source.text)]) };
}

/** Conditions of Logstash: `if [@metadata][kafka][topic] == "orders"`. */
function comparedNames(text: string): readonly NameOccurrence[] {
  return [
    ...text.matchAll(/^[ \t}]*(?:else )?if \[@metadata\]\[kafka\]\[topic\] ?[=!]= ?["']([\w.-]+)/gm),
  ].flatMap(({ 0: whole, 1: value = '', index }) =>
    nameAt({ value, start: index + whole.length - value.length }),
  );
}

export function findInBlocks(source: RecogniserInput): RecogniserResult {
  return found(source, blockTree);
}

export function findInEnvironment(source: RecogniserInput): RecogniserResult {
  return found(source, environmentTree);
}

/** Documents are XML, too: only what stands beside a value says that it is Kafka's. */
export function findInXml({ text, topicProperties }: RecogniserInput): RecogniserResult {
  return {
    names: saysKafka(text)
      ? distinct(settingNames(xmlTree(text), topicProperties, { mayBeDocument: true }))
      : [],
  };
}

/** Texts for people, which speak of everything and name nothing. */
const messages =
  /(?:^|\/)(?:messages|labels|strings|i18n)[\w-]*\.(?:properties|json|ya?ml)$|(?:^|\/)(?:i18n|locales?|lang|translations)\//i;

/** What may be a topic's: a key, a channel, a tool's word, an address. */
const subject = /topic|dl[qt]|dead.?letter|bindings|channels|kcat|\brpk\b|\bkaf\b|\bkafka:[\w.-]/i;
/** What has names in it without a word for Kafka: tools, and keys that only Kafka's users have. */
const telling =
  /partitions|connector\.class|bindings|messaging|storage\.topic|projects|provisioning|EventSourceMapping|\bmsk\b|\brpk\b|\bkaf\b/i;

/** Most files that speak of topics mean others: a look at their words is much cheaper than a tree. */
function found(
  source: RecogniserInput,
  parse: (text: string) => ConfigNode | readonly ConfigNode[],
): RecogniserResult {
  const { path, text, topicProperties } = source;
  const isKafkaFile = kafkaFile.test(path);
  const mayHold =
    (subject.test(text) &&
      (isKafkaFile || saysKafka(text) || telling.test(text) || hasBrokerAddress(text))) ||
    TopicProperties.of(topicProperties).mayBeSetIn(text);
  if (!mayHold || messages.test(path)) return { names: [] };
  const trees = [parse(text)].flat();
  // The documents of a Spring file are profiles of one configuration, and only one of them may have the
  // brokers.
  const hasKafkaProfile =
    trees.length > 1 && springFile.test(path) && isAboutKafka(trees.map(labelsOf).join('\n'));
  const context = { isKafkaFile: isKafkaFile || hasKafkaProfile };
  const names = distinct(trees.flatMap((tree) => namesIn(tree, topicProperties, context)));
  return { names: isOwnConfiguration(path) ? names : names.map(withoutRole) };
}

/** `kafka.properties`, `application-kafka.yml`, `kafka-topics.json`. Not `kafka-course.json`. */
const kafkaFile =
  /(?:^|\/)(?:(?:application|appsettings|config|values|\.env)[._-])?kafka(?:[._-]?(?:topics?|config|settings|consumer|producer))?(?:\.\w+)?$/i;
const springFile = /(?:^|\/)application[\w.-]*$/;

function namesIn(
  tree: ConfigNode,
  topicProperties: ReadonlySet<string>,
  context: SettingsContext,
): readonly NameOccurrence[] {
  if (isAsyncApi(tree)) return channelNames(tree);
  const aboutKafka = isAboutKafka(wordsOf(tree));
  return [
    ...resourceNames(tree),
    ...settingNames(tree, topicProperties, context),
    ...environmentLists(tree, aboutKafka, TopicProperties.of(topicProperties)),
    ...scriptNames(tree, aboutKafka),
    ...fileNames(tree, topicProperties),
  ];
}

/**
 * Files within a file: the entries of a ConfigMap, the configuration that a chart or a variable passes on.
 */
function fileNames(
  node: ConfigNode,
  topicProperties: ReadonlySet<string>,
  key = '',
): readonly NameOccurrence[] {
  if (node.kind === 'list') return node.items.flatMap((item) => fileNames(item, topicProperties));
  if (node.kind === 'map') {
    return node.entries.flatMap((entry) => fileNames(entry.value, topicProperties, entry.key));
  }
  return isProse(key) ? [] : inSource(node, namesInFile(key, node.value, topicProperties));
}

/** The names in a text that another file holds, by what it is called there, or else by what it looks like. */
export function namesInFile(
  path: string,
  text: string,
  topicProperties: ReadonlySet<string> = new Set(),
): readonly NameOccurrence[] {
  const form = formOf(path) ?? (/topic|destination/i.test(text) ? formOf(`.${looksLike(text)}`) : undefined);
  return form?.({ path, text, topicProperties }).names.map(withoutRole) ?? [];
}

function formOf(name: string): ((source: RecogniserInput) => RecogniserResult) | undefined {
  if (/\.ya?ml$/.test(name)) return findInYaml;
  if (/\.json$/.test(name)) return findInJson;
  if (/\.properties$/.test(name)) return findInProperties;
  if (/\.(?:conf|cfg|ini)$/.test(name)) return findInSections;
  if (/\.(?:toml|alloy)$/.test(name)) return findInBlocks;
  if (/\.k?sql$/.test(name)) return findInSql;
  return /\.env$/.test(name) ? findInEnvironment : undefined;
}

/** What a text without a file's name is written in, if all of its lines agree. */
function looksLike(text: string): 'env' | 'json' | 'properties' | 'yaml' | undefined {
  if (/^\s*\{\s*"/.test(text)) return 'json';
  const lines = text.split(/\r?\n/).filter((line) => !/^\s*(?:#|$)/.test(line));
  if (lines.length < 2) return undefined;
  if (lines.every((line) => /^\s*[A-Z][A-Z0-9_]*=/.test(line))) return 'env';
  if (lines.every((line) => /^\s*(?:[\w.-]+[ \t]*=|\[.*\])/.test(line))) return 'properties';
  return lines.every((line) => /^(?:[\w.-]+:(?: |$)| |-)/.test(line)) ? 'yaml' : undefined;
}
