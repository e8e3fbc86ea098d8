/**
 * Finds the schema that a key or value is to be written with, in a file or a registry, and frames what it
 * encodes. It only reads: a schema that is not registered is a failure, which says what could be registered.
 */

import { basename } from 'node:path';
import type { Localizer } from '../../base/localizer.ts';
import { formatOfKind, type WantedSchema } from '../../schema/origin.ts';
import { type Encoded, type Schema, SchemaError, type SchemaSource } from '../../schema/schema.ts';
import { confluentFrame, type Side } from '../../schema/wire.ts';
import { isProtobuf } from './frameBody.ts';
import { lookUpSource } from './registerSource.ts';
import { RegistryError, type RegistryService, type SubjectVersion } from './registryService.ts';
import { readSchemaFile } from './schemaFile.ts';
import {
  choicesPath,
  findTopicChoice,
  originToChoice,
  type SchemaChoice,
  type TopicChoices,
} from './topicChoices.ts';

export interface EncoderRequest extends WantedSchema {
  readonly topic: string;
  readonly side: Side;
}

export interface EncoderContext {
  readonly registry: RegistryService | undefined;
  readonly choices: TopicChoices;
  /** Paths are relative to it. */
  readonly folder: string;
  /** No file is read outside it. */
  readonly root?: string | undefined;
  readonly l10n: Localizer;
}

export interface TopicEncoder extends Pick<Schema, 'kind' | 'name' | 'encode' | 'example' | 'fieldsAt'> {
  /** Of a `.proto`; none for the other kinds. */
  readonly messages: readonly string[];
  /** Absolute. */
  readonly file: string | undefined;
  readonly registered: SubjectVersion | undefined;
  /** In the frame; undefined when the bytes have none. */
  readonly id: number | undefined;
}

export type RegistrationHint = NonNullable<EncoderFailure['toRegister']>;

export interface EncoderFailure {
  /** `registry`: it did not answer as it should, so the schema may well be right. */
  readonly cause: 'schema' | 'noRegistry' | 'registry';
  readonly message: string;
  /** What would help, if registering does. */
  readonly toRegister?: { readonly subject: string; readonly file: string | undefined };
}

export type LoadedEncoder =
  | { readonly encoder: TopicEncoder; readonly failure?: undefined }
  /** A file that is not registered can check values all the same. */
  | { readonly failure: EncoderFailure; readonly local?: TopicEncoder | undefined };

export async function loadEncoder(request: EncoderRequest, context: EncoderContext): Promise<LoadedEncoder> {
  const { registry, l10n } = context;
  const choice = chooseSchema(request, context);
  const { file, frame, problem, subject = `${request.topic}-${request.side}` } = choice;
  const requested = { ...request, message: request.message ?? choice.message };
  let local: TopicEncoder | undefined;
  try {
    if (problem !== undefined) throw new SchemaError(problem);
    if (frame === 'glue') {
      throw new SchemaError(
        l10n.t('{0} sets the frame "glue" for this topic, which Eddy can read but not write.', choicesPath),
      );
    }
    const source = file === undefined ? undefined : await readSchemaFile(file, choice);
    local = source && { ...(await createEncoder(source, requested, context)), file };
    if (local !== undefined && (await isUnframed(choice, subject, registry))) return { encoder: local };
    if (registry === undefined) {
      const message = l10n.t(
        'The cluster has no schema registry. Add one, or use a schema file without a registry.',
      );
      return { failure: { cause: 'noRegistry', message }, local };
    }
    const registered = await (source === undefined
      ? registry.version(subject, choice.version ?? 'latest')
      : lookUpSource(registry, subject, source));
    if (registered === undefined) return { failure: await notFoundFailure(choice, subject, context), local };
    // Protobuf's indexes count in the schema as it is registered, which may not be as the file has it.
    const id = frame === 'none' ? undefined : registered.id;
    const encoder = await createEncoder(await registry.loadSource(registered), requested, context, id);
    return { encoder: { ...encoder, file, registered } };
  } catch (error) {
    if (!(error instanceof SchemaError || error instanceof RegistryError)) throw error;
    const cause = error instanceof SchemaError ? 'schema' : 'registry';
    return { failure: { cause, message: error.message }, local };
  }
}

/** What the request names; where it names nothing, what the team has chosen for the topic. */
function chooseSchema(
  { origin, topic, side }: EncoderRequest,
  { choices, folder, root }: EncoderContext,
): SchemaChoice & { readonly problem?: string | undefined } {
  const teamChoice = findTopicChoice(choices, topic, side);
  const named = originToChoice(origin, folder);
  if (origin.type === 'subject') {
    if (named !== undefined) return named;
    // The entry that could not be read may be this topic's.
    if (teamChoice === undefined) return { problem: choices.problems[0] };
    if (teamChoice.file !== undefined || teamChoice.subject !== undefined) return teamChoice;
    // With neither, its frame only says how to read.
    return teamChoice.message === undefined ? {} : { message: teamChoice.message };
  }
  return {
    ...named,
    frame: origin.type === 'file' ? 'none' : 'confluent',
    protoPaths: choices.protoPaths,
    ...(root !== undefined && { root }),
    ...(teamChoice?.subject !== undefined && { subject: teamChoice.subject }),
  };
}

/**
 * A team's file without a word on frames gets one when the topic has a subject: its consumers expect it then.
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
  { kind = source.kind, message }: WantedSchema,
  { registry, l10n }: EncoderContext,
  id?: number,
): Promise<TopicEncoder> {
  if (kind !== source.kind) {
    throw new SchemaError(
      l10n.t(
        'The schema is {0}, not {1}. Change the format to {0}.',
        formatOfKind[source.kind],
        formatOfKind[kind],
      ),
    );
  }
  const { readSchema } = await import('../../schema/kinds.ts');
  const schema = readSchema(source, message);
  const { indexes, messages = [] } = isProtobuf(schema) ? schema : {};
  const encode = (json: string): Encoded => {
    const encoded = schema.encode(json);
    if (id === undefined || encoded.problems !== undefined) return encoded;
    const bytes = confluentFrame(id, encoded.bytes, indexes);
    // The frame begins with a zero, so four more before it make the id a long.
    return { bytes: registry?.idBytes === 8 ? Buffer.concat([Buffer.alloc(4), bytes]) : bytes };
  };
  return {
    kind,
    name: schema.name,
    messages,
    id,
    file: undefined,
    registered: undefined,
    encode,
    example: () => schema.example(),
    fieldsAt: (path) => schema.fieldsAt(path),
  };
}
