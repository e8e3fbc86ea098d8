/**
 * Creates a plausible value for a declared type. A template is used only where each of its results satisfies
 * the field's constraints.
 */
import { findFieldTemplates, toSnakeCase } from '../../kafkaFile/fieldTemplates.ts';
import { escapeTemplate } from '../../kafkaFile/literal.ts';
import { parseTemplate } from '../../kafkaFile/template.ts';
import { createPatternExample } from '../../schema/jsonSchema/patternExample.ts';
import type { PayloadSchema } from './declaredPayload.ts';
import { createSampleTime } from './sampleTime.ts';

/** A scalar is its JSON text, which can contain templates. */
export type SampleValue = string | readonly SampleValue[] | SampleObject;
export type SampleObject = Map<string, SampleValue>;

const maxStringLength = 1_000;
/** A list with a minimum size is cut at this length of text, because nested lists multiply. */
const maxListLength = 20_000;
/** No template for a name returns a shorter or a longer text. */
const templateLengths = { min: 2, max: 64 } as const;
const uuidLength = 36;

const textsByFormat: ReadonlyMap<string | undefined, string> = new Map([
  ['uuid', '{{string.uuid}}'],
  ['email', '{{internet.exampleEmail}}'],
  ['uri', 'https://example.com/'],
  ['duration', 'PT30S'],
  ['byte', 'dGVzdA=='],
]);

/** The usual values of numbers, by field name. */
const numberRanges: readonly (readonly [names: RegExp, min: number, max: number])[] = [
  [/(^|_)id$/, 1, 100_000],
  [/(^|_)(amount|price|total|cost|balance)(_|$)/, 10, 99],
  [/(^|_)version$/, 1, 1],
  [/(^|_)age$/, 20, 60],
  [/(^|_)year$/, 2020, 2025],
  [/(?:)/, 1, 5],
];
/** Other names, such as `responseTime`, are often durations in a 32-bit field. */
const epochNames = /_at$|(^|_)(timestamp|ts)$|^(event|created?|updated?)_time$/;

/** Returns undefined if the type is unknown. */
export function createSampleValue(schema: PayloadSchema, name: string, now: number): SampleValue | undefined {
  if (schema['x-unknown']) return undefined;
  if (schema.enum !== undefined) return createSymbol(schema.enum);
  const { anyOf, ...constraints } = schema;
  if (anyOf !== undefined) {
    const option = anyOf.find((candidate) => candidate.type !== 'null' && !candidate['x-unknown']);
    return option && createSampleValue({ ...option, ...constraints }, name, now);
  }
  switch (schema.type) {
    case 'object':
      return createObject(schema, now);
    case 'array':
      return createList(schema, name, now);
    case 'string':
      return createString(schema, name, now);
    case 'integer':
    case 'number':
      return createNumber(schema, name);
    case 'boolean':
      return String(!/delete|cancel|fail|error|disabled/i.test(name));
    case 'null':
      return 'null';
    default:
      return new Map();
  }
}

/** Prints the value on one line if `indent` is undefined. */
export function printSampleValue(value: SampleValue, indent?: string): string {
  if (typeof value === 'string') return value;
  const inner = indent === undefined ? undefined : `${indent}  `;
  const items =
    value instanceof Map
      ? [...value].map(([name, member]) => `${toLiteral(name)}: ${printSampleValue(member, inner)}`)
      : value.map((item) => printSampleValue(item, inner));
  const [open, close] = value instanceof Map ? '{}' : '[]';
  if (inner === undefined || items.length === 0) return `${open}${items.join(', ')}${close}`;
  return `${open}\n${inner}${items.join(`,\n${inner}`)}\n${indent}${close}`;
}

function toLiteral(value: string | number | boolean): string {
  return escapeTemplate(JSON.stringify(value));
}

/** Skips a placeholder such as `UNKNOWN`, which a listener often ignores. */
function createSymbol(symbols: NonNullable<PayloadSchema['enum']>): string | undefined {
  const symbol = symbols.find((candidate) => !/unknown|unspecified/i.test(String(candidate))) ?? symbols[0];
  return symbol === undefined ? undefined : toLiteral(symbol);
}

function createObject(schema: PayloadSchema, now: number): SampleObject {
  const { title = '', properties = {}, required = [], additionalProperties } = schema;
  const members: SampleObject = new Map();
  for (const [name, field] of Object.entries(properties)) {
    const meaning = name.toLowerCase() === 'name' && /product|item/i.test(title) ? 'productName' : name;
    const value = createSampleValue(field, meaning, now);
    if (value !== undefined || required.includes(name)) members.set(name, value ?? new Map());
  }
  if (typeof additionalProperties !== 'object') return members;
  const key = createSampleValue(schema['x-key'] ?? { type: 'string' }, 'key', now);
  const value = createSampleValue({ type: 'string', ...additionalProperties }, 'value', now);
  if (typeof key === 'string' && value !== undefined) members.set(toMapKey(key, schema['x-key']), value);
  return members;
}

/** A name is printed as a literal, so it cannot be a template. */
function toMapKey(sample: string, schema: PayloadSchema | undefined): string {
  if (!sample.includes('{{')) return String(JSON.parse(sample));
  if (schema?.format === 'uuid') return '5f0c1c0e-8a4b-4c1d-9e2f-3a6b7c8d9e0f';
  return schema?.format === 'date-time' ? '2025-01-31T12:00:00Z' : '1';
}

function createList(schema: PayloadSchema, name: string, now: number): SampleValue {
  const { items = {}, minItems = 1, maxItems = 1 } = schema;
  const item = createSampleValue(items, name.replace(/s$/, ''), now);
  if (item === undefined || maxItems === 0) return [];
  const length = Math.min(minItems, maxListLength / printSampleValue(item).length);
  return Array.from({ length: Math.max(1, length) }, () => item);
}

/** Quotes JSON as a string. The templates in it are not escaped, because they are replaced first. */
export function quoteJson(json: string): string {
  const escapeText = (text: string): string => JSON.stringify(text).slice(1, -1);
  let result = '';
  let offset = 0;
  for (const { start, end } of parseTemplate(json).calls) {
    result += escapeText(json.slice(offset, start)) + json.slice(start, end);
    offset = end;
  }
  return `"${result}${escapeText(json.slice(offset))}"`;
}

function createString(schema: PayloadSchema, name: string, now: number): string {
  if (schema.contentSchema !== undefined)
    return quoteJson(printSampleValue(createSampleValue(schema.contentSchema, name, now) ?? new Map()));
  const { format, pattern, maxLength = maxStringLength } = schema;
  const minLength = Math.min(schema.minLength ?? 0, maxStringLength);
  const time = createSampleTime(schema, name, now);
  if (time !== undefined) return JSON.stringify(time);
  if (format === 'decimal') return `"${createNumber(schema, name)}"`;
  if (format === 'email' && maxLength < templateLengths.max) return '"a@example.com"';
  if (textsByFormat.has(format)) return `"${textsByFormat.get(format)}"`;
  if (pattern !== undefined) return toLiteral(createPatternExample(pattern, Math.max(1, minLength)));
  const fits = (min: number, max = min): boolean => minLength <= min && max <= maxLength;
  const suggestion = findFieldTemplates(name).find(({ template, sample }) => {
    if (!sample.startsWith('"')) return false;
    const hasFixedLength = template === sample || template.includes('{{string.');
    return hasFixedLength ? fits(sample.length - 2) : fits(templateLengths.min, templateLengths.max);
  });
  if (suggestion !== undefined) return suggestion.template;
  const words = toSnakeCase(name);
  if (/(^|_)id$/.test(words))
    return `"{{string.alphanumeric(${Math.max(minLength, Math.min(maxLength, uuidLength))})}}"`;
  return toLiteral(`test-${words.replaceAll('_', '-')}`.padEnd(minLength, 'x').slice(0, maxLength));
}

function createNumber(schema: PayloadSchema, name: string): string {
  const { minimum = -Infinity, maximum = Infinity, multipleOf } = schema;
  const { exclusiveMinimum = -Infinity, exclusiveMaximum = Infinity } = schema;
  const low = Math.max(Math.ceil(minimum), Math.floor(exclusiveMinimum) + 1);
  const high = Math.min(Math.floor(maximum), Math.ceil(exclusiveMaximum) - 1);
  if (low > high)
    return String((Math.max(minimum, exclusiveMinimum) + Math.min(maximum, exclusiveMaximum)) / 2);
  const words = toSnakeCase(name);
  if (epochNames.test(words) && high > Number.MAX_SAFE_INTEGER) return '{{$timestamp}}';
  const [, usualMin = 1, usualMax = 1] = numberRanges.find(([names]) => names.test(words)) ?? [];
  const min = Math.min(Math.max(usualMin, low), high);
  const max = Math.min(min + usualMax - usualMin, high);
  if (multipleOf !== undefined && multipleOf > 0) {
    const above = Math.ceil(min / multipleOf) * multipleOf;
    return String(Number((above > high ? above - multipleOf : above).toPrecision(15)));
  }
  return min === max ? String(min) : `{{number.int({"min":${min},"max":${max}})}}`;
}
