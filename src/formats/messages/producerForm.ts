/**
 * Converts a message to the editable text of the Publish form or a PRODUCER block. Sending it unchanged
 * reproduces the key, value and headers exactly. The partition and timestamp are not copied, because
 * retention could immediately delete a message with an old timestamp.
 */
import { encodeWithFormat, readFormat } from '../kafkaFile/formats.ts';
import { nullFormat } from '../kafkaFile/jsonPragmas.ts';
import { escapeTemplate } from '../kafkaFile/literal.ts';
import { createHeaderText, emptyFormat, type ProducerText } from '../kafkaFile/producerText.ts';
import { type SchemaFormat, writeSchemaFormat } from '../kafkaFile/schemaFormat.ts';
import type { RecordSide } from '../schema/wire.ts';
import { asBuffer, decodeLosslessText } from './bytes.ts';
import { type DecodedPayload, type DecodedSides, decodedText } from './decoded.ts';
import type { RecordHeader } from './message.ts';

interface Message {
  readonly topic: string;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
  readonly decoded?: DecodedSides | undefined;
}

/** Decoded headers do not record their format, so these are tried. */
const headerFormats = ['long', 'integer', 'short', 'uuid', 'double', 'float'];

export function toProducerText({ topic, key, value, headers, decoded }: Message): ProducerText {
  const keyField =
    key === null
      ? emptyField
      : key.length === 0
        ? { text: '', format: emptyFormat }
        : (toDecodedField(key, decoded?.key) ?? toSingleLineField(key));
  const valueField = value === null ? emptyField : (toDecodedField(value, decoded?.value) ?? toField(value));
  return {
    topic,
    key: keyField.text,
    keyFormat: keyField.format,
    value: valueField.text,
    valueFormat: valueField.format,
    tombstone: value === null,
    headers: headers.map((header, index) => {
      const field =
        header.value === null
          ? { text: '', format: nullFormat }
          : (toFormattedField(header.value, decoded?.headers?.[index], headerFormats) ??
            toSingleLineField(header.value));
      return createHeaderText(header.key, field.text, field.format);
    }),
    partition: null,
    timestamp: '',
    acks: '',
    every: '',
  };
}

/** Replaces the key or value with its decoded JSON, which is encoded again when it is sent. */
export function withDecoded(
  text: ProducerText,
  side: RecordSide,
  json: string,
  schemaFormat: Omit<SchemaFormat, 'name'>,
): ProducerText {
  const { format, schema } = writeSchemaFormat(schemaFormat);
  return { ...text, [side]: escapeTemplate(json), [`${side}Format`]: format, [`${side}Schema`]: schema };
}

interface Field {
  readonly text: string;
  readonly format: string;
}

const emptyField: Field = { text: '', format: '' };

function toDecodedField(bytes: Uint8Array, decoded: DecodedPayload | undefined): Field | undefined {
  if (decoded?.format === undefined || decoded.format === 'json') return undefined;
  return toFormattedField(bytes, decodedText(decoded), [decoded.format]);
}

/** Returns the text with the first format that encodes it to the same bytes. */
function toFormattedField(
  bytes: Uint8Array,
  text: string | undefined,
  formats: readonly string[],
): Field | undefined {
  if (text === undefined || /[\r\n]/.test(text)) return undefined;
  const format = formats.find((name) => {
    const parsed = readFormat(name, false);
    const encoded = 'value' in parsed ? encodeWithFormat(text, parsed.value) : parsed;
    return 'value' in encoded && asBuffer(bytes).equals(encoded.value);
  });
  return format === undefined ? undefined : { text: escapeTemplate(text), format };
}

/** A single-line field cannot hold line breaks. */
function toSingleLineField(bytes: Uint8Array): Field {
  return toField(bytes, (text) => !/[\r\n]/.test(text));
}

/** Returns text with template syntax escaped, or base64 for anything else. */
function toField(bytes: Uint8Array, fits: (text: string) => boolean = () => true): Field {
  const text = decodeLosslessText(bytes);
  return text !== undefined && fits(text)
    ? { text: escapeTemplate(text), format: '' }
    : { text: asBuffer(bytes).toString('base64'), format: 'string(base64)' };
}
