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
  if (scale < 0) return String(value * 10n ** BigInt(-scale));
  const digits = String(value < 0n ? -value : value).padStart(scale + 1, '0');
  const pointIndex = digits.length - scale;
  const text = scale === 0 ? digits : `${digits.slice(0, pointIndex)}.${digits.slice(pointIndex)}`;
  return value < 0n ? `-${text}` : text;
}

/**
 * Writes a number without an exponent: `1.50e1` is `15.0`. Returns undefined if the text is not a number, or
 * if its exponent is beyond `maxDigits`.
 */
export function plainDigits(text: string): string | undefined {
  const [, sign, whole = '', fraction = '', exponent] =
    /^(-?)(\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/i.exec(text) ?? [];
  const shift = Number(exponent ?? 0);
  if (sign === undefined || Math.abs(shift) > maxDigits) return undefined;
  const scale = Math.max(0, fraction.length - shift);
  const digits = (whole + fraction.padEnd(shift, '0')).replace(/^0+/, '').padStart(scale + 1, '0');
  return scale === 0 ? sign + digits : `${sign}${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
}

/** Returns the same text for every spelling of a number: no exponent, and no trailing zeros in a fraction. */
export function normalizeNumber(text: string): string | undefined {
  const [whole, fraction = ''] = plainDigits(text)?.split('.') ?? [];
  const length = [...fraction].findLastIndex((digit) => digit !== '0') + 1;
  if (length > 0) return `${whole}.${fraction.slice(0, length)}`;
  return whole === '-0' ? '0' : whole;
}

export function isSameNumber(a: string, b: string): boolean {
  return a === b || (normalizeNumber(a) ?? a) === normalizeNumber(b);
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
