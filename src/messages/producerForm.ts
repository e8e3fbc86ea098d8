/**
 * Converts a message to the editable text of the Publish form or a PRODUCER block. Sending it unchanged
 * reproduces the key, value and headers exactly. The partition and timestamp are not copied, because
 * retention could immediately delete a message with an old timestamp.
 */
import { nullFormat } from '../kafkaFile/jsonPragmas.ts';
import { escapeTemplate } from '../kafkaFile/literal.ts';
import { createHeaderText, emptyFormat, type ProducerText } from '../kafkaFile/producerText.ts';
import { type SchemaFormat, writeSchemaFormat } from '../kafkaFile/schemaFormat.ts';
import type { RecordSide } from '../schema/wire.ts';
import { asBuffer, decodeLosslessText } from './bytes.ts';
import type { RecordHeader } from './message.ts';

interface Message {
  readonly topic: string;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
}

export function toProducerText({ topic, key, value, headers }: Message): ProducerText {
  const keyField =
    key === null ? emptyField : key.length === 0 ? { text: '', format: emptyFormat } : toSingleLineField(key);
  const valueField = value === null ? emptyField : toField(value, hasUniformLineEndings);
  return {
    topic,
    key: keyField.text,
    keyFormat: keyField.format,
    value: valueField.text,
    valueFormat: valueField.format,
    tombstone: value === null,
    headers: headers.map((header) => {
      const field =
        header.value === null ? { text: '', format: nullFormat } : toSingleLineField(header.value);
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

/** A single-line field cannot hold line breaks. */
function toSingleLineField(bytes: Uint8Array): Field {
  return toField(bytes, (text) => !/[\r\n]/.test(text));
}

/** A multi-line field preserves line endings only if the text uses one kind of line ending. */
function hasUniformLineEndings(text: string): boolean {
  return !text.includes('\r') || text.split('\r\n').every((line) => !/[\r\n]/.test(line));
}

/** Returns text with template syntax escaped, or base64 for anything else. */
function toField(bytes: Uint8Array, fits: (text: string) => boolean): Field {
  const text = decodeLosslessText(bytes);
  return text !== undefined && fits(text)
    ? { text: escapeTemplate(text), format: '' }
    : { text: asBuffer(bytes).toString('base64'), format: 'string(base64)' };
}
