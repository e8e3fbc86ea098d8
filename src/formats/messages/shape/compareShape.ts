/**
 * Compares a new message with the recent messages of its type. A difference often makes the topic's
 * consumers fail, so each one is reported, with a fix where one is known.
 */

import { findSimilarName } from '../../../base/text/findSimilarName.ts';
import { decodeWithFormat } from '../../kafkaFile/formats.ts';
import { escapeTemplate } from '../../kafkaFile/literal.ts';
import type { ProducerText } from '../../kafkaFile/producerText.ts';
import type { JsonNode } from '../../schema/exactJson.ts';
import { type RecordSide, readFrame } from '../../schema/wire.ts';
import { isReadableText } from '../bytes.ts';
import { decodeToJson, isPlainFormat } from '../formats/decodeToJson.ts';
import { detectCompression, unpackableCompressions } from '../formats/detectCompression.ts';
import { parseReadFormat } from '../formats/readFormats.ts';
import { splitWindowedKey } from '../formats/windowedKey.ts';
import type { MessageToSend } from '../message.ts';
import { checkFrameStyles } from './frameStyle.ts';
import { readKey } from './keyField.ts';
import { selectTypeShape } from './selectTypeShape.ts';
import {
  isJsonText,
  type JsonField,
  type JsonType,
  listValueFields,
  type PayloadEncoding,
  parseJsonBytes,
  type TopicShape,
} from './topicShape.ts';

/** An English text for localization, with placeholders such as `{0}`. */
export interface ShapeText {
  readonly template: string;
  readonly values: readonly string[];
  /** The values with whole paths, for terminals and agents. */
  readonly fullValues?: readonly string[];
}

export interface ShapeWarning extends ShapeText {
  readonly field: RecordSide | 'headers';
  readonly fix?: ShapeFix | undefined;
}

/** The text is the label of the fix. */
export interface ShapeFix extends ShapeText {
  /** Returns the fields with the fix applied. It never discards what the user has typed. */
  apply(text: ProducerText): ProducerText;
}

/** A single message is no evidence of what the topic's consumers need. */
export const minSampleSize = 2;
const maxFieldWarnings = 5;
/** Each unknown field is compared with all missing ones, for each message of a file. */
const maxUnknownFields = 10;
export const missingHeaderTemplate = 'The header {1} is missing, but the last {0} messages have it.';
const keyFixTemplate = 'Use the key {0}';

const encodingTemplates = {
  key: {
    framed: 'The key has no schema ID, but the last {0} keys have one.',
    unframed: 'The key is text, but the last {0} keys are encoded with a schema.',
    json: 'The key is not valid JSON, but the last {0} keys are.',
    jsonContainer: 'The key is not a JSON object or array, but the last {0} keys are.',
    text: 'The key is binary, but the last {0} keys are text.',
    binary: 'The key is text, but the last {0} keys are binary.',
    format: 'The key does not have the format {1}, but the last {0} keys do.',
  },
  value: {
    framed: 'The value has no schema ID, but the last {0} values have one.',
    unframed: 'The value is text, but the last {0} values are encoded with a schema.',
    json: 'The value is not valid JSON, but the last {0} values are.',
    jsonContainer: 'The value is not a JSON object or array, but the last {0} values are.',
    text: 'The value is binary, but the last {0} values are text.',
    binary: 'The value is text, but the last {0} values are binary.',
    format: 'The value does not have the format {1}, but the last {0} values do.',
  },
} as const;

const nullTextTemplates = {
  message: 'The value is the text "null". To publish a tombstone, use a message such as {0}.',
  block: 'The value is the text "null". To publish a tombstone, add "-- @tombstone" to the block.',
  form: 'The value is the text "null". To publish a tombstone, select Tombstone in Options.',
} as const;

/** Returns the warning's template for the place where the user wrote the message. */
export function selectTemplate({ template }: ShapeText, place: keyof typeof nullTextTemplates): string {
  return template === nullTextTemplates.message ? nullTextTemplates[place] : template;
}

export function compareShape(message: MessageToSend, topic: TopicShape): readonly ShapeWarning[] {
  // Even a single message shows which serializer the topic uses.
  return [...checkFrameStyles(message, topic.frameStyles), ...compareWithType(message, topic)];
}

function compareWithType(message: MessageToSend, topic: TopicShape): readonly ShapeWarning[] {
  const shape = selectTypeShape(message, topic, minSampleSize);
  if (shape.sampleSize < minSampleSize) return [];
  const keyWarnings =
    message.key === undefined ? checkMissingKey(message, shape) : checkEncoding(message, 'key', shape);
  if (message.value === null) return keyWarnings;
  const valueWarnings = checkEncoding(message, 'value', shape);
  return [
    ...keyWarnings,
    ...(valueWarnings.length > 0 ? valueWarnings : checkFields(message.value, shape)),
    ...checkHeaders(message, shape),
  ];
}

function checkMissingKey(message: MessageToSend, shape: TopicShape): readonly ShapeWarning[] {
  if (!shape.requiresKey) return [];
  const template = 'The message has no key, but the last {0} messages have one.';
  return [{ field: 'key', template, values: [String(shape.sampleSize)], fix: createKeyFix(message, shape) }];
}

/** The key comes from the message's own value. Any other key would assign it to a different entity. */
function createKeyFix(message: MessageToSend, { keyField, example }: TopicShape): ShapeFix | undefined {
  const key = keyField && readKey(listValueFields(message), keyField);
  if (key === undefined) return undefined;
  const { keyFormat, keySchema } = example;
  return {
    template: keyFixTemplate,
    values: [key.slice(0, 40)],
    apply: (text) => ({ ...text, key: text.key || escapeTemplate(key), keyFormat, keySchema }),
  };
}

/** Removes the fix if a template generated its key, because the published value will have another one. */
export function withoutGeneratedKey(warning: ShapeWarning, typedValue: string): ShapeWarning {
  if (warning.fix?.template !== keyFixTemplate) return warning;
  const [key = ''] = warning.fix.values;
  return typedValue.includes(key) ? warning : { ...warning, fix: undefined };
}

function checkEncoding(message: MessageToSend, side: RecordSide, shape: TopicShape): readonly ShapeWarning[] {
  const encoding = shape.encodings[side];
  if (encoding === undefined || hasEncoding(message, side, encoding)) return [];
  // This warning has no fix, because fixes are also applied in bulk and a tombstone deletes data.
  if (side === 'value' && encoding === 'json' && isNullText(message.value))
    return [{ field: side, template: nullTextTemplates.message, values: ['{"key":…,"value":null}'] }];
  const [kind, formatName = ''] = encoding.split(':') as [
    keyof (typeof encodingTemplates)[RecordSide],
    string?,
  ];
  const values = [String(shape.sampleSize), formatName];
  const expected = kind === 'json' ? findUnmetJsonRule(message[side] ?? new Uint8Array()) : kind;
  return [
    {
      field: side,
      template: encodingTemplates[side][expected],
      values,
      fix: createFormatFix(message, side, shape),
    },
  ];
}

/** A scalar, or JSON that was encoded with a schema, must not be reported as a syntax error. */
function findUnmetJsonRule(bytes: Uint8Array): 'text' | 'json' | 'jsonContainer' {
  if (!isReadableText(bytes)) return 'text';
  return parseJsonBytes(bytes) === undefined ? 'json' : 'jsonContainer';
}

function isNullText(value: Uint8Array | null): boolean {
  return value !== null && parseJsonBytes(value)?.type === 'null';
}

export function hasEncoding(message: MessageToSend, side: RecordSide, encoding: PayloadEncoding): boolean {
  const bytes = message[side] ?? new Uint8Array();
  if (encoding === 'framed') return readFrame(side, bytes, message.headers ?? []) !== undefined;
  if (encoding === 'json') return isJsonText(bytes);
  if (encoding === 'text') return isReadableText(bytes);
  // A short Avro or Protobuf value can be readable by chance, but it is never JSON.
  if (encoding === 'unframed') return !isJsonText(bytes);
  if (encoding === 'binary') return !isReadableText(bytes);
  const compression = unpackableCompressions.find((name) => encoding === `format:${name}`);
  if (compression !== undefined) return detectCompression(bytes) === compression;
  const parsed = parseReadFormat(encoding.slice('format:'.length));
  const format = 'value' in parsed ? parsed.value : undefined;
  if (format !== undefined && 'inner' in format) return splitWindowedKey(bytes, format.name) !== undefined;
  if (format === undefined || !isPlainFormat(format) || format.name === 'string') return true;
  // Any 8 characters are also a valid long, but they were almost certainly meant as text.
  const isPrintable = bytes.length > 1 && bytes.every((byte) => byte >= 0x20 && byte < 0x7f);
  return !isPrintable && 'value' in decodeToJson(bytes, format);
}

/** Returns true if the encoding is a format such as `integer`, and can decode the bytes. */
export function isValidIn(bytes: Uint8Array, encoding: PayloadEncoding | undefined): boolean {
  if (!encoding?.startsWith('format:')) return false;
  const parsed = parseReadFormat(encoding.slice('format:'.length));
  return 'value' in parsed && isPlainFormat(parsed.value) && 'value' in decodeToJson(bytes, parsed.value);
}

/** Returns undefined if the example can only be written as bytes, or if the format is not the problem. */
function createFormatFix(
  message: MessageToSend,
  side: RecordSide,
  { example }: TopicShape,
): ShapeFix | undefined {
  const [format, schema] = [example[`${side}Format`], example[`${side}Schema`]];
  const isText = isReadableText(message[side] ?? new Uint8Array());
  if (format === 'string(base64)' || (format === '' && isText)) return undefined;
  return {
    template: 'Use the format {0}',
    values: [format || 'string'],
    apply: (text) => ({ ...text, [`${side}Format`]: format, [`${side}Schema`]: schema }),
  };
}

function checkHeaders({ headers = [] }: MessageToSend, shape: TopicShape): readonly ShapeWarning[] {
  return shape.requiredHeaders
    .filter((name) => !headers.some(({ key }) => key === name))
    .map((name) => {
      // A value that varies belongs to another message.
      const isConstant = !shape.varyingHeaders?.includes(name);
      const header = shape.example.headers.findLast(({ key }) => isConstant && key === name);
      const fix: ShapeFix | undefined = header && {
        template: 'Add the header {0}',
        values: [name],
        apply: (text) => ({
          ...text,
          headers: [...text.headers.filter(({ key, value }) => key || value), header],
        }),
      };
      return {
        field: 'headers',
        template: missingHeaderTemplate,
        values: [String(shape.sampleSize), name],
        fix,
      };
    });
}

/** Values with a schema are skipped, because their encoder has already checked them. */
function checkFields(value: Uint8Array, shape: TopicShape): readonly ShapeWarning[] {
  const { encodings } = shape;
  const unpacked =
    encodings.value === 'format:msgpack' ? decodeWithFormat(value, { name: 'msgpack' }) : undefined;
  if (encodings.value !== 'json' && unpacked === undefined) return [];
  const fields = listValueFields({
    value: unpacked && 'value' in unpacked ? Buffer.from(unpacked.value) : value,
  });
  return [...checkFieldNames(fields, shape), ...checkFieldTypes(fields, shape)].slice(0, maxFieldWarnings);
}

/**
 * A missing or an unknown field alone is often intended, so only a similar pair is reported. Names that
 * differ only in their digits are no such pair, because the keys of a map are often dates or IDs.
 */
function checkFieldNames(
  fields: readonly JsonField[],
  { fieldPresence }: TopicShape,
): readonly ShapeWarning[] {
  const unknown = fields.filter(({ path }) => !fieldPresence.has(path) && !path.endsWith('[]'));
  if (unknown.length === 0) return [];
  const present = new Set(fields.map(({ path }) => path));
  const missing = new Set(
    [...fieldPresence.keys()].filter((path) => fieldPresence.get(path) === 'all' && !present.has(path)),
  );
  const namesByPath = new Map(unknown.map(({ path, name }) => [path, name]));
  const warnings: ShapeWarning[] = [];
  for (const [path, name] of [...namesByPath].slice(0, maxUnknownFields)) {
    const parent = path.slice(0, path.length - name.length);
    const siblings = [...missing].filter((other) => other.startsWith(parent));
    const similar = findSimilarName(
      name,
      siblings.map((other) => other.slice(parent.length)),
    )?.name;
    if (similar === undefined || similar.replace(/\d/g, '') === name.replace(/\d/g, '')) continue;
    missing.delete(parent + similar);
    // The fix edits the text, so it cannot distinguish fields of the same name.
    const isUnique = fields.every(
      (field) => field.name !== name || field.path === path || field.path === `${path}[]`,
    );
    warnings.push({
      field: 'value',
      template: 'The value has the field {0}, but the other messages have {1} instead.',
      values: [path, parent + similar],
      fix: isUnique ? createRenameFix(name, similar, 'all') : undefined,
    });
  }
  return warnings;
}

export function createRenameFix(name: string, similar: string, scope: 'first' | 'all' = 'first'): ShapeFix {
  const quoted = JSON.stringify(name).replace(/[^\w\s"]/g, '\\$&');
  const pattern = new RegExp(`${quoted}(?=\\s*:)`, scope === 'all' ? 'g' : '');
  return {
    template: 'Change it to {0}',
    values: [similar],
    apply: (text) => ({ ...text, value: text.value.replace(pattern, () => JSON.stringify(similar)) }),
  };
}

function checkFieldTypes(fields: readonly JsonField[], { fieldTypes }: TopicShape): readonly ShapeWarning[] {
  const warnings = new Map<string, ShapeWarning>();
  for (const field of fields) {
    const { path, node } = field;
    const expected = fieldTypes.get(path);
    if (expected === undefined || node.type === 'null' || node.type === expected || warnings.has(path))
      continue;
    const template = 'The field {0} has the type {1}, but it has the type {2} in the other messages.';
    warnings.set(path, {
      field: 'value',
      template,
      values: [path, node.type, expected],
      fix: createTypeFix(field, expected),
    });
  }
  return [...warnings.values()];
}

/**
 * Adds or removes the quotes of a value. The typed text is searched, because templates can make it invalid
 * JSON.
 */
export function createTypeFix({ name, path, node }: JsonField, expected: JsonType): ShapeFix | undefined {
  const [from, to] = convertScalar(node, expected) ?? [];
  if (from === undefined || to === undefined || path.endsWith('[]')) return undefined;
  const quote = (text: string): string => text.replace(/[^\w\s"]/g, '\\$&');
  const pattern = new RegExp(`(${quote(JSON.stringify(name))}\\s*:\\s*)${quote(from)}(?![\\w.])`, 'g');
  return {
    template: 'Change it to {0}',
    values: [to],
    apply: (text) => ({ ...text, value: text.value.replace(pattern, (_, prefix: string) => prefix + to) }),
  };
}

/** Returns the JSON of the value before and after the conversion. */
function convertScalar(node: JsonNode, expected: JsonType): readonly [string, string] | undefined {
  if (expected === 'string' && (node.type === 'number' || node.type === 'boolean')) {
    const text = node.type === 'number' ? node.text : String(node.value);
    return [text, `"${text}"`];
  }
  const literals =
    expected === 'number'
      ? /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/
      : expected === 'boolean'
        ? /^(?:true|false)$/
        : undefined;
  return node.type === 'string' && literals?.test(node.value) ? [`"${node.value}"`, node.value] : undefined;
}
