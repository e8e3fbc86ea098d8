/**
 * Terraform and OpenTofu: topic resources, with the locals, defaults and literal sets of the same file. A
 * text ends with its quote or its line, so that one which is never closed is not looked through to the end of
 * the file.
 */
import type { NameOccurrence, RecogniserInput, RecogniserResult } from '../recogniser.ts';
import { isAboutKafka, saysKafka } from './brokers.ts';
import type { ConfigEntry, ConfigNode } from './configTree.ts';
import { inlineConnectorNames } from './connectors.ts';
import { variableNames } from './environment.ts';
import { distinct, moved, namesIn } from './names.ts';
import { settingNames } from './settings.ts';
import { eachOf, TerraformValues } from './terraformValues.ts';

/** Resource types, and the attribute that is the topic. */
const topicAttributes: readonly (readonly [type: RegExp, attribute: RegExp])[] = [
  [
    /^(?:kafka_topic|redpanda_topic|aws_msk_topic|openstack_kafka_topic|ibm_event_streams_topic|ovh_cloud_project_database_kafka_topic|scaleway_kafka_topic|digitalocean_database_kafka_topic|heroku_kafka_topic|upstash_kafka_topic)$/,
    /^(?:name|topic_name)$/,
  ],
  [
    /^(?:confluent_kafka_topic|aiven_kafka_topic|aiven_kafka_acl_topic|confluentcloud_kafka_topic|google_managed_kafka_topic|instaclustr_kafka_topic_v2)$/,
    /^(?:topic_name|topic_id|topic)$/,
  ],
  [/^(?=.*(?:kafka|msk)).*topic/, /^(?:name|topic_name|topic)$/],
  [/^aiven_kafka_acl$/, /^topic$/],
  [/^(?:confluent_)?kafka_acl$/, /^resource_name$/],
  [/^aws_lambda_event_source_mapping$/, /^topics$/],
];

interface Block {
  readonly labels: readonly string[];
  readonly body: string;
  readonly start: number;
}

export function findInTerraform({ text }: RecogniserInput): RecogniserResult {
  const code = withoutComments(text);
  const blocks = blocksOf(code);
  const values = valuesOf(blocks);
  const isKafka = isAboutKafka(code);
  const names = blocks.flatMap((block) => [
    ...resourceNames(block, values),
    ...moduleNames(block, values),
    ...declaredNames(block, isKafka),
    ...manifestNames(block),
    ...environment(block),
  ]);
  return { names: distinct(names) };
}

function resourceNames({ labels, body, start }: Block, values: TerraformValues): readonly NameOccurrence[] {
  if (labels[0] !== 'resource') return [];
  const type = labels[1] ?? '';
  if (type === 'aws_pipes_pipe') return pipeNames({ labels, body, start }, values);
  const [, attribute] = topicAttributes.find(([pattern]) => pattern.test(type)) ?? [];
  if (attribute === undefined) return [];
  // A trigger may be another service's; its own blocks say whose.
  if (type.startsWith('aws_lambda') && !/kafka|msk/i.test(body)) return [];
  if (type.endsWith('kafka_acl') && !isOfTopic(body)) return [];
  const attributes = attributesOf(body, start);
  const loop = attributes.find(({ name }) => name === 'for_each');
  const each = eachOf(loop && values.read({ value: loop.value, start: loop.at }));
  return attributes
    .filter(({ name }) => attribute.test(name))
    .flatMap(({ value, at }) => textNames(values.read({ value, start: at }, each)));
}

/** The source of a pipe of Amazon's is a block in a block. */
function pipeNames({ body, start }: Block, values: TerraformValues): readonly NameOccurrence[] {
  const source = /\b(?:managed_streaming|self_managed)_kafka_parameters\s*\{/g;
  return [...body.matchAll(source)].flatMap(({ 0: opening, index }) => {
    const from = index + opening.length;
    return attributesOf(bodyFrom(body, from), start + from)
      .filter(({ name }) => name === 'topic_name')
      .flatMap(({ value, at }) => textNames(values.read({ value, start: at })));
  });
}

/** An access rule of confluent's and Mongey's is for any kind of resource, by a prefix too. */
function isOfTopic(body: string): boolean {
  const says = (name: string) => new RegExp(`\\b${name}\\s*=\\s*"(\\w+)"`).exec(body)?.[1]?.toLowerCase();
  const type = says('resource_type');
  const pattern = says('pattern_type') ?? says('resource_pattern_type_filter') ?? 'literal';
  return type === undefined || (type === 'topic' && pattern === 'literal');
}

/** A resource of Strimzi's written out: `kind = "KafkaTopic"`. */
function manifestNames({ labels, body, start }: Block): readonly NameOccurrence[] {
  if (labels[1] !== 'kubernetes_manifest' || !/\bkind\s*=\s*"KafkaTopic"/.test(body)) return [];
  const said =
    /\btopicName\s*=\s*("[^"]*")/.exec(body) ?? /\bmetadata\s*=\s*\{[^{}]*?\bname\s*=\s*("[^"]*")/.exec(body);
  const value = said?.[1]?.slice(1, -1) ?? '';
  return said === null
    ? []
    : namesIn({ value, start: start + said.index + said[0].length - 1 - value.length });
}

interface Attribute {
  readonly name: string;
  readonly value: string;
  /** Where the value begins. */
  readonly at: number;
}

/** Attributes of a block itself, not of the blocks in it. */
function attributesOf(body: string, start: number): readonly Attribute[] {
  const attributes: Attribute[] = [];
  const line = /(?:^|\n)[ \t]*(?:"([\w.-]+)"|([\w-]+))[ \t]*=[ \t]*/g;
  let depthAt = 0;
  let depth = 0;
  for (const match of body.matchAll(line)) {
    depth += depthChange(body.slice(depthAt, match.index));
    depthAt = match.index;
    if (depth > 0) continue;
    const from = match.index + match[0].length;
    attributes.push({ name: match[1] ?? match[2] ?? '', value: valueFrom(body, from), at: start + from });
  }
  return attributes;
}

/** A value ends with its line, or with the bracket that it opens. */
function valueFrom(body: string, from: number): string {
  let depth = 0;
  for (const match of body.slice(from).matchAll(/"(?:[^"\\\n]|\\.)*"?|[[({]|[\])}]|\n/g)) {
    if (/^[[({]$/.test(match[0])) depth += 1;
    else if (/^[\])}]$/.test(match[0])) depth -= 1;
    if (depth < 0 || (match[0] === '\n' && depth === 0)) return body.slice(from, from + match.index);
  }
  return body.slice(from);
}

function depthChange(text: string): number {
  const bare = text.replace(/"(?:[^"\\\n]|\\.)*"?/g, '');
  return (bare.match(/[{[(]/g)?.length ?? 0) - (bare.match(/[}\])]/g)?.length ?? 0);
}

function valuesOf(blocks: readonly Block[]): TerraformValues {
  const values = new TerraformValues();
  for (const { labels, body, start } of blocks) {
    for (const { name, value, at } of attributesOf(body, start)) {
      if (labels[0] === 'locals') values.set(`local.${name}`, { value, start: at });
      if (labels[0] === 'variable' && name === 'default')
        values.set(`var.${labels[1] ?? ''}`, { value, start: at });
    }
  }
  return values;
}

/** The names that a value may be: none of a map, whose keys say what is theirs. */
function textNames(node: ConfigNode | undefined): readonly NameOccurrence[] {
  if (node === undefined || node.kind === 'map') return [];
  return node.kind === 'list' ? node.items.flatMap(textNames) : namesIn(node);
}

/**
 * A module is handed its topics by all kinds of keys: they count where it says Kafka, as in any
 * configuration.
 */
function moduleNames({ labels, body, start }: Block, values: TerraformValues): readonly NameOccurrence[] {
  if (labels[0] !== 'module' || !saysKafka(body)) return [];
  const entries = attributesOf(body, start).flatMap(({ name, value, at }): ConfigEntry[] => {
    const node = values.read({ value, start: at });
    return node === undefined ? [] : [{ key: name, keyStart: at, value: node }];
  });
  return settingNames({ kind: 'map', entries }, new Set());
}

/**
 * Defaults of variables, and locals, that are called "topics". The resources that use them are usually in
 * another file.
 */
function declaredNames({ labels, body, start }: Block, isKafka: boolean): readonly NameOccurrence[] {
  if (labels[0] !== 'variable' && labels[0] !== 'locals') return [];
  const isKafkaFile = isKafka || (labels[0] === 'variable' && isAboutKafka(body));
  return attributesOf(body, start).flatMap(({ name, value, at }) => {
    const key = name === 'default' ? (labels[1] ?? '') : name;
    if ((labels[0] === 'variable' && name !== 'default') || !/topic/i.test(key)) return [];
    // A value that refers to others can be a large graph. Its literals are found where they are written.
    const node = new TerraformValues().read({ value, start: at });
    if (node === undefined) return [];
    return settingNames({ kind: 'map', entries: [{ key, keyStart: at, value: node }] }, new Set(), {
      isKafkaFile,
    });
  });
}

/** Environment of a function or container in the file: `KAFKA_TOPIC = "orders"`. */
function environment({ body, start, labels }: Block): readonly NameOccurrence[] {
  if (labels[0] !== 'resource' && labels[0] !== 'module') return [];
  const isKafka = saysKafka(body);
  const map = /^[ \t]*"?([A-Z][A-Z0-9_]*_?TOPICS?[A-Z0-9_]*)"?[ \t]*[=:][ \t]*("[^"\n]*")/gm;
  const pair = /name\s*[=:]\s*"([A-Z][A-Z0-9_]*)"\s*,?\s*value\s*[=:]\s*("[^"\n]*")/g;
  const connected = inlineConnectorNames(body).map((name) => moved(name, start));
  const variables = [map, pair].flatMap((pattern) =>
    [...body.matchAll(pattern)].flatMap(({ 0: whole, 1: key = '', 2: value = '', index }) =>
      variableNames(key, { value, start: start + index + whole.length - value.length }, isKafka),
    ),
  );
  return [...variables, ...connected];
}

/** Top-level blocks: `resource "type" "name" { … }`. */
function blocksOf(code: string): readonly Block[] {
  const blocks: Block[] = [];
  const header = /^[ \t]*(\w+)((?:[ \t]+"[^"\n]*")*)[ \t]*\{/gm;
  for (let match = header.exec(code); match !== null; match = header.exec(code)) {
    const start = match.index + match[0].length;
    const body = bodyFrom(code, start);
    blocks.push({
      labels: [
        match[1] ?? '',
        ...(match[2]?.match(/(?<=")[^"]+(?=")/g) ?? []).filter((one) => one.trim() !== ''),
      ],
      body,
      start,
    });
    header.lastIndex = start + body.length;
  }
  return blocks;
}

function bodyFrom(code: string, start: number): string {
  let depth = 1;
  const mark = /"(?:[^"\\\n]|\\.)*"?|[{}]/g;
  mark.lastIndex = start;
  for (let match = mark.exec(code); match !== null; match = mark.exec(code)) {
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
