/**
 * Suggests the content of the Publish form for a topic. Saved and recent messages are the best evidence.
 * Without them, the value comes from the topic's schema, or else from the types in the code. The serializers
 * in the workspace only add formats and headers.
 */

import { basename } from 'node:path';
import type { Localizer } from '../../../base/localizer.ts';
import { shortenNames } from '../../../base/text/shortenNames.ts';
import type { PayloadEncoder } from '../../../client/produce/encoding/payloadEncoders.ts';
import type { TopicEncoder } from '../../../client/schemas/encoder.ts';
import { emptyText } from '../../../formats/kafkaFile/producerText.ts';
import { schemaExampleText } from '../../../formats/kafkaFile/schemaExample.ts';
import { writeSchemaFormat } from '../../../formats/kafkaFile/schemaFormat.ts';
import type { ShapeText } from '../../../formats/messages/shape/compareShape.ts';
import type {
  CodeLocation,
  ConfiguredSerializers,
  SavedMessage,
} from '../../../formats/messages/shape/declaredPayload.ts';
import { getDisplayName } from '../../../formats/messages/shape/keptMessage.ts';
import { typeIdHeader } from '../../../formats/messages/shape/listeners.ts';
import type { MessageType } from '../../../formats/messages/shape/messageTypes.ts';
import type { PayloadSample } from '../../../formats/messages/shape/payloadSample.ts';
import type { TopicShape } from '../../../formats/messages/shape/topicShape.ts';
import { formatNameByKind } from '../../../formats/schema/origin.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import type { DraftSuggestion } from './publishProtocol.ts';
import type { Draft } from './publishRequests.ts';

/** The results of `TopicEncoders.choose`. */
type ChosenEncoders = { readonly [side in RecordSide]: PayloadEncoder | undefined };

export interface SourcedSuggestion extends Omit<DraftSuggestion, 'canOpen'> {
  /** The source that the label opens. */
  readonly origin:
    | 'messages'
    | { readonly schema: TopicEncoder }
    | { readonly code: CodeLocation }
    | undefined;
}

/** The form cannot edit a longer text. */
export const maxTextLengths = { key: 64 * 1024, value: 256 * 1024 };

/** The number of characters that fit into the type picker when the dashboard is next to an editor. */
const maxTypeNameLength = 22;

export function listTypeChoices(types: readonly MessageType[], l10n: Localizer) {
  const getName = ({ name, saved }: MessageType) => (saved?.kind === 'kept' ? getDisplayName(saved) : name);
  const shortNames = shortenNames(types.map(getName), maxTypeNameLength);
  return types.map((type) => ({
    name: type.name,
    label: describeType(type, shortNames.get(getName(type)) ?? type.name, l10n),
  }));
}

function describeType({ origin, saved }: MessageType, name: string, l10n: Localizer): string {
  if (saved?.kind === 'kept') return l10n.t('{0} · default', name);
  if (origin === 'user') return l10n.t('{0} · saved', name);
  return origin === 'traffic' ? l10n.t('{0} · from messages', name) : l10n.t('{0} · from code', name);
}

export function suggestFromSaved(
  { text, site }: SavedMessage,
  label: ShapeText,
  l10n: Localizer,
): SourcedSuggestion {
  const { key, keyFormat, keySchema, value, valueFormat, valueSchema, headers } = text;
  return {
    source: l10n.t(label.template, ...label.values),
    origin: { code: site },
    notes: [],
    fields: { key, keyFormat, keySchema, value, valueFormat, valueSchema, headers },
  };
}

/** The result has the IDs of the recent message. `DraftIds` replaces them. */
export function suggestFromMessages(
  shape: TopicShape,
  encoders: ChosenEncoders,
  l10n: Localizer,
): SourcedSuggestion {
  const { sampleSize, keyField } = shape;
  const example = shape.copy ?? shape.example;
  const { keyFormat, valueFormat, headers } = example;
  const getText = (side: RecordSide): string =>
    example[side].length > maxTextLengths[side] ? '' : example[side];
  // The latest version is not pinned, so that the form uses a new version as soon as it is registered.
  const getSchema = (side: RecordSide): string | undefined => {
    const { format, schema: { registered } = {} } = encoders[side] ?? {};
    const schema = example[`${side}Schema`];
    if (format?.name !== 'schema' || schema !== `${registered?.subject} ${registered?.version}`)
      return schema;
    return writeSchemaFormat(format).schema || undefined;
  };
  return {
    source:
      sampleSize === 1
        ? l10n.t('Suggested from the last message')
        : l10n.t('Suggested from the last {0} messages', sampleSize),
    origin: 'messages',
    keyField,
    notes: [],
    fields: {
      key: getText('key'),
      keyFormat,
      keySchema: getSchema('key'),
      value: getText('value'),
      valueFormat,
      valueSchema: getSchema('value'),
      headers,
    },
  };
}

/** The label names the source of the value. The notes name the sources of the other fields. */
export function suggestWithoutMessages(
  encoders: ChosenEncoders,
  sample: PayloadSample,
  serializers: ConfiguredSerializers | undefined,
  l10n: Localizer,
): SourcedSuggestion {
  const { fields, usesSerializers } = combineSources(encoders, sample, serializers);
  const { label, source } = sample;
  const notes: string[] = [];
  const [key, value] = [encoders.key?.schema, encoders.value?.schema];
  if (key) notes.push(l10n.t('The key is an example of {0}.', describeSchemaSource(key)));
  if (serializers && usesSerializers)
    notes.push(l10n.t('Formats and headers are from {0}.', serializers.file));
  if (value !== undefined) {
    const name = describeSchemaSource(value);
    return { source: l10n.t('Suggested from {0}', name), origin: { schema: value }, notes, fields };
  }
  return {
    source: l10n.t(label.template, ...label.values),
    origin: source && { code: source.declaration ?? source.site },
    notes: [...sample.notes.map(({ template, values }) => l10n.t(template, ...values)), ...notes],
    fields,
  };
}

/** For each side, a schema overrides the type in the code, which overrides the serializer. */
export function combineSources(
  encoders: ChosenEncoders,
  sample: PayloadSample,
  serializers: ConfiguredSerializers | undefined,
): { readonly fields: PayloadSample['fields']; readonly usesSerializers: boolean } {
  let { fields } = sample;
  let usesSerializers = false;
  for (const side of ['key', 'value'] as const) {
    const { schema: encoder, format: chosen } = encoders[side] ?? {};
    const hasSchemaFile = side === 'value' && fields.valueFormat !== '';
    const format = hasSchemaFile ? '' : (serializers?.[`${side}Format`] ?? '');
    const isDeclared = side === 'key' ? fields.key !== '' : sample.source !== undefined;
    const needsSchema = Object.values<string>(formatNameByKind).includes(format);
    if (encoder !== undefined && chosen?.name === 'schema') {
      const stated = writeSchemaFormat(chosen);
      const text = schemaExampleText(encoder, side, true);
      fields = { ...fields, [side]: text, [`${side}Format`]: stated.format };
      if (stated.schema !== '') fields = { ...fields, [`${side}Schema`]: stated.schema };
    } else if (format !== '' && format !== 'string' && (needsSchema || !isDeclared)) {
      // Most formats cannot encode the `{}` that represents an unknown value.
      fields = { ...fields, [side]: isDeclared ? fields[side] : '', [`${side}Format`]: format };
      usesSerializers = true;
    }
  }
  // A schema's deserializer does not read the type header, and a known type has already decided on it.
  const hasSchema = encoders.value?.schema !== undefined;
  const hasType = hasSchema || (sample.source ?? sample.schemaFile) !== undefined;
  const declared = fields.headers.filter(({ key }) => key !== typeIdHeader || !hasSchema);
  const configured = (serializers?.headers ?? []).filter(
    ({ key }) => !(key === typeIdHeader && hasType) && !declared.some((header) => header.key === key),
  );
  return {
    fields: { ...fields, headers: [...declared, ...configured] },
    usesSerializers: usesSerializers || configured.length > 0,
  };
}

function describeSchemaSource({ registered, file = '' }: TopicEncoder): string {
  return registered?.subject ?? basename(file);
}

export function toDraft(topic: string, fields: SourcedSuggestion['fields']): Draft {
  return { ...emptyText, tombstone: false, copies: 1, stopAfter: null, topic, ...fields };
}
