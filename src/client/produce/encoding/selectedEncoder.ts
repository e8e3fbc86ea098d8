/** Loads the formats and schemas that the options of `publish` select for keys and values. */

import { UsageError } from '../../../base/errors.ts';
import { englishLocalizer } from '../../../base/localizer.ts';
import { escapeUnprintable } from '../../../base/textWidth.ts';
import { type DataFormat, readFormat } from '../../../formats/kafkaFile/formats.ts';
import { parseSchemaOrigin, type RequestedSchema } from '../../../formats/schema/origin.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { type EncoderFailure, loadEncoder } from '../../schemas/encoder.ts';
import { RegistryError } from '../../schemas/registryService.ts';
import type { PublishTopic } from './defaultEncoders.ts';
import type { PayloadEncoder } from './payloadEncoders.ts';
import { topicSchemaRequest } from './topicEncoders.ts';

export type EncoderOptions = {
  readonly [Name in `${RecordSide}-${'format' | 'schema' | 'message'}`]?: string | undefined;
} & {
  readonly 'no-schema-id'?: boolean;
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
  const loaded = await loadEncoder({ ...requested, topic: target.topic, side }, target);
  if (loaded.failure?.cause === 'registry') throw new RegistryError('rejected', loaded.failure.message);
  if (loaded.failure !== undefined) throw new UsageError(describeFailure(loaded.failure));
  const schema = loaded.encoder;
  return { format: { ...requested, name: 'schema', kind: schema.kind }, schema, isExplicit: true };
}

function describeFailure({ message, toRegister }: EncoderFailure): string {
  const advice = toRegister?.file === undefined ? '' : ' To send no schema ID, add --no-schema-id.';
  return `${escapeUnprintable(message)}${advice}`;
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
