/** Loads the formats and schemas that the options of `publish` select for keys and values. */

import { UsageError } from '../../../base/errors.ts';
import { englishLocalizer } from '../../../base/localizer.ts';
import { escapeUnprintable } from '../../../base/textWidth.ts';
import { type DataFormat, readFormat } from '../../../formats/kafkaFile/formats.ts';
import { parseSchemaOrigin, type RequestedSchema } from '../../../formats/schema/origin.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { type LoadedEncoder, loadEncoder } from '../../schemas/encoder.ts';
import { findNearestChoices } from '../../schemas/findNearestChoices.ts';
import { RegistryError, type RegistryService } from '../../schemas/registryService.ts';
import type { PayloadEncoder, PayloadEncoders } from './payloadEncoders.ts';
import { findTopicFormat } from './topicEncoders.ts';

type EncoderOptions = {
  readonly [Name in `${RecordSide}-${'format' | 'schema' | 'message'}`]?: string | undefined;
} & {
  readonly 'no-schema-id': boolean;
  /** The input format. With `whole`, the topic's format does not apply to the value. */
  readonly format?: string | undefined;
  /**
   * Set if no option has selected the registry. A schema file then needs no subject, and this function
   * receives a note on whether a schema ID is sent.
   */
  readonly onImplicitRegistry?: ((note: string) => void) | undefined;
};

/**
 * Without an option, a side uses the topic's `format` in `.eddy/schemas.json`, or else is sent unchanged.
 * @param root replaces the working directory. The options cannot name a file outside it.
 * @throws {UsageError} if the options are invalid or a schema does not exist
 * @throws {RegistryError} if the registry does not respond
 */
export async function loadPublishEncoders(
  options: EncoderOptions,
  topic: string,
  registry: RegistryService | undefined,
  root?: string,
): Promise<PayloadEncoders> {
  const choices = await findNearestChoices(root, root);
  const context = { registry, choices, folder: root ?? process.cwd(), root, l10n: englishLocalizer };
  const encoders = new Map<RecordSide, PayloadEncoder>();
  for (const side of ['key', 'value'] as const) {
    const isExplicit = (options[`${side}-format`] ?? options[`${side}-schema`]) !== undefined;
    const ignoresTopic = isExplicit || (side === 'value' && options.format === 'whole');
    const format = ignoresTopic ? parseFormatOption(options, side) : findTopicFormat(choices, topic, side);
    const requested = chooseSchema(options, side, format, registry !== undefined);
    if (requested === undefined) {
      if (format !== undefined) encoders.set(side, { format, isExplicit });
      continue;
    }
    let loaded = await loadEncoder({ ...requested, topic, side }, context);
    const isFileOption =
      options[`${side}-schema`] !== undefined && requested.origin.type === 'registeredFile';
    if (isFileOption && registry !== undefined && options.onImplicitRegistry !== undefined)
      loaded = await allowMissingSubject(loaded, side, registry, options.onImplicitRegistry);
    if (loaded.failure?.cause === 'registry') throw new RegistryError('rejected', loaded.failure.message);
    if (loaded.failure !== undefined) throw new UsageError(escapeUnprintable(loaded.failure.message));
    const schema = loaded.encoder;
    encoders.set(side, { format: { ...requested, name: 'schema', kind: schema.kind }, schema, isExplicit });
  }
  return encoders;
}

/** If the subject exists, consumers expect a schema ID, so an unregistered file remains a failure. */
async function allowMissingSubject(
  loaded: LoadedEncoder,
  side: RecordSide,
  registry: RegistryService,
  onNote: (note: string) => void,
): Promise<LoadedEncoder> {
  const advice = 'To send without an ID, add --no-schema-id';
  if (loaded.failure === undefined) {
    onNote(
      `each ${side} starts with the schema ID ${loaded.encoder.id} of the cluster's registry. ${advice}`,
    );
    return loaded;
  }
  const { failure, local } = loaded;
  if (local === undefined) return loaded;
  const subject = failure.toRegister?.subject;
  if (subject === undefined || (await registry.versions(subject)).length > 0)
    return { failure: { ...failure, message: `${failure.message} ${advice}` } };
  onNote(
    `the registry has no subject ${subject}, so each ${side} is sent without a schema ID. For an ID, run "eddy schema register" first`,
  );
  return { encoder: local };
}

function parseFormatOption(options: EncoderOptions, side: RecordSide): DataFormat | undefined {
  const text = options[`${side}-format`];
  const parsed = text === undefined ? undefined : readFormat(text, false);
  if (parsed === undefined || 'value' in parsed) return parsed?.value;
  throw new UsageError(
    `--${side}-format: ${englishLocalizer.t(parsed.problem.template, ...parsed.problem.values)}`,
  );
}

/** Returns undefined if the side uses no schema. */
function chooseSchema(
  options: EncoderOptions,
  side: RecordSide,
  format: DataFormat | undefined,
  hasRegistry: boolean,
): RequestedSchema | undefined {
  const schemaFormat = format?.name === 'schema' ? format : undefined;
  const [schema, message = schemaFormat?.message] = [options[`${side}-schema`], options[`${side}-message`]];
  if (schema === undefined) {
    if (schemaFormat === undefined && message !== undefined)
      throw new UsageError(`--${side}-message requires --${side}-schema`);
    if (options['no-schema-id'] && schemaFormat?.origin.type === 'subject')
      throw new UsageError('--no-schema-id requires a schema file');
    return schemaFormat && { ...schemaFormat, message };
  }
  if (format !== undefined && schemaFormat?.origin.type !== 'subject')
    throw new UsageError(
      `--${side}-schema requires --${side}-format avro, protobuf or json-schema, or no format`,
    );
  let origin = parseSchemaOrigin(schema);
  if (!hasRegistry || options['no-schema-id']) {
    const problem = options['no-schema-id']
      ? '--no-schema-id requires a schema file'
      : 'a subject requires --schema-registry URL';
    if (origin.type === 'subject') throw new UsageError(`--${side}-schema ${schema}: ${problem}`);
    origin = { type: 'file', path: origin.path };
  }
  return { kind: schemaFormat?.kind, origin, message };
}
