/**
 * Decodes Avro bytes to a JSON tree. Malformed bytes, or bytes from another schema, cause an error that names
 * the field.
 */
import {
  arrayNode,
  type JsonMember,
  type JsonNode,
  numberNode,
  objectNode,
  stringNode,
  toJsonNode,
} from '../exactJson.ts';
import { SchemaError, schemaLimits } from '../schema.ts';
import { AvroReader } from './bytes.ts';
import { formatDecimal } from './decimals.ts';
import { AvroEncoder } from './encode.ts';
import { roundingLoss, shortestFloat } from './rounding.ts';
import { formatTime } from './times.ts';
import type { AvroFixed, AvroPrimitive, AvroRecord, AvroType, AvroUnion } from './types.ts';
import { isVariableScaleDecimal, withDecimalMember } from './variableScaleDecimal.ts';

/** @throws {SchemaError} */
export function decodeAvro(type: AvroType, bytes: Uint8Array): JsonNode {
  return new AvroDecoder(bytes).decode(type);
}

class AvroDecoder {
  readonly #reader: AvroReader;
  readonly #encoder = new AvroEncoder();
  /** The field names, map keys and array indexes that lead to the current value. */
  readonly #path: (string | number)[] = [];
  #nodeCount = 0;
  /** Counts the large floats and doubles that are printed as a nearby integer. */
  #roundedCount = 0;

  constructor(bytes: Uint8Array) {
    this.#reader = new AvroReader(bytes);
  }

  decode(type: AvroType): JsonNode {
    try {
      const node = this.#read(type);
      const { remaining } = this.#reader;
      if (remaining > 0) throw new SchemaError(`has extra bytes at the end: ${remaining}`);
      return node;
    } catch (error) {
      if (!(error instanceof SchemaError)) throw error;
      throw new SchemaError(`Avro: ${this.#formatPath()} ${error.message}.`);
    }
  }

  #read(type: AvroType): JsonNode {
    if (++this.#nodeCount > schemaLimits.nodes)
      throw new SchemaError(`has more than ${schemaLimits.nodes} values`);
    switch (type.type) {
      case 'array': {
        const items: JsonNode[] = [];
        this.#readBlocks(() => items.push(this.#readAt(items.length, type.items)));
        return arrayNode(items);
      }
      case 'map': {
        const members: JsonMember[] = [];
        this.#readBlocks(() => {
          const key = this.#reader.text();
          members.push({ name: stringNode(key), value: this.#readAt(key, type.values) });
        });
        return objectNode(members);
      }
      case 'record':
        return this.#readRecord(type);
      case 'union':
        return this.#readUnion(type);
      case 'enum': {
        const index = this.#reader.int();
        const symbol = type.symbols[index];
        if (symbol === undefined)
          throw new SchemaError(`has symbol ${index}, which ${type.name} does not have`);
        return stringNode(symbol);
      }
      case 'fixed': {
        const start = this.#reader.skip(type.size);
        return bytesNode(type, this.#reader.buffer.subarray(start, start + type.size));
      }
      default:
        return this.#readPrimitive(type);
    }
  }

  #readPrimitive(type: AvroPrimitive): JsonNode {
    const reader = this.#reader;
    switch (type.type) {
      case 'null':
        return toJsonNode(null);
      case 'boolean': {
        const byte = reader.byte();
        if (byte > 1) throw new SchemaError(`has byte ${byte} for a boolean, which must be 0 or 1`);
        return toJsonNode(byte === 1);
      }
      case 'int':
      case 'long': {
        const number = type.type === 'int' ? reader.int() : reader.long();
        const time = type.logical && formatTime(number, type.logical);
        return time === undefined ? numberNode(number) : stringNode(time);
      }
      case 'float':
        return this.#floatNode(type, shortestFloat(reader.buffer.readFloatLE(reader.skip(4))));
      case 'double':
        return this.#floatNode(type, reader.buffer.readDoubleLE(reader.skip(8)));
      case 'bytes':
        return bytesNode(type, reader.bytes());
      case 'string':
        return stringNode(reader.text());
    }
  }

  #floatNode(type: AvroPrimitive, value: number): JsonNode {
    const node = numberNode(value);
    if (Math.abs(value) > 2 ** 24 && roundingLoss(type, node) > 0) this.#roundedCount++;
    return node;
  }

  #readRecord(type: AvroRecord): JsonNode {
    const record = objectNode(
      type.fields.map((field) => ({
        name: stringNode(field.name),
        value: this.#readAt(field.name, field.type),
      })),
    );
    return isVariableScaleDecimal(type) ? withDecimalMember(record) : record;
  }

  #readUnion(type: AvroUnion): JsonNode {
    const index = this.#reader.int();
    const branch = type.branches[index];
    if (branch === undefined) {
      throw new SchemaError(`has union index ${index}, but the branch count is ${type.branches.length}`);
    }
    const roundedBefore = this.#roundedCount;
    const node = this.#read(branch);
    return this.#encoder.wrapUnionValue(type, branch, node, this.#roundedCount > roundedBefore);
  }

  #readAt(segment: string | number, type: AvroType): JsonNode {
    if (this.#path.length >= schemaLimits.depth)
      throw new SchemaError(`has more than ${schemaLimits.depth} levels`);
    this.#path.push(segment);
    const node = this.#read(type);
    this.#path.pop();
    return node;
  }

  /**
   * Reads an array or map. Avro encodes it as a series of blocks, and each block starts with its item count.
   * A count of 0 ends the series.
   */
  #readBlocks(readItem: () => void): void {
    let total = 0;
    for (;;) {
      let count = Number(this.#reader.long());
      if (count === 0) return;
      if (count < 0) {
        count = -count;
        // Ignore the block's size in bytes, which is only needed to skip the block.
        this.#reader.long();
      }
      total += count;
      if (total > schemaLimits.items) throw new SchemaError(`has more than ${schemaLimits.items} items`);
      for (; count > 0; count--) readItem();
    }
  }

  /** Formats the current path, such as `customer.tags[3]`. */
  #formatPath(): string {
    const path = this.#path
      .map((segment) => (typeof segment === 'number' ? `[${segment}]` : `.${segment}`))
      .join('');
    const trimmed = path.startsWith('.') ? path.slice(1) : path;
    return trimmed === '' ? 'the value' : trimmed.slice(0, 200);
  }
}

/** Converts bytes to JSON. Without a logical type, each byte is one character, as in Avro's JSON encoding. */
function bytesNode(type: AvroPrimitive | AvroFixed, bytes: Buffer): JsonNode {
  if (type.logical?.name === 'uuid') {
    return stringNode(bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'));
  }
  if (type.logical?.name !== 'decimal') return stringNode(bytes.toString('latin1'));
  const decimal = formatDecimal(bytes, type.logical.scale);
  if (decimal === undefined)
    throw new SchemaError(`is a decimal of ${bytes.length} bytes, which is too long`);
  return stringNode(decimal);
}
