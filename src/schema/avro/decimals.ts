/** Avro's decimals: bytes of a whole number, and where its point stands. As text they keep every digit. */

/** More would take long to turn into text. */
export const maxDigits = 1000;

/** @returns undefined for more bytes than `maxDigits` can need */
export function formatDecimal(bytes: Buffer, scale: number): string | undefined {
  if (bytes.length > maxDigits) return undefined;
  const value =
    bytes.length === 0 ? 0n : BigInt.asIntN(bytes.length * 8, BigInt(`0x${bytes.toString('hex')}`));
  const digits = String(value < 0n ? -value : value).padStart(scale + 1, '0');
  const point = digits.length - scale;
  const text = scale === 0 ? digits : `${digits.slice(0, point)}.${digits.slice(point)}`;
  return value < 0n ? `-${text}` : text;
}

/** The number without its point; undefined for what is no such number, or has too many digits. */
export function parseDecimal(text: string, precision: number, scale: number): bigint | undefined {
  const [, sign, whole = '', fraction = ''] = /^(-?)(\d{1,1000})(?:\.(\d{1,1000}))?$/.exec(text) ?? [];
  if (sign === undefined || fraction.length > scale) return undefined;
  const digits = whole + fraction.padEnd(scale, '0');
  if (digits.replace(/^0+/, '').length > precision) return undefined;
  return BigInt(sign + digits);
}

/** As few bytes as hold the value, or exactly `size`; undefined where these are too few. */
export function decimalBytes(value: bigint, size: number | undefined): Buffer | undefined {
  let length = size ?? 1;
  while (BigInt.asIntN(length * 8, value) !== value) {
    if (size !== undefined) return undefined;
    length++;
  }
  const digits = BigInt.asUintN(length * 8, value).toString(16);
  return Buffer.from(length === 0 ? '' : digits.padStart(length * 2, '0'), 'hex');
}
