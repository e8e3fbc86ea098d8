/**
 * Loads the schema for a key or value from a file or a registry, and adds the frame to the encoded bytes. The
 * frame is the prefix that contains the schema ID. This module never registers a schema. If a schema is not
 * registered, the returned failure describes what to register.
 */

import { basename } from 'node:path';
import { isObject } from '../../base/json/isObject.ts';
import type { Localizer } from '../../base/localizer.ts';
import { parseJson, printJson } from '../../formats/schema/exactJson.ts';
import { formatNameByKind, type RequestedSchema } from '../../formats/schema/origin.ts';
import {
  type EncodeResult,
  type Schema,
  SchemaError,
  type SchemaSource,
} from '../../formats/schema/schema.ts';
import { confluentFrame, type RecordSide } from '../../formats/schema/wire.ts';
import { AnyTypeSearch, importsAny } from './anyTypeSearch.ts';
import { isProtobuf } from './frameBody.ts';
import { lookUpSource } from './registerSource.ts';
import { RegistryError, type RegistryService, type SubjectVersion } from './registryService.ts';
import { readSchemaFile } from './schemaFile.ts';
import { contextPrefix } from './subjectContext.ts';
import {
  choicesPath,
  findTopicChoice,
  originToChoice,
  type SchemaChoice,
  type TopicChoices,
} from './topicChoices.ts';

export interface EncoderRequest extends RequestedSchema {
  readonly topic: string;
  readonly side: RecordSide;
}

export interface EncoderContext {
  readonly registry: RegistryService | undefined;
  readonly choices: TopicChoices;
  /** The base folder for relative paths. */
  readonly folder: string;
  /** Files outside this folder are never read. */
  readonly root?: string | undefined;
  readonly l10n: Localizer;
}

export interface TopicEncoder extends Pick<Schema, 'kind' | 'name' | 'encode' | 'example' | 'fieldsAt'> {
  /** The message names of a Protobuf schema. Empty for other kinds. */
  readonly messages: readonly string[];
  /** An absolute path. */
  readonly file: string | undefined;
  readonly registered: SubjectVersion | undefined;
  /** The schema ID in the frame, or undefined if the bytes are unframed. */
  readonly id: number | undefined;
  /** Adds the frame, if any, to data that is already encoded. */
  addFrame(body: Uint8Array): Uint8Array;
  /** Returns the encoder for a full type name: the schema's own, a Protobuf message or a union's branch. */
  forType(name: string): TopicEncoder | undefined;
}

export type RegistrationHint = NonNullable<EncoderFailure['toRegister']>;

export interface EncoderFailure {
  /**
   * `registry` means that the registry request failed, so the schema itself may be valid. `rule` means that
   * the schema's serializers transform the data.
   */
  readonly cause: 'schema' | 'noRegistry' | 'registry' | 'rule';
  readonly message: string;
  /** True if the registry did not respond, so a later request may succeed. */
  readonly isUnreachable?: boolean;
  /** Set if registering a schema would fix the failure. */
  readonly toRegister?: { readonly subject: string; readonly file: string | undefined };
}

export type LoadedEncoder =
  | { readonly encoder: TopicEncoder; readonly failure?: undefined }
  /** `local` can validate values although the schema is not registered, or has a rule. */
  | { readonly failure: EncoderFailure; readonly local?: TopicEncoder | undefined };

export async function loadEncoder(request: EncoderRequest, context: EncoderContext): Promise<LoadedEncoder> {
  const { registry, l10n } = context;
  const choice = chooseSchema(request, context);
  const { file, frame, problem, subject = `${request.topic}-${request.side}` } = choice;
  const requested = { ...request, message: request.message ?? choice.message };
  const { protoPaths = context.choices.protoPaths, root = context.root } = choice;
  const anyTypes = new AnyTypeSearch({ file, context: contextPrefix(subject), protoPaths, root }, registry);
  let localEncoder: TopicEncoder | undefined;
  try {
    if (problem !== undefined) throw new SchemaError(problem);
    if (frame === 'glue') {
      throw new SchemaError(
        l10n.t('{0} sets the frame "glue" for this topic, which Eddy can read but not write.', choicesPath),
      );
    }
    const source = file === undefined ? choice.source : await readSchemaFile(file, choice);
    localEncoder = source && { ...(await createEncoder(source, requested, context, anyTypes)), file };
    if (localEncoder !== undefined && (await isUnframed(choice, subject, registry)))
      return { encoder: localEncoder };
    if (registry === undefined) {
      const message = l10n.t(
        'The cluster has no schema registry. Add one, or use a schema file without a registry.',
      );
      return { failure: { cause: 'noRegistry', message }, local: localEncoder };
    }
    // The ID of a soft-deleted version is still a part of the stored keys.
    const withDeleted = request.side === 'key' && choice.version !== undefined;
    const registered = await (source === undefined
      ? registry.version(subject, choice.version ?? 'latest', withDeleted)
      : lookUpSource(registry, subject, source));
    if (registered === undefined)
      return { failure: await notFoundFailure(choice, subject, context), local: localEncoder };
    // The encoder uses the registered schema, not the file. Protobuf message indexes refer to the order of
    // messages in the registered schema, and the file may have a different order.
    const id = frame === 'none' ? undefined : await registry.findFrameId(registered);
    const encoder = await createEncoder(
      await registry.loadSource(registered),
      requested,
      context,
      anyTypes,
      id,
    );
    const rule = findTransformRule(registered);
    if (rule === undefined) return { encoder: { ...encoder, file, registered } };
    const message = l10n.t(
      'Subject "{0}" has the rule {1}, which changes data before it is written. Eddy cannot apply it. Publish with the serializer of your application.',
      subject,
      rule,
    );
    return { failure: { cause: 'rule', message }, local: { ...encoder, file, registered } };
  } catch (error) {
    if (!(error instanceof SchemaError || error instanceof RegistryError)) throw error;
    const cause = error instanceof SchemaError ? 'schema' : 'registry';
    const isUnreachable = error instanceof RegistryError && error.failure === 'unreachable';
    return { failure: { cause, message: error.message, isUnreachable }, local: localEncoder };
  }
}

/** Returns the name and the type of an enabled rule that Confluent's serializers apply to written data. */
function findTransformRule({ ruleSet = {} }: SubjectVersion): string | undefined {
  for (const rule of Object.values(ruleSet).flat()) {
    if (!isObject(rule) || rule.disabled === true) continue;
    const isOnWrite = ['WRITE', 'WRITEREAD'].includes(String(rule.mode ?? 'WRITEREAD'));
    if (isOnWrite && (rule.kind ?? 'TRANSFORM') === 'TRANSFORM') return `"${rule.name}" (${rule.type})`;
  }
  return undefined;
}

/**
 * Returns the schema that the request specifies. Otherwise, returns the topic's entry in
 * `.eddy/schemas.json`.
 */
function chooseSchema(
  { origin, topic, side }: EncoderRequest,
  { choices, folder, root }: EncoderContext,
): SchemaChoice & { readonly problem?: string | undefined } {
  const teamChoice = findTopicChoice(choices, topic, side);
  const requestedChoice = originToChoice(origin, folder);
  if (origin.type === 'subject') {
    if (requestedChoice !== undefined) return requestedChoice;
    // The topic has no entry. If `.eddy/schemas.json` has an invalid entry, that entry may be the one for
    // this topic, so its error is reported.
    if (teamChoice === undefined) return { problem: choices.problems[0] };
    if (teamChoice.file !== undefined || teamChoice.subject !== undefined) return teamChoice;
    // The entry has no file or subject, so its `frame` setting applies only to reading and is ignored here.
    return teamChoice.message === undefined ? {} : { message: teamChoice.message };
  }
  return {
    ...requestedChoice,
    frame: origin.type === 'registeredFile' ? 'confluent' : 'none',
    protoPaths: choices.protoPaths,
    ...(root !== undefined && { root }),
    ...(teamChoice?.subject !== undefined && { subject: teamChoice.subject }),
  };
}

/**
 * Returns true if the bytes are sent without the schema ID prefix. If the choice sets neither `frame` nor
 * `subject`, the registry decides: if it has the topic's subject, consumers expect the prefix.
 */
async function isUnframed(
  choice: SchemaChoice,
  subject: string,
  registry: RegistryService | undefined,
): Promise<boolean> {
  if (choice.frame !== undefined || choice.subject !== undefined) return choice.frame === 'none';
  return registry === undefined || (await registry.versions(subject)).length === 0;
}

async function notFoundFailure(
  { file, version }: SchemaChoice,
  subject: string,
  { registry, l10n }: EncoderContext,
): Promise<EncoderFailure> {
  const toRegister = { subject, file };
  if (file !== undefined) {
    const message = l10n.t(
      '{0} is not registered in subject "{1}". Register it first.',
      basename(file),
      subject,
    );
    return { cause: 'schema', message, toRegister };
  }
  const latest = version === undefined ? undefined : await registry?.version(subject, 'latest');
  if (version !== undefined && latest !== undefined) {
    const message = l10n.t(
      'Subject "{0}" has no version {1}. The latest version is {2}.',
      subject,
      version,
      latest.version,
    );
    return { cause: 'schema', message };
  }
  const message = l10n.t('Subject "{0}" does not exist. Register a schema, or use another subject.', subject);
  return { cause: 'schema', message, toRegister };
}

async function createEncoder(
  source: SchemaSource,
  { kind = source.kind, origin, message }: RequestedSchema,
  { registry, l10n }: EncoderContext,
  anyTypes: AnyTypeSearch,
  id?: number,
): Promise<TopicEncoder> {
  if (kind !== source.kind) {
    throw new SchemaError(
      l10n.t(
        'The schema is {0}, not {1}. Change the format to {0}.',
        formatNameByKind[source.kind],
        formatNameByKind[kind],
      ),
    );
  }
  const { readSchema } = await import('../../formats/schema/kinds.ts');
  let schema = readSchema(source, message);
  if (origin.type === 'inline' || (origin.type === 'file' && origin.isExtensionForm))
    schema = schema.withoutAmbiguousValues?.() ?? schema;
  if (importsAny(schema)) {
    await anyTypes.refresh();
    schema = schema.withAnyTypes(anyTypes.find);
  }
  return toEncoder(schema, source, id, registry?.idBytes ?? 4);
}

function toEncoder(
  schema: Schema,
  source: SchemaSource,
  id: number | undefined,
  idBytes: 4 | 8,
): TopicEncoder {
  const { indexes, messages = [] } = isProtobuf(schema) ? schema : {};
  const isConfluent = id !== undefined && idBytes !== 8;
  const bodySchema = (isConfluent && schema.inConfluentFrame) || schema;
  const addFrame = (body: Uint8Array): Uint8Array => {
    if (id === undefined) return body;
    const bytes = confluentFrame(id, body, indexes);
    // The frame starts with a zero byte, so four more zeros in front extend the ID to 8 bytes.
    return idBytes === 8 ? Buffer.concat([Buffer.alloc(4), bytes]) : bytes;
  };
  const encode = (json: string): EncodeResult => {
    const encoded = bodySchema.encode(json);
    return encoded.problems === undefined ? { bytes: addFrame(encoded.bytes) } : encoded;
  };
  const branches = listUnionBranches(source);
  const messageEncoders = new Map<string, TopicEncoder>();
  const forType = (name: string): TopicEncoder | undefined => {
    if (name === schema.name) return encoder;
    if (branches.includes(name))
      return { ...encoder, name, encode: (json) => encode(`{${JSON.stringify(name)}:${json}}`) };
    if (!isProtobuf(schema) || !schema.messages.includes(name)) return undefined;
    if (!messageEncoders.has(name))
      messageEncoders.set(name, toEncoder(schema.forMessage(name), source, id, idBytes));
    return messageEncoders.get(name);
  };
  const encoder: TopicEncoder = {
    kind: source.kind,
    name: schema.name,
    messages,
    id,
    file: undefined,
    registered: undefined,
    encode,
    addFrame,
    forType,
    example: () => schema.example(),
    fieldsAt: (path) => schema.fieldsAt(path),
  };
  return encoder;
}

/** Returns the full names of the types in a top-level Avro union. */
function listUnionBranches({ kind, text }: SchemaSource): readonly string[] {
  const root = kind === 'AVRO' ? parseJson(text).node : undefined;
  if (root?.type !== 'array') return [];
  return root.items.map((branch) => {
    if (branch.type === 'string') return branch.value;
    const { name = '', namespace }: { name?: string; namespace?: string } = JSON.parse(printJson(branch));
    return namespace && !name.includes('.') ? `${namespace}.${name}` : name;
  });
}
