/**
 * Converts Avro decimals, which are an unscaled integer and a scale, to and from text without losing digits.
 */

/** Larger numbers are too slow to convert to text. */
export const maxDigits = 1000;

/** Formats a decimal. Returns undefined if it has more than `maxDigits` bytes. */
export function formatDecimal(bytes: Buffer, scale: number): string | undefined {
  if (bytes.length > maxDigits) return undefined;
  const value =
    bytes.length === 0 ? 0n : BigInt.asIntN(bytes.length * 8, BigInt(`0x${bytes.toString('hex')}`));
  const digits = String(value < 0n ? -value : value).padStart(scale + 1, '0');
  const pointIndex = digits.length - scale;
  const text = scale === 0 ? digits : `${digits.slice(0, pointIndex)}.${digits.slice(pointIndex)}`;
  return value < 0n ? `-${text}` : text;
}

/** Returns the unscaled value. Returns undefined if the text is not a decimal or has too many digits. */
export function parseDecimal(text: string, precision: number, scale: number): bigint | undefined {
  const [, sign, whole = '', fraction = ''] = /^(-?)(\d{1,1000})(?:\.(\d{1,1000}))?$/.exec(text) ?? [];
  if (sign === undefined || fraction.length > scale) return undefined;
  const digits = whole + fraction.padEnd(scale, '0');
  if (digits.replace(/^0+/, '').length > precision) return undefined;
  return BigInt(sign + digits);
}

/**
 * Encodes a value in as few bytes as possible, or in exactly `size` bytes. Returns undefined if it does not
 * fit.
 */
export function decimalBytes(value: bigint, size: number | undefined): Buffer | undefined {
  let length = size ?? 1;
  while (BigInt.asIntN(length * 8, value) !== value) {
    if (size !== undefined) return undefined;
    length++;
  }
  const digits = BigInt.asUintN(length * 8, value).toString(16);
  return Buffer.from(length === 0 ? '' : digits.padStart(length * 2, '0'), 'hex');
}
