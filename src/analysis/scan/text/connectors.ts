/**
 * Finds topics in Kafka Connect configurations. A connector's `topics` are always Kafka topics, even if Kafka
 * is not mentioned. Topics of the external system are skipped. Their keys contain the name of that system, as
 * in `mqtt.topics`.
 */
import type { NameOccurrence } from '../recogniserResult.ts';
import { mentionsOtherBroker } from './brokerKeywords.ts';
import {
  type ConfigEntry,
  type ConfigMap,
  type ConfigNode,
  type ConfigText,
  getEntry,
  getText,
} from './configTree.ts';
import { toOccurrence } from './names.ts';
import { findNamesInScalar, mapToSource } from './scalars.ts';

/** Returns the names in all connectors below the node. */
export function findConnectorTopics(node: ConfigNode): readonly NameOccurrence[] {
  if (node.kind === 'text') return [];
  if (node.kind === 'list') return node.items.flatMap(findConnectorTopics);
  if (getEntry(node, 'connector.class') !== undefined) return findNamesInConnector(node);
  const config = getEntry(node, 'config') ?? getEntry(node, 'configs');
  // In the custom resource of a Kubernetes operator, `class` is next to `config` and not inside it.
  const isResource = /Connector$|^FileStreamS|Source$|Sink$/.test(getText(node, 'class')?.value ?? '');
  return [
    ...(isResource && config?.kind === 'map' ? findNamesInConnector(config) : []),
    ...node.entries.flatMap(({ key, value }) =>
      key === 'topicsPattern' ? findNamesInValue(value, /[,|]/) : findConnectorTopics(value),
    ),
  ];
}

/** A pair of quoted strings in JSON, SQL, Terraform or a PowerShell hash table. The quotes may be escaped. */
const quotedPair = /(["'])([\w.-]{1,200})\\?\1\s{0,80}[:=]\s{0,80}\\?(["'])((?:(?!\\?\3)[^\n]){0,4000})/g;

/**
 * Returns the names in connector definitions that are embedded in a script or SQL statement. It searches for
 * quoted key-value pairs instead of parsing the JSON. Variables and nested quotes make such JSON invalid
 * until the script runs.
 */
export function findInlineConnectorTopics(text: string): readonly NameOccurrence[] {
  if (!text.includes('connector.class')) return [];
  const code = text.replace(/^[ \t]*#.*/gm, (comment) => ' '.repeat(comment.length));
  const connectors: ConfigEntry[][] = [[]];
  let end = 0;
  for (const { 0: matchedText, 2: key = '', 4: value = '', index } of code.matchAll(quotedPair)) {
    // A brace between two pairs starts or ends an object, unless it belongs to a variable.
    if (/[{}]/.test(code.slice(end, index).replace(/\$\{[^{}]*\}/g, ''))) connectors.push([]);
    end = index + matchedText.length;
    const start = index + matchedText.length - value.length;
    connectors.at(-1)?.push({ key, keyStart: index + 1, value: { kind: 'text', value, start } });
  }
  return connectors.flatMap((entries) => findConnectorTopics({ kind: 'map', entries }));
}

/** Keys whose value maps topics to tables or indexes: `orders:order_index,payments:payment_index`. */
const topicMap = /(?:^|\.)topics?(?:2\w+|\.(?:to\.)?\w+)\.?map$/i;

function findNamesInConnector({ entries }: ConfigMap): readonly NameOccurrence[] {
  const texts = new Map(entries.flatMap(({ key, value }) => (value.kind === 'text' ? [[key, value]] : [])));
  const isSink = /Sink/.test(texts.get('connector.class')?.value ?? '');
  return entries.flatMap(({ key, value }) => {
    if (topicMap.test(key)) return findMatchedNames(value, /(?:^|,)\s{0,80}([\w.-]+)(?=\s*[:#=])/g);
    // In Lenses' query language (KCQL), the topic follows `FROM` for a sink connector and `INTO` for a source
    // connector.
    if (key.endsWith('.kcql'))
      return findMatchedNames(
        value,
        isSink ? /\bFROM +`?([\w.-]+)(?![^\s;`])/gi : /\bINTO +`?([\w.-]+)(?![^\s;`])/gi,
      );
    return isTopicSetting(key, texts) ? findNamesInValue(value, /,/) : [];
  });
}

/** Returns the first capture group of each match as a name. The group must be at the end of the match. */
function findMatchedNames(text: ConfigNode, pattern: RegExp): readonly NameOccurrence[] {
  if (text.kind !== 'text') return [];
  const names = [...text.value.matchAll(pattern)].flatMap(({ 0: matchedText, 1: value = '', index }) =>
    toOccurrence({ value, start: index + matchedText.length - value.length }),
  );
  return mapToSource(text, names);
}

/** The key prefixes of external systems that `mentionsOtherBroker` does not recognise. */
const externalSystemKey = /^(?:camel|connect|cps|ems|gcp|sol|wmq)\./;

function isTopicSetting(key: string, texts: ReadonlyMap<string, ConfigText>): boolean {
  const [, router] = /^(transforms\.[^.]+)\.(?:[\w.]*topic\.)?replacement$/.exec(key) ?? [];
  if (router !== undefined) return /Router$/.test(texts.get(`${router}.type`)?.value ?? '');
  if (/^(?:transforms|predicates)\./.test(key) || mentionsOtherBroker(key) || externalSystemKey.test(key))
    return false;
  return /(?:^|[._-])topics?(?:\.name)?$/.test(key);
}

function findNamesInValue(value: ConfigNode, separator: RegExp): readonly NameOccurrence[] {
  return value.kind === 'text' ? findNamesInScalar(value, separator) : [];
}
