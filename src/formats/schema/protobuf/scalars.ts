/** Converts scalars to and from ProtoJSON, where 64-bit integers are strings and bytes are base64. */
import { type JsonNode, stringNode, toJsonNode } from '../exactJson.ts';
import { base64Decode, base64Encode, ScalarType } from './library.ts';

export type ProtoScalar = string | number | bigint | boolean | Uint8Array;

export function scalarNode(type: ScalarType, value: ProtoScalar): JsonNode {
  if (value instanceof Uint8Array) return stringNode(base64Encode(value));
  if (typeof value === 'bigint') return stringNode(String(value));
  return toJsonNode(type === ScalarType.FLOAT && typeof value === 'number' ? shortestFloat(value) : value);
}

const maxFloat = (2 - 2 ** -23) * 2 ** 127;

/**
 * Returns the shortest decimal that yields the same float, such as 0.1 instead of 0.10000000149011612. The
 * largest float is not shortened, because rounding it up gives a value that other parsers reject as out of
 * range.
 */
function shortestFloat(value: number): number {
  if (!Number.isFinite(value) || value === 0) return value;
  for (let digits = 6; digits < 9; digits++) {
    const rounded = Number(value.toPrecision(digits));
    if (Math.fround(rounded) === value && Math.abs(rounded) <= maxFloat) return rounded;
  }
  return value;
}

/** Returns undefined if the value does not match the type. */
export function parseScalar(type: ScalarType, node: JsonNode): ProtoScalar | undefined {
  switch (type) {
    case ScalarType.STRING:
      // A lone surrogate, such as "\ud83d", cannot be encoded in UTF-8.
      return node.type === 'string' && !/\p{Surrogate}/u.test(node.value) ? node.value : undefined;
    case ScalarType.BOOL:
      return node.type === 'boolean' ? node.value : undefined;
    case ScalarType.BYTES:
      return node.type === 'string' ? parseBase64(node.value) : undefined;
    case ScalarType.DOUBLE:
      return parseFloatingPoint(node);
    case ScalarType.FLOAT: {
      const value = parseFloatingPoint(node);
      const isTooLarge = Number.isFinite(value) && !Number.isFinite(Math.fround(value ?? 0));
      return isTooLarge ? undefined : value;
    }
    default:
      return parseInteger(type, node);
  }
}

/** Describes the expected value of a type for error messages. */
export function describeScalar(type: ScalarType): string {
  switch (type) {
    case ScalarType.STRING:
      return 'a quoted string';
    case ScalarType.BOOL:
      return 'true or false';
    case ScalarType.BYTES:
      return 'bytes as base64 in quotes';
    case ScalarType.DOUBLE:
    case ScalarType.FLOAT:
      return 'a number';
    default: {
      const [min, max] = integerRange(type);
      return `a whole number from ${min} to ${max}`;
    }
  }
}

function parseBase64(text: string): Uint8Array | undefined {
  try {
    return base64Decode(text);
  } catch {
    return undefined;
  }
}

function parseFloatingPoint(node: JsonNode): number | undefined {
  if (node.type === 'number') return Number.isFinite(Number(node.text)) ? Number(node.text) : undefined;
  if (node.type !== 'string') return undefined;
  if (/^(?:NaN|-?Infinity)$/.test(node.value)) return Number(node.value);
  const isNumber = /^-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?$/.test(node.value);
  return isNumber && Number.isFinite(Number(node.value)) ? Number(node.value) : undefined;
}

/** Parses `5` and `"5"`, and also `5.0` and `5e0`, as ProtoJSON requires. */
function parseInteger(type: ScalarType, node: JsonNode): number | bigint | undefined {
  const text = node.type === 'number' ? node.text : node.type === 'string' ? node.value : '';
  if (text.length > 100) return undefined;
  const parsed = /^-?\d+$/.test(text) ? BigInt(text) : parseFloatingPoint(node);
  if (parsed === undefined || (typeof parsed === 'number' && !Number.isInteger(parsed))) return undefined;
  const value = BigInt(parsed);
  const [min, max] = integerRange(type);
  if (value < min || value > max) return undefined;
  return max > 0xffffffffn ? value : Number(value);
}

function integerRange(type: ScalarType): readonly [min: bigint, max: bigint] {
  switch (type) {
    case ScalarType.UINT32:
    case ScalarType.FIXED32:
      return [0n, 2n ** 32n - 1n];
    case ScalarType.UINT64:
    case ScalarType.FIXED64:
      return [0n, 2n ** 64n - 1n];
    case ScalarType.INT64:
    case ScalarType.SINT64:
    case ScalarType.SFIXED64:
      return [-(2n ** 63n), 2n ** 63n - 1n];
    default:
      return [-(2n ** 31n), 2n ** 31n - 1n];
  }
}
