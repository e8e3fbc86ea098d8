/** Loads the schema that a line states in its fields, such as `value-schema` in the output of `sample`. */

import { quoteArgument } from '../../../base/process/quoteArgument.ts';
import { plainText } from '../../../formats/kafkaFile/formats.ts';
import { parseSchemaFormat } from '../../../formats/kafkaFile/schemaUses.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { loadEncoder } from '../../schemas/encoder.ts';
import type { PayloadEncoder } from './payloadEncoders.ts';
import { type EncodedTopic, type TopicEncoders, toRejectingEncoder } from './topicEncoders.ts';

export interface StatedSchema {
  readonly side: RecordSide;
  readonly format: string;
  readonly schema: string;
}

/**
 * The fields mean the same as the lines of a PRODUCER block. If they cannot be used, the result has a
 * conflict.
 */
export async function loadStatedEncoder(
  { side, format, schema }: StatedSchema,
  topicEncoders: TopicEncoders,
  target: EncodedTopic,
  omitsId = false,
): Promise<PayloadEncoder> {
  const { topic, l10n } = target;
  if (format === 'string') return { format: plainText, isExplicit: true };
  const requested = parseSchemaFormat(format, schema);
  if (requested === undefined) {
    const text = l10n.t('"{0}-format" in a line must be string, avro, protobuf or json-schema.', side);
    return toRejectingEncoder({ code: 'unusableSchema', text, remedies: [] });
  }
  let { origin } = requested;
  if (omitsId && origin.type === 'registeredFile') origin = { type: 'file', path: origin.path };
  // Without a registry, only the file in `.eddy/schemas.json` can take the place of a subject.
  const registry = omitsId && origin.type === 'subject' ? undefined : target.registry;
  const loaded = await loadEncoder({ ...requested, origin, topic, side }, { ...target, registry });
  if (omitsId && loaded.failure?.cause === 'noRegistry') {
    const text = l10n.t('Omitting the schema ID requires a schema file, but this line states a subject.');
    return toRejectingEncoder({ code: 'unusableSchema', text, remedies: [{ option: `${side}-schema` }] });
  }
  const topicEncoder = await topicEncoders.choose(side);
  const registered = topicEncoder?.conflict === undefined ? topicEncoder?.schema : undefined;
  const stated = loaded.failure === undefined ? loaded.encoder : loaded.local;
  // A generated class registers another text than its file, so the type's name identifies the schema.
  const isSameType = stated?.name !== undefined && stated.name === registered?.name;
  if (topicEncoder !== undefined && isSameType && loaded.failure?.toRegister) return topicEncoder;
  if (loaded.failure === undefined) {
    const conflict = await topicEncoders.findIdConflict(side, stated);
    return conflict ? toRejectingEncoder(conflict) : { format: requested, schema: stated, isExplicit: true };
  }
  const { cause, message: text, toRegister } = loaded.failure;
  const remedies: Remedy[] = cause === 'noRegistry' ? [{ option: 'schema-registry' }] : [];
  if (toRegister?.file !== undefined)
    remedies.push({ option: 'register', value: [toRegister.subject, schema].map(quoteArgument).join(' ') });
  if (origin.type === 'registeredFile' && (cause === 'noRegistry' || toRegister))
    remedies.push({ option: 'no-schema-id', goal: 'If the consumers expect no schema ID, {0}.' });
  return toRejectingEncoder({ code: cause === 'rule' ? 'schemaRule' : 'unusableSchema', text, remedies });
}
