/** Checks a text against the format or the symbols of a type in the user's code. */
import { stringFormats } from '../../schema/jsonSchema/values.ts';
import type { PayloadSchema } from './declaredPayload.ts';
import { isTime } from './sampleTime.ts';

const localTime = /(?:[01]\d|2[0-3]):[0-5]\d(?::[0-5]\d(?:\.\d+)?)?/.source;
const formats: typeof stringFormats = new Map([
  ...stringFormats,
  ['local-time', { pattern: new RegExp(`^${localTime}$`), example: '12:00:00' }],
  [
    'local-date-time',
    { pattern: new RegExp(`^\\d{4}-\\d\\d-\\d\\dT${localTime}$`), example: '2025-01-31T12:00:00' },
  ],
]);

/** Only digits; the short groups of Java's `UUID.fromString`; Jackson's base64. */
const uuidNotations = /^(?:(?:-*[\da-f]){32}|(?=.{9,36}$)[\da-f]+(?:-[\da-f]+){4}|[a-z\d+/_-]{22}(?:==)?)$/i;
/** The prefixes and brackets that Go, Python and .NET accept in a UUID. */
const uuidDecorations = /^urn:uuid:|[{,]0x|[{}(),]/gi;

/**
 * Returns a valid example if the text does not have the standard notation of its type. A lenient
 * deserializer may still accept the text. Custom time patterns are not checked.
 */
export function findExpectedText(text: string, schema: PayloadSchema): string | undefined {
  if (schema.anyOf !== undefined) {
    const options = schema.anyOf.filter(({ type }) => type !== 'null');
    const examples = options.map((option) => findExpectedText(text, option));
    return examples.includes(undefined) ? undefined : examples[0];
  }
  if (schema.enum !== undefined)
    return schema.enum.some((symbol) => String(symbol) === text) ? undefined : schema.enum[0]?.toString();
  const format = formats.get(schema.format ?? '');
  if (format === undefined) return undefined;
  const isValid = format.pattern.test(text) && (!schema.format?.includes('date') || startsWithRealDate(text));
  return isValid ? undefined : format.example;
}

/** Returns true if even a lenient deserializer cannot read the text as the declared UUID or time. */
export function violatesFormat(text: string, schema: PayloadSchema): boolean {
  const trimmed = text.trim();
  // Jackson reads an empty text as null.
  if (trimmed === '') return false;
  if (schema.format === 'uuid') return !uuidNotations.test(trimmed.replace(uuidDecorations, ''));
  // A mapper can have any time pattern, but each time has a digit.
  return isTime(schema) && !/\d/.test(trimmed);
}

/** `Date` moves 30 February to March. */
function startsWithRealDate(text: string): boolean {
  return new Date(text.slice(0, 10)).getUTCDate() === Number(text.slice(8, 10));
}
