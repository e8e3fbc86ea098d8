/**
 * Converts between MessagePack and JSON. 64-bit integers keep all their digits. Binary data becomes
 * `{"base64":"…"}`, and a timestamp becomes an ISO 8601 string.
 */
import { decode, ExtData, encode } from '@msgpack/msgpack';
import { type JsonNode, type JsonValue, printJson, toJsonNode } from '../schema/exactJson.ts';

const maxDepth = 100;

/** @throws {Error} if the JSON is nested too deeply, or has an integer that needs more than 64 bits */
export function encodeMessagePack(node: JsonNode): Uint8Array {
  return encode(toPackable(node), { useBigInt64: true, maxDepth });
}

/**
 * Returns single-line JSON.
 * @throws {Error} if the bytes are not exactly one MessagePack value
 */
export function decodeMessagePack(bytes: Uint8Array): string {
  // The library allocates the declared length of each array, so a few bytes could exhaust the memory.
  if (!isMessagePack(bytes)) throw new Error('The bytes are not exactly one value.');
  return printJson(toJsonNode(toJsonValue(decode(bytes, { useBigInt64: true }), 0)));
}

/** The size of the length field of `bin`, `ext`, `str`, `array` and `map`, by their first byte. */
const lengthFieldBytes = new Map([
  ...[0xc4, 0xc7, 0xd9].map((type) => [type, 1] as const),
  ...[0xc5, 0xc8, 0xda, 0xdc, 0xde].map((type) => [type, 2] as const),
  ...[0xc6, 0xc9, 0xdb, 0xdd, 0xdf].map((type) => [type, 4] as const),
]);
/** The number of bytes that follow the first bytes 0xc7 to 0xd8, besides a length field and its content. */
const fixedBytes = [1, 1, 1, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8, 2, 3, 5, 9, 17];

/** Checks, without allocating, that the bytes are one value and contain everything that they declare. */
export function isMessagePack(bytes: Uint8Array): boolean {
  let position = 0;
  for (let remaining = 1; remaining > 0; remaining--) {
    const type = bytes[position++];
    if (type === undefined || type === 0xc1) return false;
    let length = getInlineLength(type);
    for (let count = lengthFieldBytes.get(type) ?? 0; count > 0; count--) {
      length = length * 256 + (bytes[position++] ?? 0);
    }
    if (isMapType(type)) remaining += 2 * length;
    else if (isArrayType(type)) remaining += length;
    else position += length + (fixedBytes[type - 0xc7] ?? 0);
  }
  return position === bytes.length;
}

/** Matches `fixmap`, `map 16` and `map 32`. */
function isMapType(type: number): boolean {
  return (type >= 0x80 && type <= 0x8f) || type === 0xde || type === 0xdf;
}

/** Matches `fixarray`, `array 16` and `array 32`. */
function isArrayType(type: number): boolean {
  return (type >= 0x90 && type <= 0x9f) || type === 0xdc || type === 0xdd;
}

/** Returns the length in the first byte: 4 bits for `fixmap` and `fixarray`, 5 for `fixstr`, or else 0. */
function getInlineLength(type: number): number {
  if (type >= 0x80 && type <= 0x9f) return type & 0x0f;
  if (type >= 0xa0 && type <= 0xbf) return type & 0x1f;
  return 0;
}

function toPackable(node: JsonNode): unknown {
  switch (node.type) {
    case 'null':
      return null;
    case 'array':
      return node.items.map(toPackable);
    case 'object': {
      const [first, second] = node.members;
      if (first?.name.value === 'base64' && first.value.type === 'string' && second === undefined)
        return Buffer.from(first.value.value, 'base64');
      return Object.fromEntries(node.members.map(({ name, value }) => [name.value, toPackable(value)]));
    }
    case 'number':
      return /[.eE]/.test(node.text) ? node.value : toPackableInteger(BigInt(node.text));
    default:
      return node.value;
  }
}

/** With `useBigInt64`, the library writes a number beyond 32 bits as a float, and any bigint in 8 bytes. */
function toPackableInteger(value: bigint): number | bigint {
  if (value < -(2n ** 63n) || value >= 2n ** 64n) throw new Error(`${value} needs more than 64 bits.`);
  return value >= -(2 ** 31) && value < 2 ** 32 ? Number(value) : value;
}

function toJsonValue(value: unknown, depth: number): JsonValue {
  if (depth > maxDepth) throw new Error(`The value is nested more than ${maxDepth} levels deep.`);
  if (typeof value !== 'object' || value === null) return value as JsonValue;
  if (value instanceof Date) return value.toISOString();
  if (value instanceof Uint8Array) return { base64: Buffer.from(value).toString('base64') };
  if (value instanceof ExtData) return { extension: value.type, data: toJsonValue(value.data, depth + 1) };
  if (Array.isArray(value)) return value.map((item) => toJsonValue(item, depth + 1));
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, toJsonValue(item, depth + 1)]),
  );
}
