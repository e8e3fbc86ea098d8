/** Finds the schemas and formats that are declared for a topic, without reading its messages. */
import { type DataFormat, readFormat } from '../../../formats/kafkaFile/formats.ts';
import { parseSchemaOrigin, type RequestedSchema } from '../../../formats/schema/origin.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { type EncoderContext, type EncoderFailure, loadEncoder } from '../../schemas/encoder.ts';
import { findTopicChoice, type TopicChoices } from '../../schemas/topicChoices.ts';
import type { PayloadEncoder, PayloadEncoders } from './payloadEncoders.ts';

/** Selects the topic's entry in `.eddy/schemas.json`, or else its subject. */
export const topicSchemaRequest: RequestedSchema = {
  kind: undefined,
  origin: parseSchemaOrigin(''),
  message: undefined,
};

/** Returns true if the topic's entry in `.eddy/schemas.json` selects a schema. */
export function hasSchemaEntry(choices: TopicChoices, topic: string, side: RecordSide): boolean {
  const { file, subject } = findTopicChoice(choices, topic, side) ?? {};
  return (file ?? subject) !== undefined || findTopicFormat(choices, topic, side)?.name === 'schema';
}

/** Returns the topic's `format` in `.eddy/schemas.json`, unless that format is only for reading. */
export function findTopicFormat(
  choices: TopicChoices,
  topic: string,
  side: RecordSide,
): DataFormat | undefined {
  const text = findTopicChoice(choices, topic, side)?.format;
  const parsed = text === undefined ? undefined : readFormat(text, false);
  return parsed !== undefined && 'value' in parsed ? parsed.value : undefined;
}

/**
 * Loads the topic's format, or else the schema that the Publish form suggests. A side that has neither gets
 * no encoder.
 */
export async function loadTopicEncoders(
  topic: string,
  context: EncoderContext,
  sides: readonly RecordSide[] = ['key', 'value'],
): Promise<{ readonly encoders: PayloadEncoders } | { readonly failure: EncoderFailure }> {
  const encoders = new Map<RecordSide, PayloadEncoder>();
  for (const side of sides) {
    const format = findTopicFormat(context.choices, topic, side);
    if (format !== undefined && format.name !== 'schema') {
      encoders.set(side, { format, isExplicit: false });
      continue;
    }
    const requested = format ?? topicSchemaRequest;
    const loaded = await loadEncoder({ ...requested, topic, side }, context);
    if (loaded.failure === undefined) {
      const schema = loaded.encoder;
      encoders.set(side, {
        format: { ...requested, name: 'schema', kind: schema.kind },
        schema,
        isExplicit: false,
      });
      continue;
    }
    const isMissing = loaded.failure.cause === 'noRegistry' || loaded.failure.toRegister !== undefined;
    if (!isMissing || hasSchemaEntry(context.choices, topic, side)) return { failure: loaded.failure };
  }
  return { encoders };
}
