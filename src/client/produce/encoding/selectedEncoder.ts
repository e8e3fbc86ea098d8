/** Loads the formats and schemas that the options of `publish` select for keys and values. */

import { UsageError } from '../../../base/errors.ts';
import { englishLocalizer } from '../../../base/localizer.ts';
import { escapeUnprintable } from '../../../base/textWidth.ts';
import { type DataFormat, readFormat } from '../../../formats/kafkaFile/formats.ts';
import { parseSchemaOrigin, type RequestedSchema } from '../../../formats/schema/origin.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { type LoadedEncoder, loadEncoder } from '../../schemas/encoder.ts';
import { RegistryError } from '../../schemas/registryService.ts';
import type { PublishTopic } from './defaultEncoders.ts';
import type { PayloadEncoder } from './payloadEncoders.ts';
import { topicSchemaRequest } from './topicEncoders.ts';

export type EncoderOptions = {
  readonly [Name in `${RecordSide}-${'format' | 'schema' | 'message'}`]?: string | undefined;
} & {
  readonly 'no-schema-id'?: boolean;
  /** True if no option has selected the registry. A schema file then needs no subject. */
  readonly isRegistryImplicit?: boolean;
};

/**
 * Returns undefined if no option concerns the side.
 * @throws {UsageError} if the options are invalid or a schema cannot be used
 * @throws {RegistryError} if the registry does not respond
 */
export async function loadSelectedEncoder(
  options: EncoderOptions,
  side: RecordSide,
  target: Omit<PublishTopic, 'service'>,
): Promise<PayloadEncoder | undefined> {
  const format = parseFormatOption(options, side);
  const requested = chooseSchema(options, side, format, target.registry !== undefined);
  if (requested === undefined) return format && { format, isExplicit: true };
  let loaded = await loadEncoder({ ...requested, topic: target.topic, side }, target);
  const isFileOption = options[`${side}-schema`] !== undefined && requested.origin.type === 'registeredFile';
  if (isFileOption && options.isRegistryImplicit) loaded = await allowMissingSubject(loaded, side, target);
  if (loaded.failure?.cause === 'registry') throw new RegistryError('rejected', loaded.failure.message);
  if (loaded.failure !== undefined) throw new UsageError(escapeUnprintable(loaded.failure.message));
  const schema = loaded.encoder;
  return { format: { ...requested, name: 'schema', kind: schema.kind }, schema, isExplicit: true };
}

/** If the subject exists, consumers expect a schema ID, so an unregistered file remains a failure. */
async function allowMissingSubject(
  loaded: LoadedEncoder,
  side: RecordSide,
  { registry, onWarning }: Pick<PublishTopic, 'registry' | 'onWarning'>,
): Promise<LoadedEncoder> {
  if (loaded.failure === undefined || loaded.local === undefined) return loaded;
  const subject = loaded.failure.toRegister?.subject;
  if (subject === undefined || (await registry?.versions(subject))?.length !== 0) return loaded;
  onWarning(
    `The registry has no subject ${subject}, so each ${side} is sent without a schema ID. For an ID, run "eddy schema register" first.`,
  );
  return { encoder: loaded.local };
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
    if (format === undefined && message !== undefined) return { ...topicSchemaRequest, message };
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
