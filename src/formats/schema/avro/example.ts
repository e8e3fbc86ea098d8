/**
 * Creates a minimal valid example: it uses defaults, the first non-null branch of a union and one item per
 * array. Recursion stops as early as possible.
 */
import { arrayNode, type JsonNode, numberNode, objectNode, stringNode, toJsonNode } from '../exactJson.ts';
import { SchemaError } from '../schema.ts';
import { decodeAvro } from './decode.ts';
import { AvroEncoder } from './encode.ts';
import { sampleTime } from './times.ts';
import type { AvroField, AvroPrimitive, AvroRecord, AvroType } from './types.ts';

/** @throws {SchemaError} If no valid value exists, or if it would be too large. */
export function createAvroExample(type: AvroType): JsonNode {
  try {
    const example = new ExampleBuilder().build(type);
    if (example === undefined) throw new SchemaError('would be infinitely recursive');
    return example;
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error;
    throw new SchemaError(`Avro: an example ${error.message}.`);
  }
}

/** A larger example would not be readable. */
const maxNodes = 10_000;
const maxNestedRecords = 50;

class ExampleBuilder {
  readonly #encoder = new AvroEncoder();
  readonly #enclosingRecords = new Set<AvroRecord>();
  #nodeCount = 0;

  /** Returns undefined if a record would contain itself infinitely. */
  build(type: AvroType): JsonNode | undefined {
    if (++this.#nodeCount > maxNodes) throw new SchemaError(`would have more than ${maxNodes} values`);
    switch (type.type) {
      case 'array': {
        const item = this.build(type.items);
        return arrayNode(item === undefined ? [] : [item]);
      }
      case 'map': {
        const value = this.build(type.values);
        return objectNode(value === undefined ? [] : [{ name: stringNode('key'), value }]);
      }
      case 'record':
        return this.#buildRecord(type);
      case 'union': {
        const nullsLast = type.branches.toSorted(
          (a, b) => Number(a.type === 'null') - Number(b.type === 'null'),
        );
        for (const branch of nullsLast) {
          const value = this.build(branch);
          if (value !== undefined) return this.#encoder.wrapUnionValue(type, branch, value);
        }
        return undefined;
      }
      case 'enum':
        return type.symbols[0] === undefined ? undefined : stringNode(type.symbols[0]);
      case 'fixed':
        if (type.size > maxNodes) throw new SchemaError(`would have ${type.size} bytes in ${type.name}`);
        return decodeAvro(type, new Uint8Array(type.size));
      default:
        return primitiveExample(type);
    }
  }

  #buildRecord(type: AvroRecord): JsonNode | undefined {
    if (this.#enclosingRecords.has(type)) return undefined;
    if (this.#enclosingRecords.size > maxNestedRecords)
      throw new SchemaError(`would have more than ${maxNestedRecords} nested records`);
    this.#enclosingRecords.add(type);
    const values = type.fields.map((field) => this.#defaultValue(field) ?? this.build(field.type));
    this.#enclosingRecords.delete(type);
    const members = type.fields.flatMap(({ name }, index) => {
      const value = values[index];
      return value === undefined ? [] : [{ name: stringNode(name), value }];
    });
    return members.length < type.fields.length ? undefined : objectNode(members);
  }

  /**
   * Returns a field's default in the JSON form of decoded messages. That form can differ from the default in
   * the schema, where decimals are written as bytes and dates as numbers.
   */
  #defaultValue(field: AvroField): JsonNode | undefined {
    const bytes = field.default && this.#encoder.encodeDefault(field.type, field.default);
    return bytes && decodeAvro(field.type, bytes);
  }
}

function primitiveExample(primitive: AvroPrimitive): JsonNode {
  const { type, logical } = primitive;
  const time = sampleTime(logical);
  if (time !== undefined) return stringNode(time);
  switch (type) {
    case 'null':
      return toJsonNode(null);
    case 'boolean':
      return toJsonNode(false);
    case 'string':
      return stringNode(logical?.name === 'uuid' ? '00000000-0000-0000-0000-000000000000' : '');
    case 'bytes':
      return decodeAvro(primitive, new Uint8Array(1));
    default:
      return numberNode(0);
  }
}
