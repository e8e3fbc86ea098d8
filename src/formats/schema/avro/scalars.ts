/** Encodes scalar JSON values as Avro bytes. */
import { isUuid } from '../../../base/text/isUuid.ts';
import type { JsonNode } from '../exactJson.ts';
import type { AvroWriter } from './bytes.ts';
import { decimalBytes, normalizeNumber, parseDecimal } from './decimals.ts';
import { parseTime, sampleTime } from './times.ts';
import type { AvroEnum, AvroFixed, AvroPrimitive, LogicalType } from './types.ts';

export type AvroScalar = AvroPrimitive | AvroEnum | AvroFixed;

/**
 * Writes a scalar value.
 * @param inDefault True if the value is part of a field's default. Defaults do not use logical types.
 * @returns A description of the expected value if the node does not match. Nothing is written in that case.
 */
export function writeScalar(
  writer: AvroWriter,
  type: AvroScalar,
  node: JsonNode,
  inDefault: boolean,
): string | undefined {
  const logical = 'logical' in type && !inDefault ? type.logical : undefined;
  switch (type.type) {
    case 'null':
      return node.type === 'null' ? undefined : 'null';
    case 'boolean':
      if (node.type !== 'boolean') return 'true or false';
      writer.byte(node.value ? 1 : 0);
      return undefined;
    case 'int':
      return writeInteger(writer, 32, logical, node);
    case 'long':
      return writeInteger(writer, 64, logical, node);
    case 'float':
    case 'double':
      return writeFloatingPoint(writer, type.type, node);
    case 'string':
      return writeText(writer, logical, node);
    case 'enum': {
      const index = node.type === 'string' ? type.indexes.get(node.value) : undefined;
      if (index === undefined) return formatAlternatives(type.symbols, JSON.stringify);
      writer.long(index);
      return undefined;
    }
    case 'bytes':
    case 'fixed': {
      const size = type.type === 'fixed' ? type.size : undefined;
      const bytes = toBytes(node, logical, size);
      if (typeof bytes === 'string') return bytes;
      if (size === undefined) writer.bytes(bytes);
      else writer.fixed(bytes);
      return undefined;
    }
  }
}

/** Reads a floating-point value. NaN and the infinities are strings, because JSON has no numbers for them. */
export function parseFloatNode(node: JsonNode): number | undefined {
  if (node.type === 'number') return Number(node.value);
  const isSpecial = node.type === 'string' && /^(NaN|-?Infinity)$/.test(node.value);
  return isSpecial ? Number(node.value) : undefined;
}

/** Formats a list such as `"A", "B" or "C"`. */
export function formatAlternatives(
  names: readonly string[],
  format = (name: string): string => name,
): string {
  const listed = names.slice(0, 10).map(format);
  const last = names.length > listed.length ? `${names.length - listed.length} others` : listed.pop();
  return listed.length === 0 ? `${last}` : `${listed.join(', ')} or ${last}`;
}

/** Integers that are in range because of their length. */
const shortInt = /^-?\d{1,9}$/;
const shortLong = /^-?\d{1,15}$/;

function writeInteger(
  writer: AvroWriter,
  bits: 32 | 64,
  logical: LogicalType | undefined,
  node: JsonNode,
): string | undefined {
  // Most integers need no bigint.
  if (node.type === 'number' && (bits === 32 ? shortInt : shortLong).test(node.text)) {
    writer.long(node.value);
    return undefined;
  }
  let value: bigint | undefined;
  if (node.type === 'string' && logical !== undefined) value = parseTime(node.value, logical);
  else if (node.type === 'number') value = parseInteger(node.text);
  if (value !== undefined && BigInt.asIntN(bits, value) === value) {
    writer.long(value);
    return undefined;
  }
  const sample = sampleTime(logical);
  return sample === undefined ? `a whole number of at most ${bits} bits` : `a time such as "${sample}"`;
}

function writeFloatingPoint(
  writer: AvroWriter,
  type: 'float' | 'double',
  node: JsonNode,
): string | undefined {
  const value = parseFloatNode(node);
  const stored = value !== undefined && type === 'float' ? Math.fround(value) : value;
  if (stored === undefined || (node.type === 'number' && !Number.isFinite(stored))) {
    return `a number that fits a ${type}`;
  }
  writer[type](stored);
  return undefined;
}

function writeText(writer: AvroWriter, logical: LogicalType | undefined, node: JsonNode): string | undefined {
  if (node.type !== 'string') return 'text in double quotes';
  if (logical !== undefined && !isUuid(node.value)) return 'a UUID';
  if (/\p{Surrogate}/u.test(node.value)) return 'text without unpaired surrogates';
  writer.text(node.value);
  return undefined;
}

/**
 * Returns the bytes, or a description of the expected value.
 * @param size The size, if the type is `fixed`.
 */
function toBytes(
  node: JsonNode,
  logical: LogicalType | undefined,
  size: number | undefined,
): Buffer | string {
  if (logical?.name === 'decimal') {
    const { precision, scale } = logical;
    const text =
      node.type === 'number' ? (normalizeNumber(node.text) ?? '') : node.type === 'string' ? node.value : '';
    const value = parseDecimal(text, precision, scale);
    const bytes = value === undefined ? undefined : decimalBytes(value, size);
    return bytes ?? `a decimal number with at most ${precision} digits, ${scale} of them after the point`;
  }
  if (logical?.name === 'uuid') {
    const isUuidText = node.type === 'string' && isUuid(node.value);
    return isUuidText ? Buffer.from(node.value.replaceAll('-', ''), 'hex') : 'a UUID';
  }
  const isBytes = node.type === 'string' && !/[^\0-\xff]/.test(node.value);
  if (isBytes && (size === undefined || size === node.value.length)) return Buffer.from(node.value, 'latin1');
  return `${size === undefined ? 'bytes' : `${size} bytes`} as text: a character from \\u0000 to \\u00ff for each`;
}

/** Reads the source text, because the nearest double can be an integer although the number is not. */
function parseInteger(text: string): bigint | undefined {
  const digits = /[.eE]/.test(text) ? normalizeNumber(text) : text;
  return digits === undefined || digits.includes('.') ? undefined : BigInt(digits);
}
