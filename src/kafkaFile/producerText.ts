/**
 * A record as a person writes it, field by field: what a form holds, and what a PRODUCER block says. From one
 * to the other and back.
 */
import { formatHeaderPragma, formatTextPragma } from './jsonPragmas.ts';
import { isProducerProperty, parseKafkaFile } from './parse.ts';
import { type ProducerField, readProducerFields } from './producerFields.ts';
import { type FileRecord, normalizeLineEndings, type ProducerPlan, planFields } from './record.ts';
import { renderRecord } from './render.ts';
import { strayLineProblems } from './strayLines.ts';
import { findPragma, type KafkaFileProblem, type TextSpan, type ValueOrProblem } from './syntax.ts';
import { parseTemplate, renderTemplate, type TemplateFunctions } from './template.ts';
import { readHeaders } from './values.ts';

/** Every field as it is written; an empty one says nothing, but for the value. */
export interface ProducerText {
  readonly topic: string;
  readonly key: string;
  readonly value: string;
  /** A null value goes out, whatever stands in `value`. */
  readonly tombstone: boolean;
  readonly headers: readonly HeaderText[];
  /** `string`, `long`, `string(base64)` … and `emptyFormat`. */
  readonly keyFormat: string;
  readonly valueFormat: string;
  /**
   * Of a schema format: `orders-value 3`, `order.avsc`; without it, the latest version of the topic's
   * subject.
   */
  readonly keySchema?: string | undefined;
  readonly valueSchema?: string | undefined;
  /** null = chosen from the key, as Kafka's default partitioner does. */
  readonly partition: number | null;
  /** Milliseconds since the epoch, or a date; empty = when it is sent. */
  readonly timestamp: string;
  /** `all`, `1` or `0`, as Kafka's producers write it; empty = `all`. */
  readonly acks: string;
  /** `3s`, `5m`; empty = once. */
  readonly every: string;
}

export interface HeaderText {
  readonly key: string;
  readonly value: string;
  /**
   * As of keys and values, or `nullFormat` for a header without a value. A row with neither name nor format
   * is no header yet.
   */
  readonly format?: string | undefined;
}

/** The format of a key that is there and has no bytes, whatever stands in `key`. */
export const emptyFormat = 'empty';

export interface FieldProblem {
  readonly field: ProducerField;
  readonly problem: KafkaFileProblem;
}

/** What the fields send, or what is wrong with which. Templates are looked up when functions are given. */
export function planProducerText(
  text: ProducerText,
  functions?: TemplateFunctions,
): { readonly plan: ProducerPlan } | { readonly problems: readonly FieldProblem[] } {
  const problems: FieldProblem[] = [];
  const optionalSpan = (field = ''): TextSpan | undefined => (field === '' ? undefined : toTextSpan(field));
  const isEmptyKey = text.keyFormat === emptyFormat;
  const plan = planFields(
    {
      topic: toTextSpan(text.topic),
      key: isEmptyKey ? toTextSpan('') : optionalSpan(text.key),
      value: text.tombstone ? undefined : toTextSpan(text.value),
      headers: text.headers
        .filter(({ key, format = '' }) => key !== '' || format !== '')
        .map(({ key, value, format = '' }) => ({ key, value: toTextSpan(value), format })),
      keyFormat: isEmptyKey ? undefined : optionalSpan(text.keyFormat),
      valueFormat: optionalSpan(text.valueFormat),
      keySchema: isEmptyKey ? undefined : optionalSpan(text.keySchema),
      valueSchema: optionalSpan(text.valueSchema),
      partition: optionalSpan(text.partition === null ? '' : String(text.partition)),
      timestamp: optionalSpan(text.timestamp),
      acks: optionalSpan(text.acks),
      every: optionalSpan(text.every),
      cluster: undefined,
    },
    (field, problem) => {
      if (problem.severity === 'error') problems.push({ field, problem });
    },
    functions,
  );
  return problems.length > 0 ? { problems } : { plan };
}

/** Whether every copy may come out as another one. */
export function isTemplate(text: string): boolean {
  return text.includes('{{') && parseTemplate(text).calls.some(({ kind }) => kind !== 'literal');
}

/** The bytes of a key without templates; undefined when there are none, or they cannot be told. */
export function literalKey({
  key,
  keyFormat,
}: Pick<ProducerText, 'key' | 'keyFormat'>): Uint8Array | undefined {
  if (isTemplate(key)) return undefined;
  const planned = planProducerText({ ...emptyText, key, keyFormat });
  const rendered: ValueOrProblem<FileRecord> | undefined =
    'plan' in planned ? renderRecord(planned.plan, 0, 0) : undefined;
  return rendered !== undefined && 'value' in rendered ? rendered.value.key : undefined;
}

/** The first PRODUCER block of a text; undefined when there is none. */
export function readProducerText(text: string): ProducerText | undefined {
  const block = parseKafkaFile(text)
    .blocks.map((item) => item.block)
    .find((item) => item.kind === 'producer');
  if (block === undefined) return undefined;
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

/** One that has no name has a format instead, or it would be taken for a row that nobody has filled in. */
export function createHeaderText(key: string, value: string, format: string): HeaderText {
  if (format === '') return key === '' ? { key, value, format: 'string' } : { key, value };
  return { key, value, format };
}

/** Ends with the separator and a newline, so that blocks can be put one after the other. */
export function writeProducerText(text: ProducerText): string {
  const lines = [
    'PRODUCER',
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
  const isLine = key === '' || fitsOnLine(key);
  return [
    isLine ? propertyLine('key', key) : formatTextPragma('key', key),
    ...propertyLine('key-format', keyFormat),
    ...propertyLine('key-schema', keySchema),
  ].flat();
}

/** As many as the line can say, from the first on, so that their order stays. */
function headerLines(headers: readonly HeaderText[]): readonly string[] {
  const named = headers.filter(({ key, format = '' }) => key !== '' || format !== '');
  const fitsInline = named.map(({ key, value, format = '' }, index) => {
    const isFirst = named.findIndex((other) => other.key === key) === index;
    return format === '' && isFirst && fitsHeadersProperty(key, value);
  });
  const inlineCount = fitsInline.includes(false) ? fitsInline.indexOf(false) : named.length;
  const line = named.slice(0, inlineCount).map(({ key, value }) => `${key}=${value}`);
  return [
    ...propertyLine('headers', line.join(', ')),
    ...named.slice(inlineCount).map(({ key, value, format = '' }) => formatHeaderPragma(key, value, format)),
  ];
}

/** Whether `headers:` says just this. */
function fitsHeadersProperty(key: string, value: string): boolean {
  if (!fitsOnLine(key) || !fitsOnLine(value)) return false;
  const [header, ...others] = readHeaders(`${key}=${value}, ${key}x=`).headers;
  return header?.key.text === key && header.value.text === value && others.length === 1;
}

function valueLines({ value, valueFormat, valueSchema }: ProducerText): readonly string[] {
  const format = [...propertyLine('value-format', valueFormat), ...propertyLine('value-schema', valueSchema)];
  if (isSafeValue(value)) {
    return [...format, ...(hasStrayLines(value) ? [''] : []), value];
  }
  // What the language would read otherwise goes out as bytes, which other tools read, too; a template cannot.
  const bytes =
    isPlainFormat(valueFormat) && value !== '' && !isTemplate(value) ? renderToBytes(value) : undefined;
  if (bytes !== undefined) return ['value-format: string(base64)', base64(bytes)];
  return [...format, formatTextPragma('value', value)];
}

/** Below an empty line, lines that look like a property or a comment are known to be meant. */
function hasStrayLines(value: string): boolean {
  const [item] = parseKafkaFile(`PRODUCER\ntopic: a\n${value}`).blocks;
  return item?.block.kind === 'producer' && strayLineProblems(item.block).length > 0;
}

function renderToBytes(value: string): Uint8Array {
  return new TextEncoder().encode(renderTemplate(parseTemplate(value), 0));
}

function propertyLine(name: string, value = ''): readonly string[] {
  return value === '' ? [] : [`${name}: ${value}`];
}

const emptyText: ProducerText = {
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

function base64(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

function fitsOnLine(text: string): boolean {
  return text === text.trim() && !/[\r\n]/.test(text);
}

/** The first line must not be a property or a comment, and no line may end the block. */
function isSafeValue(text: string): boolean {
  const looksLikeSyntax = text.startsWith('--') || isProducerProperty(text);
  return (
    text !== '' && text === text.trim() && !looksLikeSyntax && !/^###/m.test(text) && !text.includes('\r')
  );
}

function isPlainFormat(format: string): boolean {
  return format === '' || format === 'string' || format === 'string(utf8)';
}

function toTextSpan(text: string): TextSpan {
  return { text, start: 0, end: text.length };
}
