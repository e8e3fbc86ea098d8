/** Checks a text against the format or the symbols of a type in the user's code. */
import { stringFormats } from '../../schema/jsonSchema/values.ts';
import type { PayloadSchema } from './declaredPayload.ts';

const localTime = /(?:[01]\d|2[0-3]):[0-5]\d(?::[0-5]\d(?:\.\d+)?)?/.source;
const formats: typeof stringFormats = new Map([
  ...stringFormats,
  ['local-time', { pattern: new RegExp(`^${localTime}$`), example: '12:00:00' }],
  [
    'local-date-time',
    { pattern: new RegExp(`^\\d{4}-\\d\\d-\\d\\dT${localTime}$`), example: '2025-01-31T12:00:00' },
  ],
]);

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

/** `Date` moves 30 February to March. */
function startsWithRealDate(text: string): boolean {
  return new Date(text.slice(0, 10)).getUTCDate() === Number(text.slice(8, 10));
}
