/**
 * Creates a message for a topic as a line of `publish`, for the command line and for agents. The order of
 * sources is: the kept message, recent messages, the topic's schema, the types in the code.
 */

import { randomInt } from 'node:crypto';
import { basename, relative, resolve, sep } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { quoteArgument } from '../../base/process/quoteArgument.ts';
import type { PayloadEncoders } from '../../client/produce/encoding/payloadEncoders.ts';
import { type EncodedTopic, loadTopicEncoders } from '../../client/produce/encoding/topicEncoders.ts';
import { type EncoderContext, loadEncoder } from '../../client/schemas/encoder.ts';
import { emptyText, type ProducerText, planProducerText } from '../../formats/kafkaFile/producerText.ts';
import { schemaExampleText } from '../../formats/kafkaFile/schemaExample.ts';
import { writeSchemaFormat } from '../../formats/kafkaFile/schemaFormat.ts';
import { parseSchemaFormat } from '../../formats/kafkaFile/schemaUses.ts';
import { decodeUtf8 } from '../../formats/messages/bytes.ts';
import { base64Json, bytesToJson, toJsonString } from '../../formats/messages/jsonLines/jsonLine.ts';
import type { ShapeText } from '../../formats/messages/shape/compareShape.ts';
import { createTypeSample } from '../../formats/messages/shape/createTypeSample.ts';
import type { CodeLocation, TopicPayloads } from '../../formats/messages/shape/declaredPayload.ts';
import { describeIds } from '../../formats/messages/shape/describeIds.ts';
import { type PayloadSample, renderSample } from '../../formats/messages/shape/payloadSample.ts';
import type { PlannedText } from '../../formats/messages/shape/raiseId.ts';
import type { TopicShape } from '../../formats/messages/shape/topicShape.ts';
import { parseJson, printJson } from '../../formats/schema/exactJson.ts';
import type { RecordSide } from '../../formats/schema/wire.ts';
import { applySchemaFile } from './applySchemaFile.ts';
import { withEncoders } from './planEncoders.ts';
import { raiseSampleIds } from './raiseSampleIds.ts';
import { TemplateFunctionLoader } from './templates.ts';

export interface TopicSample {
  /** A line of JSON, without a line ending. A side that has a schema is not encoded yet. */
  readonly line: string;
  readonly source: string;
  /** The type's declaration, its schema file or the PRODUCER block. */
  readonly location?: CodeLocation | undefined;
  readonly notes: readonly string[];
  /** Those of `notes` that can quote field or type names from messages. */
  readonly untrustedNotes?: readonly string[];
  /** The fields before their templates were replaced. They name the formats and schemas. */
  readonly text: ProducerText;
  readonly typeName: string | undefined;
  /** The names of all message types of the topic. */
  readonly typeNames: readonly string[];
}

interface SampleSources {
  readonly shape?: TopicShape | undefined;
  readonly schemas: Omit<EncodedTopic, 'topic'>;
  /** The folder at which the paths in the line start. By default, it is the folder of `schemas`. */
  readonly pathBase?: string;
  /** Undefined if the code could not be read. */
  readonly found: TopicPayloads | undefined;
}

type Draft = Omit<TopicSample, 'line' | 'typeName' | 'typeNames'>;

const sides = ['key', 'value'] as const;

/** @throws {UsageError} if the topic has no type with the name */
export async function createTopicSample(
  topic: string,
  { found, shape, schemas, pathBase = schemas.folder }: SampleSources,
  typeName: string | undefined,
  typeOption: '--type' | 'type',
): Promise<TopicSample> {
  let selected = createTypeSample(topic, found, shape, { now: Date.now(), typeName });
  const typeNames = selected.types.map(({ name }) => name);
  const notes = found?.searchNotes?.map(toEnglish) ?? [];
  if (typeName !== undefined && !typeNames.includes(typeName)) {
    // Names can come from messages, which an agent receives only in fields that are marked as untrusted.
    const choices =
      typeOption === 'type'
        ? 'Omit type to list the types'
        : `Use one of: ${typeNames.map(quoteArgument).join(', ')}`;
    const advice = typeNames.length > 0 ? choices : ['No types were found.', ...notes].join(' ');
    throw new UsageError(`${topic} has no message type ${typeName}. ${advice}`);
  }
  // Any block except the kept one can be a bad message for a test, so a script gets it only on request.
  if (typeName === undefined && selected.origin === 'user' && selected.saved.kind !== 'kept') {
    const names = selected.types.filter(({ saved }) => saved).map(({ name }) => name);
    const choices = typeOption === 'type' ? names : names.map(quoteArgument);
    notes.push(`To use a PRODUCER block, set ${typeOption} to one of: ${choices.join(', ')}`);
    selected = createTypeSample(topic, found && { ...found, saved: [] }, shape, { now: Date.now() });
  }
  const [draft, functions] = await Promise.all([
    createDraft(topic, selected, schemas),
    new TemplateFunctionLoader().load(),
  ]);
  let { text } = draft;
  if (selected.origin !== 'code' && selected.origin !== 'user') {
    const planned = await planText(text, functions, schemas);
    if (planned !== undefined)
      text = raiseSampleIds(planned, selected.shape, shape?.newestIds ?? [], found?.payloads ?? []);
  }
  for (const side of sides)
    if (usesSchema(text, side)) text = { ...text, [`${side}Format`]: '', [`${side}Schema`]: undefined };
  const { key, value, headers = [] } = renderSample(text, randomInt(2 ** 32), Date.now(), functions);
  const members = [`"value":${value === null ? 'null' : toJson(value, draft.text, 'value')}`];
  if (key !== undefined) members.unshift(`"key":${toJson(key, draft.text, 'key')}`);
  const pairs = headers.map((header) => `[${toJsonString(header.key)},${bytesToJson(header.value)}]`);
  if (pairs.length > 0) members.push(`"headers":[${pairs.join(',')}]`);
  // `publish` finds the topic's schema itself, but not that of a block, a listener or one type among several.
  if (draft.location !== undefined || typeNames.length > 1)
    for (const side of sides) members.push(...stateSchema(draft.text, side, schemas.folder, pathBase));
  return {
    ...draft,
    notes: [...draft.notes, ...notes],
    typeName: selected.type?.name,
    typeNames,
    line: `{${members.join(',')}}`,
  };
}

/** Returns the members that state the side's schema to `publish`. */
function stateSchema(
  text: ProducerText,
  side: RecordSide,
  folder: string,
  pathBase: string,
): readonly string[] {
  const stated = parseSchemaFormat(text[`${side}Format`], text[`${side}Schema`]);
  if (stated === undefined)
    return ['string', 'json'].includes(text[`${side}Format`]) ? [`"${side}-format":"string"`] : [];
  let { origin } = stated;
  if ('path' in origin)
    origin = { ...origin, path: relative(pathBase, resolve(folder, origin.path)).replaceAll(sep, '/') };
  const { format, schema } = writeSchemaFormat({ ...stated, origin });
  const members = [`"${side}-format":${toJsonString(format)}`];
  return schema === '' ? members : [...members, `"${side}-schema":${toJsonString(schema)}`];
}

function usesSchema(text: ProducerText, side: RecordSide): boolean {
  return parseSchemaFormat(text[`${side}Format`], text[`${side}Schema`]) !== undefined;
}

/** The schemas only limit the counters, so a sample does not depend on them. */
async function planText(
  draft: ProducerText,
  functions: PlannedText['functions'],
  schemas: EncoderContext,
): Promise<PlannedText | undefined> {
  const planned = planProducerText(draft, functions);
  if ('problems' in planned) return undefined;
  const loaded = await withEncoders(planned.plan, (request) => loadEncoder(request, schemas));
  return { draft, functions, plan: 'plan' in loaded ? loaded.plan : planned.plan };
}

async function createDraft(
  topic: string,
  selected: ReturnType<typeof createTypeSample>,
  schemas: SampleSources['schemas'],
): Promise<Draft> {
  if (selected.origin === 'code') return await draftFromDeclarations(topic, selected.sample, schemas);
  if (selected.origin === 'user') {
    const { text, site } = selected.saved;
    return { text, source: toEnglish(selected.label), location: site, notes: [] };
  }
  const { example, sampleSize } = selected.shape;
  const source = `Suggested from the last ${sampleSize === 1 ? 'message' : `${sampleSize} messages`}`;
  const notes = [...selected.notes, ...describeIds(selected.shape)];
  const untrustedNotes = notes.filter(({ values }) => values.length > 0).map(toEnglish);
  return { text: example, source, notes: notes.map(toEnglish), untrustedNotes };
}

function toEnglish({ template, values, fullValues = values }: ShapeText): string {
  return englishLocalizer.t(template, ...fullValues);
}

/** The code supplies the key and the headers even if a schema supplies the value. */
async function draftFromDeclarations(
  topic: string,
  sample: PayloadSample,
  schemas: SampleSources['schemas'],
): Promise<Draft> {
  const loaded = await loadTopicEncoders(topic, schemas);
  const encoders: PayloadEncoders = 'encoders' in loaded ? loaded.encoders : new Map();
  const { fields, source, label, notes } = encoders.has('value')
    ? sample
    : await applySchemaFile(topic, sample, (request) => loadEncoder(request, schemas));
  let text: ProducerText = { ...emptyText, tombstone: false, ...fields };
  for (const [side, { schema, format }] of encoders) {
    if (schema === undefined || format.name !== 'schema') continue;
    const stated = writeSchemaFormat(format);
    text = {
      ...text,
      [side]: schemaExampleText(schema, side, true),
      [`${side}Format`]: stated.format,
      [`${side}Schema`]: stated.schema || undefined,
    };
  }
  const schema = encoders.get('value')?.schema;
  if (schema !== undefined)
    return {
      text,
      source: `Suggested from ${schema.registered?.subject ?? basename(schema.file ?? '')}`,
      notes: [],
    };
  const problems = 'conflict' in loaded ? [`The topic's schema was not used. ${loaded.conflict.text}`] : [];
  const schemaStart = sample.schemaFile && { path: sample.schemaFile.path, line: 0 };
  return {
    text,
    source: toEnglish(label),
    location: source?.declaration ?? source?.site ?? schemaStart,
    notes: [...problems, ...notes.map(toEnglish)],
  };
}

function toJson(bytes: Uint8Array, text: ProducerText, side: RecordSide): string {
  const hasSchema = usesSchema(text, side);
  if (!hasSchema && !['', 'string', 'json', 'empty'].includes(text[`${side}Format`]))
    return base64Json(bytes);
  const { node } = parseJson(decodeUtf8(bytes));
  // The bytes of a key select the partition, so its whitespace must stay.
  const isDocument = side === 'value' && (node?.type === 'object' || node?.type === 'array');
  return node !== undefined && (hasSchema || isDocument) ? printJson(node) : bytesToJson(bytes);
}
