/**
 * Finds topic resources in Terraform and OpenTofu. Names are resolved through the locals, variable defaults
 * and literal sets of the same file. A string ends at its closing quote or at the end of the line, so an
 * unterminated string is not scanned to the end of the file.
 */
import { equalsAny } from '../patterns.ts';
import type { RecogniserInput } from '../recogniserInput.ts';
import type { NameOccurrence, RecogniserResult } from '../recogniserResult.ts';
import { isAboutKafka, mentionsKafka } from './brokerKeywords.ts';
import type { ConfigEntry, ConfigNode } from './configTree.ts';
import { findInlineConnectorTopics } from './connectors.ts';
import { findNamesInVariable } from './environment.ts';
import { deduplicateNames, parseNames, shiftOccurrence } from './names.ts';
import { findSettingTopics } from './settings.ts';
import { createEachBindings, TerraformValues } from './terraformValues.ts';

const topicResourceTypePattern = equalsAny({
  selfHosted: /kafka_topic|redpanda_topic/,
  cloud: /aws_msk_topic|openstack_kafka_topic|ibm_event_streams_topic/,
  europeanCloud: /ovh_cloud_project_database_kafka_topic|scaleway_kafka_topic/,
  platforms: /digitalocean_database_kafka_topic|heroku_kafka_topic|upstash_kafka_topic/,
});

/** The resource types, each with the attribute that holds the topic name. */
const topicAttributes: readonly (readonly [type: RegExp, attribute: RegExp])[] = [
  [topicResourceTypePattern, /^(?:name|topic_name)$/],
  [
    /^(?:confluent_kafka_topic|aiven_kafka_topic|aiven_kafka_acl_topic|confluentcloud_kafka_topic|google_managed_kafka_topic|instaclustr_kafka_topic_v2)$/,
    /^(?:topic_name|topic_id|topic)$/,
  ],
  [/^(?=.*(?:kafka|msk)).*topic/, /^(?:name|topic_name|topic)$/],
  [/^aiven_kafka_acl$/, /^topic$/],
  [/^(?:confluent_)?kafka_acl$/, /^resource_name$/],
  [/^aws_lambda_event_source_mapping$/, /^topics$/],
];

interface TerraformBlock {
  readonly labels: readonly string[];
  readonly body: string;
  readonly start: number;
}

export function findInTerraform({ text }: RecogniserInput): RecogniserResult {
  const code = withoutComments(text);
  const blocks = parseBlocks(code);
  const values = collectValues(blocks);
  const isKafka = isAboutKafka(code);
  const names = blocks.flatMap((block) => [
    ...findResourceTopics(block, values),
    ...findModuleTopics(block, values),
    ...findVariableTopics(block, isKafka),
    ...findManifestTopics(block),
    ...findEnvironmentTopics(block),
  ]);
  return { names: deduplicateNames(names) };
}

function findResourceTopics(
  { labels, body, start }: TerraformBlock,
  values: TerraformValues,
): readonly NameOccurrence[] {
  if (labels[0] !== 'resource') return [];
  const type = labels[1] ?? '';
  if (type === 'aws_pipes_pipe') return findPipeTopics({ labels, body, start }, values);
  const [, attribute] = topicAttributes.find(([pattern]) => pattern.test(type)) ?? [];
  if (attribute === undefined) return [];
  // A Lambda trigger may read from a source other than Kafka, so its body must mention Kafka.
  if (type.startsWith('aws_lambda') && !/kafka|msk/i.test(body)) return [];
  if (type.endsWith('kafka_acl') && !isLiteralTopicAcl(body)) return [];
  const attributes = parseAttributes(body, start);
  const forEach = attributes.find(({ name }) => name === 'for_each');
  const bindings = createEachBindings(
    forEach && values.evaluate({ value: forEach.value, start: forEach.valueStart }),
  );
  return attributes
    .filter(({ name }) => attribute.test(name))
    .flatMap(({ value, valueStart }) =>
      findNamesInValue(values.evaluate({ value, start: valueStart }, bindings)),
    );
}

/** Finds the source topic of an Amazon EventBridge pipe, which is in a nested block. */
function findPipeTopics({ body, start }: TerraformBlock, values: TerraformValues): readonly NameOccurrence[] {
  const sourcePattern = /\b(?:managed_streaming|self_managed)_kafka_parameters\s*\{/g;
  return [...body.matchAll(sourcePattern)].flatMap(({ 0: opening, index }) => {
    const offset = index + opening.length;
    return parseAttributes(readBody(body, offset), start + offset)
      .filter(({ name }) => name === 'topic_name')
      .flatMap(({ value, valueStart }) => findNamesInValue(values.evaluate({ value, start: valueStart })));
  });
}

/**
 * Returns true if an ACL applies to exactly one topic. In the Confluent and Mongey providers, an ACL can also
 * apply to another resource type or to a name prefix.
 */
function isLiteralTopicAcl(body: string): boolean {
  const readAttribute = (name: string) =>
    new RegExp(`\\b${name}\\s*=\\s*"(\\w+)"`).exec(body)?.[1]?.toLowerCase();
  const type = readAttribute('resource_type');
  const pattern = readAttribute('pattern_type') ?? readAttribute('resource_pattern_type_filter') ?? 'literal';
  return type === undefined || (type === 'topic' && pattern === 'literal');
}

/** Finds the topic of an inline Strimzi resource with `kind = "KafkaTopic"`. */
function findManifestTopics({ labels, body, start }: TerraformBlock): readonly NameOccurrence[] {
  if (labels[1] !== 'kubernetes_manifest' || !/\bkind\s*=\s*"KafkaTopic"/.test(body)) return [];
  const match =
    /\btopicName\s*=\s*("[^"]*")/.exec(body) ?? /\bmetadata\s*=\s*\{[^{}]*?\bname\s*=\s*("[^"]*")/.exec(body);
  const value = match?.[1]?.slice(1, -1) ?? '';
  return match === null
    ? []
    : parseNames({ value, start: start + match.index + match[0].length - 1 - value.length });
}

interface Attribute {
  readonly name: string;
  readonly value: string;
  readonly valueStart: number;
}

/** Returns the attributes of a block, without those of nested blocks. */
function parseAttributes(body: string, start: number): readonly Attribute[] {
  const attributes: Attribute[] = [];
  const linePattern = /(?:^|\n)[ \t]*(?:"([\w.-]+)"|([\w-]+))[ \t]*=[ \t]*/g;
  let scannedOffset = 0;
  let depth = 0;
  for (const match of body.matchAll(linePattern)) {
    depth += depthChange(body.slice(scannedOffset, match.index));
    scannedOffset = match.index;
    if (depth > 0) continue;
    const offset = match.index + match[0].length;
    attributes.push({
      name: match[1] ?? match[2] ?? '',
      value: readValue(body, offset),
      valueStart: start + offset,
    });
  }
  return attributes;
}

/** Reads a value up to the end of the line, or up to its closing bracket. */
function readValue(body: string, offset: number): string {
  let depth = 0;
  for (const match of body.slice(offset).matchAll(/"(?:[^"\\\n]|\\.)*"?|[[({]|[\])}]|\n/g)) {
    if (/^[[({]$/.test(match[0])) depth += 1;
    else if (/^[\])}]$/.test(match[0])) depth -= 1;
    if (depth < 0 || (match[0] === '\n' && depth === 0)) return body.slice(offset, offset + match.index);
  }
  return body.slice(offset);
}

function depthChange(text: string): number {
  const withoutStrings = text.replace(/"(?:[^"\\\n]|\\.)*"?/g, '');
  return (withoutStrings.match(/[{[(]/g)?.length ?? 0) - (withoutStrings.match(/[}\])]/g)?.length ?? 0);
}

function collectValues(blocks: readonly TerraformBlock[]): TerraformValues {
  const values = new TerraformValues();
  for (const { labels, body, start } of blocks) {
    for (const { name, value, valueStart } of parseAttributes(body, start)) {
      if (labels[0] === 'locals') values.set(`local.${name}`, { value, start: valueStart });
      if (labels[0] === 'variable' && name === 'default')
        values.set(`var.${labels[1] ?? ''}`, { value, start: valueStart });
    }
  }
  return values;
}

/**
 * Returns the possible names of a value. A map yields none, because the meaning of its values depends on
 * their keys.
 */
function findNamesInValue(node: ConfigNode | undefined): readonly NameOccurrence[] {
  if (node === undefined || node.kind === 'map') return [];
  return node.kind === 'list' ? node.items.flatMap(findNamesInValue) : parseNames(node);
}

/**
 * Finds the topics that are passed to a module. Its inputs can have any name, so the general rules for
 * settings apply.
 */
function findModuleTopics(
  { labels, body, start }: TerraformBlock,
  values: TerraformValues,
): readonly NameOccurrence[] {
  if (labels[0] !== 'module' || !mentionsKafka(body)) return [];
  const entries = parseAttributes(body, start).flatMap(({ name, value, valueStart }): ConfigEntry[] => {
    const node = values.evaluate({ value, start: valueStart });
    return node === undefined ? [] : [{ key: name, keyStart: valueStart, value: node }];
  });
  return findSettingTopics({ kind: 'map', entries }, new Set());
}

/**
 * Finds the topics in locals and variable defaults with "topic" in their name. The resources that use them
 * are usually in another file.
 */
function findVariableTopics(
  { labels, body, start }: TerraformBlock,
  isKafka: boolean,
): readonly NameOccurrence[] {
  if (labels[0] !== 'variable' && labels[0] !== 'locals') return [];
  const isKafkaFile = isKafka || (labels[0] === 'variable' && isAboutKafka(body));
  return parseAttributes(body, start).flatMap(({ name, value, valueStart }) => {
    const key = name === 'default' ? (labels[1] ?? '') : name;
    if ((labels[0] === 'variable' && name !== 'default') || !/topic/i.test(key)) return [];
    // Do not follow references to other values, because they can form a large graph. The referenced literals
    // are found at their own declarations.
    const node = new TerraformValues().evaluate({ value, start: valueStart });
    if (node === undefined) return [];
    return findSettingTopics(
      { kind: 'map', entries: [{ key, keyStart: valueStart, value: node }] },
      new Set(),
      {
        isKafkaFile,
      },
    );
  });
}

/** Finds the topics in the environment of a function or container: `KAFKA_TOPIC = "orders"`. */
function findEnvironmentTopics({ body, start, labels }: TerraformBlock): readonly NameOccurrence[] {
  if (labels[0] !== 'resource' && labels[0] !== 'module') return [];
  const isKafka = mentionsKafka(body);
  const mapEntryPattern = /^[ \t]*"?([A-Z][A-Z0-9_]*_?TOPICS?[A-Z0-9_]*)"?[ \t]*[=:][ \t]*("[^"\n]*")/gm;
  const nameValuePattern = /name\s*[=:]\s*"([A-Z][A-Z0-9_]*)"\s*,?\s*value\s*[=:]\s*("[^"\n]*")/g;
  const connectorTopics = findInlineConnectorTopics(body).map((name) => shiftOccurrence(name, start));
  const variables = [mapEntryPattern, nameValuePattern].flatMap((pattern) =>
    [...body.matchAll(pattern)].flatMap(({ 0: matchedText, 1: key = '', 2: value = '', index }) =>
      findNamesInVariable(key, { value, start: start + index + matchedText.length - value.length }, isKafka),
    ),
  );
  return [...variables, ...connectorTopics];
}

/** Parses the top-level blocks: `resource "type" "name" { … }`. */
function parseBlocks(code: string): readonly TerraformBlock[] {
  const blocks: TerraformBlock[] = [];
  const header = /^[ \t]*(\w+)((?:[ \t]+"[^"\n]*")*)[ \t]*\{/gm;
  for (let match = header.exec(code); match !== null; match = header.exec(code)) {
    const start = match.index + match[0].length;
    const body = readBody(code, start);
    blocks.push({
      labels: [
        match[1] ?? '',
        ...(match[2]?.match(/(?<=")[^"]+(?=")/g) ?? []).filter((label) => label.trim() !== ''),
      ],
      body,
      start,
    });
    header.lastIndex = start + body.length;
  }
  return blocks;
}

function readBody(code: string, start: number): string {
  let depth = 1;
  const tokenPattern = /"(?:[^"\\\n]|\\.)*"?|[{}]/g;
  tokenPattern.lastIndex = start;
  for (let match = tokenPattern.exec(code); match !== null; match = tokenPattern.exec(code)) {
    if (match[0] === '{') depth += 1;
    else if (match[0] === '}') depth -= 1;
    if (depth === 0) return code.slice(start, match.index);
  }
  return code.slice(start);
}

function withoutComments(text: string): string {
  return text.replace(/"(?:[^"\\\n]|\\.)*"?|(?:#|\/\/)[^\n]*|\/\*[\s\S]*?(?:\*\/|$)/g, (part) =>
    part.startsWith('"') ? part : part.replace(/[^\n]/g, ' '),
  );
}
