/** Converts between the text fields of the Publish form and a PRODUCER block. */
import { formatHeaderPragma, formatTextPragma } from './jsonPragmas.ts';
import { isProducerProperty, parseKafkaFile } from './parse.ts';
import { type FileRecord, normalizeLineEndings, type ProducerPlan, planFields } from './plan.ts';
import { type ProducerField, readProducerFields } from './producerFields.ts';
import { renderRecord } from './render.ts';
import { strayLineProblems } from './strayLines.ts';
import {
  createProblem,
  findPragma,
  type KafkaFileProblem,
  type ProducerBlock,
  type TextSpan,
  type ValueOrProblem,
} from './syntax.ts';
import { parseTemplate, type TemplateFunctions } from './template.ts';
import { normalizeLookalikes } from './typos.ts';
import { checkCommentsInJson } from './valueProblems.ts';
import { readHeaders } from './values.ts';

/**
 * The fields as the user typed them. An empty string means that the field is not set. The exception is
 * `value`, where it means an empty value.
 */
export interface ProducerText {
  readonly topic: string;
  readonly key: string;
  readonly value: string;
  /** If true, a null value is sent and `value` is ignored. */
  readonly tombstone: boolean;
  readonly headers: readonly HeaderText[];
  /** A format such as `string`, `long` or `string(base64)`, or `emptyFormat`. */
  readonly keyFormat: string;
  readonly valueFormat: string;
  /**
   * The schema to use with the Avro, Protobuf or JSON Schema format, such as `orders-value 3` or
   * `order.avsc`. Defaults to the latest version of the topic's subject.
   */
  readonly keySchema?: string | undefined;
  readonly valueSchema?: string | undefined;
  /** If null, the partition is derived from the key, as in Kafka's default partitioner. */
  readonly partition: number | null;
  /** Milliseconds since the epoch, or a date. Empty means the send time. */
  readonly timestamp: string;
  /** `all`, `1` or `0`, as in Kafka's producer config. Empty means `all`. */
  readonly acks: string;
  /** An interval such as `3s` or `5m`. If empty, the message is sent once. */
  readonly every: string;
}

export interface HeaderText {
  readonly key: string;
  readonly value: string;
  /** A key or value format, or `nullFormat` for a null value. Only a row with a format may have no name. */
  readonly format?: string | undefined;
}

/**
 * The key format that sends an empty key (zero bytes) instead of a null key. With this format, the `key`
 * field is ignored.
 */
export const emptyFormat = 'empty';

export interface FieldProblem {
  readonly field: ProducerField;
  readonly problem: KafkaFileProblem;
}

/**
 * Returns the plan for the fields, or their errors. If `functions` is passed, template calls are also
 * validated.
 */
export function planProducerText(
  text: ProducerText,
  functions?: TemplateFunctions,
): { readonly plan: ProducerPlan } | { readonly problems: readonly FieldProblem[] } {
  const problems: FieldProblem[] = [];
  for (const { key, value, format = '' } of text.headers) {
    if (key !== '' || value === '' || format !== '') continue;
    const template = 'A header has a value, but no name. Enter its name, or remove it.';
    problems.push({ field: 'headers', problem: createProblem('pragma', 'error', toTextSpan(''), template) });
  }
  const optionalSpan = (field = ''): TextSpan | undefined => (field === '' ? undefined : toTextSpan(field));
  const isEmptyKey = text.keyFormat === emptyFormat;
  const plan = planFields(
    {
      topic: toTextSpan(text.topic),
      key: isEmptyKey ? toTextSpan('') : optionalSpan(text.key),
      value: text.tombstone ? undefined : toTextSpan(text.value),
      headers: text.headers
        .filter((header) => !isBlankHeader(header))
        .map(({ key, value, format = '' }) => ({ key, value: toTextSpan(value), format })),
      keyFormat: isEmptyKey ? undefined : optionalSpan(text.keyFormat),
      valueFormat: optionalSpan(text.valueFormat),
      keySchema: isEmptyKey ? undefined : optionalSpan(text.keySchema),
      valueSchema: optionalSpan(text.valueSchema),
      partition: optionalSpan(text.partition === null ? '' : String(text.partition)),
      timestamp: optionalSpan(text.timestamp),
      acks: optionalSpan(text.acks),
      every: optionalSpan(text.every),
    },
    (field, problem) => {
      if (problem.severity === 'error') problems.push({ field, problem });
    },
    functions,
  );
  return problems.length > 0 ? { problems } : { plan };
}

/** Returns true if the text can render differently for each message. */
export function isTemplate(text: string): boolean {
  return text.includes('{{') && parseTemplate(text).calls.some(({ kind }) => kind !== 'literal');
}

/**
 * Returns the bytes of a key. Returns undefined if there is no key, if it contains templates or if it cannot
 * be encoded.
 */
export function literalKey({
  key,
  keyFormat,
}: Pick<ProducerText, 'key' | 'keyFormat'>): Uint8Array | undefined {
  if (isTemplate(key)) return undefined;
  const planResult = planProducerText({ ...emptyText, key, keyFormat });
  const rendered: ValueOrProblem<FileRecord> | undefined =
    'plan' in planResult ? renderRecord(planResult.plan, 0, 0) : undefined;
  return rendered !== undefined && 'value' in rendered ? rendered.value.key : undefined;
}

/** Reads the first PRODUCER block of a text. Returns undefined if there is none. */
export function readProducerText(text: string): ProducerText | undefined {
  const block = parseKafkaFile(text)
    .blocks.map((item) => item.block)
    .find((item) => item.kind === 'producer');
  return block && toProducerText(block);
}

export function toProducerText(block: ProducerBlock): ProducerText {
  const fields = readProducerFields(block, () => undefined);
  const { key, value, partition } = fields;
  const textOrEmpty = (field: TextSpan | undefined): string => field?.text ?? '';
  return {
    topic: textOrEmpty(fields.topic),
    key: textOrEmpty(key),
    value: value === block.value ? normalizeLineEndings(textOrEmpty(value)) : textOrEmpty(value),
    tombstone: value === undefined && findPragma(block, 'tombstone') !== undefined,
    headers: fields.headers.map((header) =>
      createHeaderText(header.key, textOrEmpty(header.value), header.format),
    ),
    keyFormat: key?.text === '' ? emptyFormat : textOrEmpty(fields.keyFormat),
    valueFormat: textOrEmpty(fields.valueFormat),
    ...(fields.keySchema && { keySchema: fields.keySchema.text }),
    ...(fields.valueSchema && { valueSchema: fields.valueSchema.text }),
    partition: /^\d{1,6}$/.test(textOrEmpty(partition)) ? Number(textOrEmpty(partition)) : null,
    timestamp: textOrEmpty(fields.timestamp),
    acks: textOrEmpty(fields.acks),
    every: textOrEmpty(fields.every),
  };
}

/** A blank row is ignored. */
function isBlankHeader({ key, value, format = '' }: HeaderText): boolean {
  return key === '' && value === '' && format === '';
}

/** Creates a header row. Kafka allows an empty name, which an explicit format marks as intended. */
export function createHeaderText(key: string, value: string, format: string): HeaderText {
  if (format === '') return key === '' ? { key, value, format: 'string' } : { key, value };
  return { key, value, format };
}

/** Formats a PRODUCER block. It ends with a separator and a newline, so blocks can be concatenated. */
export function writeProducerText(text: ProducerText, label = ''): string {
  const lines = [
    `PRODUCER ${label}`.trimEnd(),
    `topic: ${text.topic}`,
    ...keyLines(text),
    ...headerLines(text.headers),
    ...propertyLine('every', text.every),
    ...(text.partition === null ? [] : [`-- @partition: ${text.partition}`]),
    ...(text.timestamp === '' ? [] : [`-- @timestamp: ${text.timestamp}`]),
    ...(text.acks === '' ? [] : [`-- @acks: ${text.acks}`]),
    ...(text.tombstone ? ['-- @tombstone'] : valueLines(text)),
  ];
  return `${lines.join('\n')}\n###\n`;
}

function keyLines({ key, keyFormat, keySchema }: ProducerText): readonly string[] {
  if (keyFormat === emptyFormat) return [formatTextPragma('key', '')];
  const fitsKeyProperty = key === '' || fitsOnLine(key);
  return [
    fitsKeyProperty ? propertyLine('key', key) : formatTextPragma('key', key),
    ...propertyLine('key-format', keyFormat),
    ...propertyLine('key-schema', keySchema),
  ].flat();
}

/**
 * Writes headers into the `headers:` property, up to the first header that this syntax cannot express. That
 * header and all later ones become `@header` pragmas, so the order is preserved.
 */
function headerLines(headers: readonly HeaderText[]): readonly string[] {
  const nonBlankHeaders = headers.filter((header) => !isBlankHeader(header));
  const fitsInline = nonBlankHeaders.map(({ key, value, format = '' }, index) => {
    const isFirst = nonBlankHeaders.findIndex((other) => other.key === key) === index;
    return format === '' && isFirst && fitsHeadersProperty(key, value);
  });
  const inlineCount = fitsInline.includes(false) ? fitsInline.indexOf(false) : nonBlankHeaders.length;
  const line = nonBlankHeaders.slice(0, inlineCount).map(({ key, value }) => `${key}=${value}`);
  return [
    ...propertyLine('headers', line.join(', ')),
    ...nonBlankHeaders
      .slice(inlineCount)
      .map(({ key, value, format = '' }) => formatHeaderPragma(key, value, format)),
  ];
}

/**
 * Returns true if the header can be written into a `headers:` property and parsed again without any change.
 */
export function fitsHeadersProperty(key: string, value: string): boolean {
  if (!fitsOnLine(key) || !fitsOnLine(value)) return false;
  const [header, ...others] = readHeaders(`${key}=${value}, ${key}x=`).headers;
  return header?.key.text === key && header.value.text === value && others.length === 1;
}

function valueLines({ value, valueFormat, valueSchema }: ProducerText): readonly string[] {
  const format = [...propertyLine('value-format', valueFormat), ...propertyLine('value-schema', valueSchema)];
  if (isSafeValue(value)) {
    return [...format, ...(hasStrayLines(value) ? [''] : []), value];
  }
  // A JSON string preserves the line endings, even if Git or an editor converts those of the file.
  return [...format, formatTextPragma('value', value)];
}

/**
 * Returns true if the value starts with lines that look like properties or comments. Such a value causes a
 * warning unless there is an empty line above it.
 */
function hasStrayLines(value: string): boolean {
  const [item] = parseKafkaFile(`PRODUCER\ntopic: a\n${value}`).blocks;
  return item?.block.kind === 'producer' && strayLineProblems(item.block).length > 0;
}

function propertyLine(name: string, value = ''): readonly string[] {
  return value === '' ? [] : [`${name}: ${value}`];
}

export const emptyText: ProducerText = {
  topic: '',
  key: '',
  value: '',
  tombstone: true,
  headers: [],
  keyFormat: '',
  valueFormat: '',
  partition: null,
  timestamp: '',
  acks: '',
  every: '',
};

export function fitsOnLine(text: string): boolean {
  return text === text.trim() && !/[\r\n]/.test(text);
}

/**
 * Returns true if the text can be written as is: it does not start with a property or a comment, and no line
 * looks like a separator, another block, a conflict marker, a pragma or a property or comment below JSON.
 */
function isSafeValue(text: string): boolean {
  const hasPragma = /^[ \t-]*@|^[ \t]*--[ \t]*expect/im.test(normalizeLookalikes(text));
  const hasTrailingProperty =
    /^[{[]/.test(text) && isProducerProperty(text.slice(text.lastIndexOf('\n') + 1));
  const hasComment = text.startsWith('--') || checkCommentsInJson(toTextSpan(text)).length > 0;
  const looksLikeSyntax = hasComment || isProducerProperty(text) || hasPragma || hasTrailingProperty;
  const hasBoundary = /^(?:[^\S\n]*[#\uff03]{3}|<{7}|>{7})|\n(?:PRODUCER|CONSUMER)/m.test(text);
  return text !== '' && text === text.trim() && !looksLikeSyntax && !hasBoundary && !text.includes('\r');
}

function toTextSpan(text: string): TextSpan {
  return { text, start: 0, end: text.length };
}
