/**
 * Checks on single JSON values: exact equality, exact multiples, and the string formats that Eddy validates.
 */
import type { JsonNode, JsonNumber } from '../exactJson.ts';

/**
 * Returns a key that is the same for equal values. `1.0` equals `1`, and the order of properties is ignored.
 */
export function equalityKey(node: JsonNode): string {
  switch (node.type) {
    case 'null':
      return 'null';
    case 'number':
      return toDecimal(node).join('e');
    case 'array':
      return `[${node.items.map(equalityKey)}]`;
    case 'object':
      return `{${node.members.map(({ name, value }) => `${equalityKey(name)}:${equalityKey(value)}`).sort()}}`;
    default:
      return JSON.stringify(node.value);
  }
}

export function jsonSchemaType(node: JsonNode): string {
  return node.type === 'number' && toDecimal(node)[1] >= 0 ? 'integer' : node.type;
}

export function isMultiple(value: JsonNumber, divisor: JsonNumber): boolean {
  const [digits, exponent] = toDecimal(value);
  const [step, stepExponent] = toDecimal(divisor);
  // Limit the power of ten, to keep the bigint small. Once the exponent exceeds the bit length of the
  // divisor, a higher exponent cannot change the result.
  const zeros = Math.min(exponent - stepExponent, 4 * divisor.text.length);
  return digits === 0n || (zeros >= 0 && (digits * 10n ** BigInt(zeros)) % step === 0n);
}

/** Splits a number into digits without trailing zeros and an exponent. */
function toDecimal({ text }: JsonNumber): readonly [digits: bigint, exponent: number] {
  const [mantissa = '', power = '0'] = text.split(/e/i);
  const [whole = '', fraction = ''] = mantissa.split('.');
  const digits = /^.*[1-9]/.exec(whole + fraction)?.[0];
  return digits === undefined ? [0n, 0] : [BigInt(digits), Number(power) + whole.length - digits.length];
}

const date = /\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])/.source;
const time = /([01]\d|2[0-3]):[0-5]\d:([0-5]\d|60)(\.\d+)?(Z|[+-]\d\d:\d\d)/.source;

/** The validated formats. All others are treated as annotations. */
export const stringFormats: ReadonlyMap<string, { readonly pattern: RegExp; readonly example: string }> =
  new Map([
    ['date', { pattern: new RegExp(`^${date}$`), example: '2025-01-31' }],
    ['time', { pattern: new RegExp(`^${time}$`, 'i'), example: '12:00:00Z' }],
    ['date-time', { pattern: new RegExp(`^${date}T${time}$`, 'i'), example: '2025-01-31T12:00:00Z' }],
    ['email', { pattern: /^[^@]+@[^@\s]+$/, example: 'name@example.com' }],
    ['uri', { pattern: /^[a-z][a-z\d+.-]*:\S*$/i, example: 'https://example.com' }],
    [
      'uuid',
      {
        pattern: /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i,
        example: '00000000-0000-4000-8000-000000000000',
      },
    ],
  ]);
