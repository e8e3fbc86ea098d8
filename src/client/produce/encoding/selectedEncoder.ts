/** Loads the formats and schemas that the options of `publish` select for keys and values. */

import { englishLocalizer } from '../../../base/localizer.ts';
import { escapeUnprintable } from '../../../base/text/textWidth.ts';
import { type DataFormat, readFormat } from '../../../formats/kafkaFile/formats.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import { parseSchemaOrigin, type RequestedSchema } from '../../../formats/schema/origin.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { type EncoderFailure, loadEncoder } from '../../schemas/encoder.ts';
import { RegistryError } from '../../schemas/registryService.ts';
import { OptionError } from '../optionError.ts';
import type { PayloadEncoder } from './payloadEncoders.ts';
import { type EncodedTopic, type TopicEncoders, topicSchemaRequest } from './topicEncoders.ts';

export type EncoderOptions = {
  readonly [Name in `${RecordSide}-${'format' | 'schema' | 'message'}`]?: string | undefined;
} & {
  readonly [Name in 'schema-id' | 'no-schema-id']?: boolean | undefined;
};

export const omitSchemaId: Remedy = { option: 'no-schema-id', goal: 'To send no schema ID, {0}.' };

/**
 * Returns undefined if no option concerns the side.
 * @throws {OptionError} if the options are invalid or a schema cannot be used
 * @throws {RegistryError} if the registry does not respond
 */
export async function loadSelectedEncoder(
  options: EncoderOptions,
  side: RecordSide,
  target: EncodedTopic,
  topicEncoders: TopicEncoders,
): Promise<PayloadEncoder | undefined> {
  const format = parseFormatOption(options, side);
  const requested = readSchemaOptions(options, side, format, target.registry !== undefined);
  if (requested === undefined) return format && { format, isExplicit: true };
  const loaded = await loadEncoder({ ...requested, topic: target.topic, side }, target);
  if (loaded.failure?.cause === 'registry') throw new RegistryError('rejected', loaded.failure.message);
  if (loaded.failure !== undefined) throw toOptionError(options, side, loaded.failure);
  const schema = loaded.encoder;
  const conflict = await topicEncoders.findIdConflict(side, schema);
  if (conflict !== undefined) throw new OptionError(`${side}-schema`, conflict.text, ...conflict.remedies);
  return { format: { ...requested, name: 'schema', kind: schema.kind }, schema, isExplicit: true };
}

function toOptionError(
  options: EncoderOptions,
  side: RecordSide,
  { message, toRegister }: EncoderFailure,
): OptionError {
  const selectsSchema = (options[`${side}-schema`] ?? options[`${side}-format`]) !== undefined;
  const option = selectsSchema ? 'schema' : 'message';
  const remedies = toRegister?.file === undefined ? [] : [omitSchemaId];
  return new OptionError(`${side}-${option}`, escapeUnprintable(message), ...remedies);
}

function parseFormatOption(options: EncoderOptions, side: RecordSide): DataFormat | undefined {
  const text = options[`${side}-format`];
  const parsed = text === undefined ? undefined : readFormat(text, false);
  if (parsed === undefined || 'value' in parsed) return parsed?.value;
  const { template, values } = parsed.problem;
  throw new OptionError(`${side}-format`, englishLocalizer.t(template, ...values));
}

/** Returns undefined if the side uses no schema. */
function readSchemaOptions(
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
      throw new OptionError(`${side}-message`, 'A message name requires a schema.', {
        option: `${side}-schema`,
      });
    if (options['no-schema-id'] && schemaFormat?.origin.type === 'subject')
      throw new OptionError('no-schema-id', 'A schema file is required.', { option: `${side}-schema` });
    return schemaFormat && { ...schemaFormat, message };
  }
  if (format !== undefined && schemaFormat?.origin.type !== 'subject')
    throw new OptionError(
      `${side}-format`,
      'With a schema, use avro, protobuf or json-schema, or no format.',
    );
  let origin = parseSchemaOrigin(schema);
  if (!hasRegistry || options['no-schema-id']) {
    if (origin.type === 'subject' && options['no-schema-id'])
      throw new OptionError('no-schema-id', `A schema file is required, but ${schema} is a subject.`);
    if (origin.type === 'subject')
      throw new OptionError(`${side}-schema`, `The subject ${schema} requires a schema registry.`, {
        option: 'schema-registry',
      });
    origin = { type: 'file', path: origin.path };
  }
  return { kind: schemaFormat?.kind, origin, message };
}
