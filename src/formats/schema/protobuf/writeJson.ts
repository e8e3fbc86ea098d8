/**
 * Converts a message to ProtoJSON. Fields are written in schema order. A field that does not track presence
 * is written even if it has its default value. Unknown fields are counted, and an `Any` of an unknown type
 * keeps its raw bytes.
 */
import {
  arrayNode,
  type JsonMember,
  type JsonNode,
  objectNode,
  stringNode,
  toJsonNode,
} from '../exactJson.ts';
import { SchemaError, schemaLimits } from '../schema.ts';
import type { AnyType, AnyTypeFinder } from './anyTypes.ts';
import {
  type DescEnum,
  type DescField,
  type DescMessage,
  fromBinary,
  FeatureSet_FieldPresence as Presence,
  type ReflectMessage,
  type Registry,
  reflect,
  ScalarType,
  toJson,
} from './library.ts';
import { type ProtoScalar, scalarNode } from './scalars.ts';
import { getJsonForm, typeNameFromUrl, wellKnownTypes } from './wellKnown.ts';

export class ProtoJsonWriter {
  /** The types of the file that defines the current message. */
  #registry: Registry;
  readonly #findAnyType: AnyTypeFinder;
  #nodeCount = 0;
  /** The number of fields that the schema does not define. */
  unknownFieldCount = 0;

  constructor(registry: Registry, findAnyType: AnyTypeFinder) {
    this.#registry = registry;
    this.#findAnyType = findAnyType;
  }

  /** @throws {SchemaError} If the value exceeds the depth or size limit. */
  message(message: ReflectMessage, depth = 0): JsonNode {
    this.#checkLimits(depth);
    switch (getJsonForm(message.desc)) {
      case 'any':
        return this.#writeAny(message, depth);
      case 'text':
        return textNode(message) ?? this.#writeFields(message, depth);
      case 'wrapper':
      case 'list':
        return this.#writeOnlyField(message, depth) ?? toJsonNode(null);
      case 'value':
        return this.#writeValueMessage(message, depth);
      case 'struct':
        return this.#writeOnlyField(message, depth) ?? objectNode([]);
      default:
        return this.#writeFields(message, depth);
    }
  }

  #checkLimits(depth: number): void {
    if (depth > schemaLimits.depth)
      throw new SchemaError(`The value has more than ${schemaLimits.depth} levels.`);
    if (++this.#nodeCount > schemaLimits.nodes)
      throw new SchemaError(`The value has more than ${schemaLimits.nodes} parts.`);
  }

  #writeFields(message: ReflectMessage, depth: number): JsonNode {
    return objectNode(this.#writeMembers(message, depth));
  }

  #writeMembers(message: ReflectMessage, depth: number): readonly JsonMember[] {
    const members: JsonMember[] = [];
    for (const field of message.fields) {
      if (!shouldWrite(message, field)) continue;
      members.push({ name: stringNode(field.jsonName), value: this.#writeField(message, field, depth) });
    }
    if (message.message.$unknown !== undefined) members.push(...this.#writeExtensions(message));
    return members;
  }

  #writeOnlyField(message: ReflectMessage, depth: number): JsonNode | undefined {
    const [field] = message.fields;
    return field && this.#writeField(message, field, depth);
  }

  #writeField(message: ReflectMessage, field: DescField, depth: number): JsonNode {
    switch (field.fieldKind) {
      case 'list': {
        const items = Array.from(message.get(field), (item) => this.#writeSingleValue(field, item, depth));
        return arrayNode(items);
      }
      case 'map':
        return objectNode(
          Array.from(message.get(field), ([key, value]) => ({
            name: stringNode(String(key)),
            value: this.#writeSingleValue(field, value, depth),
          })),
        );
      default:
        return this.#writeSingleValue(field, message.get(field), depth);
    }
  }

  /** Converts one value. The casts are safe because the library checks field types at run time. */
  #writeSingleValue(field: DescField, value: unknown, depth: number): JsonNode {
    if (field.message !== undefined) return this.message(value as ReflectMessage, depth + 1);
    this.#checkLimits(depth);
    if (field.enum !== undefined) return enumNode(field.enum, value as number);
    return scalarNode(field.scalar as ScalarType, value as ProtoScalar);
  }

  /** Converts a `google.protobuf.Value`, using the field that is set. */
  #writeValueMessage(message: ReflectMessage, depth: number): JsonNode {
    const field = message.fields.find((candidate) => message.isSet(candidate));
    return field === undefined ? toJsonNode(null) : this.#writeField(message, field, depth);
  }

  #writeAny(message: ReflectMessage, depth: number): JsonNode {
    const [url, bytes] = message.fields.map((field) => message.get(field)) as [string, Uint8Array];
    if (url === '' && bytes.length === 0) return objectNode([]);
    const type = { name: stringNode('@type'), value: stringNode(url) };
    const name = typeNameFromUrl(url);
    const desc = this.#registry.getMessage(name) ?? wellKnownTypes.getMessage(name);
    const members = desc
      ? this.#writePacked(desc, bytes, depth)
      : this.#writeForeign(this.#findAnyType(name), bytes, depth);
    return objectNode([
      type,
      ...(members ?? [{ name: stringNode('value'), value: scalarNode(ScalarType.BYTES, bytes) }]),
    ]);
  }

  /** Converts the message in an `Any`. */
  #writePacked(desc: DescMessage, bytes: Uint8Array, depth: number): readonly JsonMember[] {
    const inner = reflect(desc, fromBinary(desc, bytes));
    if (getJsonForm(desc) === 'message') return this.#writeMembers(inner, depth + 1);
    return [{ name: stringNode('value'), value: this.message(inner, depth + 1) }];
  }

  /**
   * Converts a message whose type comes from another schema. Only the name connects the two schemas, so the
   * type may be an unrelated one. Returns undefined if the bytes do not match it.
   */
  #writeForeign(
    type: AnyType | undefined,
    bytes: Uint8Array,
    depth: number,
  ): readonly JsonMember[] | undefined {
    if (type === undefined) return undefined;
    const [registry, unknownFieldCount] = [this.#registry, this.unknownFieldCount];
    this.#registry = type.registry;
    try {
      const members = this.#writePacked(type.message, bytes, depth);
      // The JSON would omit unknown fields, but the raw bytes retain them.
      return this.unknownFieldCount === unknownFieldCount ? members : undefined;
    } catch {
      return undefined;
    } finally {
      this.#registry = registry;
      this.unknownFieldCount = unknownFieldCount;
    }
  }

  /**
   * Converts the extensions. The library stores them as unknown fields, and names them like `[shop.ratio]` in
   * JSON.
   */
  #writeExtensions({ desc, message }: ReflectMessage): readonly JsonMember[] {
    const numbers = new Set(message.$unknown?.map(({ no }) => no));
    const extensionNumbers = [...numbers].filter(
      (no) => this.#registry.getExtensionFor(desc, no) !== undefined,
    );
    this.unknownFieldCount += numbers.size - extensionNumbers.length;
    if (extensionNumbers.length === 0) return [];
    const json = toJson(desc, message, { registry: this.#registry }) as Readonly<Record<string, never>>;
    return Object.entries(json)
      .filter(([name]) => name.startsWith('['))
      .map(([name, value]) => ({ name: stringNode(name), value: toJsonNode(value) }));
  }
}

function shouldWrite(message: ReflectMessage, field: DescField): boolean {
  const hasPresence =
    field.fieldKind !== 'list' && field.fieldKind !== 'map' && field.presence !== Presence.IMPLICIT;
  return !hasPresence || message.isSet(field);
}

/**
 * Returns undefined for a timestamp or duration that has no JSON string form. Its fields are written instead.
 */
function textNode({ desc, message }: ReflectMessage): JsonNode | undefined {
  try {
    return toJsonNode(toJson(desc, message) as string);
  } catch {
    return undefined;
  }
}

function enumNode(type: DescEnum, value: number): JsonNode {
  if (type.typeName === 'google.protobuf.NullValue') return toJsonNode(null);
  return toJsonNode(type.value[value]?.jsonName ?? value);
}
