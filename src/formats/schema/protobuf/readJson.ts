/** Converts ProtoJSON to a message, and collects problems with their positions. */
import { type JsonMember, type JsonNode, type JsonRange, type JsonString, printJson } from '../exactJson.ts';
import type { SchemaProblem } from '../schema.ts';
import type { AnyTypeFinder } from './anyTypes.ts';
import {
  type DescEnum,
  type DescField,
  type DescMessage,
  fromJson,
  type JsonValue,
  mergeFromJson,
  FeatureSet_FieldPresence as Presence,
  type ReflectMap,
  type ReflectMessage,
  type Registry,
  reflect,
  ScalarType,
  toBinary,
} from './library.ts';
import { describeScalar, parseScalar } from './scalars.ts';
import { getJsonForm, typeNameFromUrl, wellKnownTypes } from './wellKnown.ts';

export interface ReaderOptions {
  readonly findAnyType: AnyTypeFinder;
  /** True to reject the values that "Tools for Apache Kafka" also accepts, but with another meaning. */
  readonly rejectsAmbiguousValues?: boolean;
}

const ambiguousValueText =
  '"Tools for Apache Kafka" and ProtoJSON give this value different meanings. Write it as ProtoJSON, ' +
  'such as {"a": 1} for a Struct, and replace file(FILE) with the format protobuf(FILE, TYPE).';

export class ProtoJsonReader {
  readonly #registry: Registry;
  readonly #options: ReaderOptions;
  readonly problems: SchemaProblem[] = [];

  constructor(registry: Registry, options: ReaderOptions) {
    this.#registry = registry;
    this.#options = options;
  }

  /** Reads a message. Invalid parts are omitted and reported in `problems`. */
  message(desc: DescMessage, node: JsonNode): ReflectMessage {
    const form = getJsonForm(desc);
    if (form === 'any') return this.#readAny(desc, node);
    if (form === 'wrapper' && node.type !== 'object') {
      const message = reflect(desc);
      const [field] = desc.fields;
      if (field !== undefined) this.#setField(message, field, node);
      return message;
    }
    // A timestamp or duration that cannot be represented as a string is given as an object with its fields.
    // "Tools for Apache Kafka" also writes wrappers such as Int32Value in that way.
    if (form === 'message' || form === 'wrapper' || (form === 'text' && node.type === 'object'))
      return this.#readFields(desc, node);
    if (this.#options.rejectsAmbiguousValues && isFieldForm(desc, node)) {
      this.#report(node, ambiguousValueText);
      return reflect(desc);
    }
    const overflow = findOverflowingNumber(node);
    if (overflow !== undefined) {
      this.#report(overflow, 'This number is too large.');
      return reflect(desc);
    }
    try {
      return reflect(desc, fromJson(desc, JSON.parse(printJson(node)) as JsonValue));
    } catch {
      this.#report(node, `Expected ${expectedTexts[desc.name] ?? 'any JSON'}.`);
      return reflect(desc);
    }
  }

  #report({ start, end }: JsonRange, message: string): void {
    this.problems.push({ start, end, message });
  }

  #readFields(desc: DescMessage, node: JsonNode): ReflectMessage {
    const message = reflect(desc);
    if (node.type !== 'object') {
      this.#report(node, `Expected an object with the fields of ${desc.typeName}.`);
      return message;
    }
    this.#readMembers(message, node.members, node);
    return message;
  }

  #readMembers(message: ReflectMessage, members: readonly JsonMember[], { start }: JsonRange): void {
    const { desc } = message;
    const seen = new Set<string>();
    for (const { name, value } of members) {
      const field = desc.fields.find((item) => item.jsonName === name.value || item.name === name.value);
      if (field === undefined) {
        this.#readExtension(message, name, value);
        continue;
      }
      const isEmpty = value.type === 'null' && !acceptsNull(field);
      // For "Tools for Apache Kafka", null means unset in each type.
      const isAmbiguousNull = this.#options.rejectsAmbiguousValues && value.type === 'null' && !isEmpty;
      // Only one field of a oneof may be set.
      const slotName = isEmpty ? field.name : (field.oneof?.name ?? field.name);
      if (seen.has(slotName)) this.#report(name, `${slotName} appears twice. Remove one.`);
      else if (isAmbiguousNull) this.#report(value, ambiguousValueText);
      else if (!isEmpty) this.#readField(message, field, value);
      if (!isEmpty || field.presence !== Presence.LEGACY_REQUIRED) seen.add(slotName);
    }
    for (const field of desc.fields) {
      if (field.presence === Presence.LEGACY_REQUIRED && !message.isSet(field) && !seen.has(field.name)) {
        this.#report({ start, end: start + 1 }, `${field.jsonName} is required.`);
      }
    }
  }

  #readField(message: ReflectMessage, field: DescField, node: JsonNode): void {
    if (field.fieldKind === 'list') {
      const list = message.get(field);
      if (node.type !== 'array') this.#report(node, 'Expected a list: [ ].');
      else for (const item of node.items) this.#readValue(field, item, (value) => list.add(value));
    } else if (field.fieldKind === 'map') {
      if (node.type !== 'object') this.#report(node, 'Expected an object: { }.');
      else this.#readMap(message.get(field), field.mapKey, field, node.members);
    } else {
      this.#setField(message, field, node);
    }
  }

  #readMap(map: ReflectMap, keyType: ScalarType, field: DescField, members: readonly JsonMember[]): void {
    for (const { name, value } of members) {
      const key = parseMapKey(keyType, name);
      if (key === undefined) this.#report(name, `Expected ${describeScalar(keyType)}, in quotes.`);
      else if (map.has(key)) this.#report(name, `${name.value} appears twice. Remove one.`);
      else this.#readValue(field, value, (item) => map.set(key, item));
    }
  }

  #setField(message: ReflectMessage, field: DescField, node: JsonNode): void {
    this.#readValue(field, node, (value) => message.set(field, value));
  }

  /** Calls `store` with the value if it matches the field's type, and reports a problem otherwise. */
  #readValue(field: DescField, node: JsonNode, store: (value: unknown) => void): void {
    if (field.message !== undefined) {
      store(this.message(field.message, node));
      return;
    }
    const scalar = field.scalar ?? ScalarType.INT32;
    const value = field.enum === undefined ? parseScalar(scalar, node) : enumValue(field.enum, node);
    if (value === undefined) {
      this.#report(node, `Expected ${field.enum ? formatEnumNames(field.enum) : describeScalar(scalar)}.`);
    } else {
      store(value);
    }
  }

  #readExtension(message: ReflectMessage, name: JsonString, value: JsonNode): void {
    const { desc } = message;
    const extension = /^\[.+\]$/.test(name.value) && this.#registry.getExtension(name.value.slice(1, -1));
    if (!extension || extension.extendee.typeName !== desc.typeName) {
      this.#report(name, `${desc.typeName} has no field ${JSON.stringify(name.value)}.`);
      return;
    }
    try {
      const json = { [name.value]: JSON.parse(printJson(value)) as JsonValue };
      mergeFromJson(desc, message.message, json, { registry: this.#registry });
    } catch {
      this.#report(value, `This is not a valid value for ${extension.typeName}.`);
    }
  }

  #readAny(desc: DescMessage, node: JsonNode): ReflectMessage {
    const any = reflect(desc);
    const members = node.type === 'object' ? node.members : undefined;
    if (members?.length === 0) return any;
    const url = members?.find(({ name }) => name.value === '@type')?.value;
    if (members === undefined || url?.type !== 'string') {
      this.#report(node, 'Expected an object with "@type", such as "type.googleapis.com/shop.Order".');
      return any;
    }
    const rest = members.filter(({ value }) => value !== url);
    const bytes = this.#anyBytes(url, rest, node);
    const [urlField, bytesField] = desc.fields;
    if (urlField !== undefined) any.set(urlField, url.value);
    if (bytesField !== undefined && bytes !== undefined) any.set(bytesField, bytes);
    return any;
  }

  #anyBytes(url: JsonString, members: readonly JsonMember[], node: JsonNode): Uint8Array | undefined {
    const name = typeNameFromUrl(url.value);
    const type = this.#registry.getMessage(name) ?? wellKnownTypes.getMessage(name);
    if (type !== undefined) return this.#pack(type, members, node);
    const foreign = this.#options.findAnyType(name);
    const value = getOnlyValue(members);
    const bytes = value && parseScalar(ScalarType.BYTES, value);
    // A type from another schema may also be given as base64, unless it has a field with the name "value".
    const hasValueField = foreign?.message.fields.some(
      (field) => field.name === 'value' || field.jsonName === 'value',
    );
    if (bytes instanceof Uint8Array && !hasValueField) return bytes;
    if (foreign === undefined) {
      this.#report(
        url,
        `The schema has no type ${name}, and no other schema defines it. Put its .proto file next to the schema file or under "protoPaths", register it, or give the bytes as base64 in "value".`,
      );
      return undefined;
    }
    const reader = new ProtoJsonReader(foreign.registry, this.#options);
    const packed = reader.#pack(foreign.message, members, node);
    for (const problem of reader.problems) this.problems.push(problem);
    return packed;
  }

  /** Encodes the message in an `Any`. */
  #pack(type: DescMessage, members: readonly JsonMember[], node: JsonNode): Uint8Array | undefined {
    const value = getOnlyValue(members);
    const previousProblemCount = this.problems.length;
    let message = reflect(type);
    if (getJsonForm(type) === 'message') this.#readMembers(message, members, node);
    else if (value !== undefined) message = this.message(type, value);
    else this.#report(node, `Expected "value" next to "@type", because ${type.typeName} requires it.`);
    return this.problems.length > previousProblemCount ? undefined : toBinary(type, message.message);
  }
}

const expectedTexts: Readonly<Record<string, string>> = {
  Timestamp: 'a time such as "2026-01-31T08:00:00Z"',
  Duration: 'seconds such as "1.5s"',
  FieldMask: 'names of fields such as "id,customer.name"',
  Struct: 'an object',
  ListValue: 'a list',
};

/** Returns the member "value" if it is the only member. */
function getOnlyValue([first, ...others]: readonly JsonMember[]): JsonNode | undefined {
  return first?.name.value === 'value' && others.length === 0 ? first.value : undefined;
}

/** Returns true if a `Struct`, `Value` or `ListValue` may be given as its own fields, like other messages. */
function isFieldForm(desc: DescMessage, node: JsonNode): boolean {
  if (node.type !== 'object') return false;
  if (node.members.length === 0) return getJsonForm(desc) === 'value';
  return node.members.some(({ name }) => desc.fields.some((field) => field.jsonName === name.value));
}

function findOverflowingNumber(node: JsonNode): JsonNode | undefined {
  if (node.type === 'number') return Number.isFinite(Number(node.text)) ? undefined : node;
  const children =
    node.type === 'array' ? node.items : node.type === 'object' ? node.members.map(({ value }) => value) : [];
  for (const item of children) {
    const overflow = findOverflowingNumber(item);
    if (overflow !== undefined) return overflow;
  }
  return undefined;
}

/** Returns true if null is a value of the field's type. For all other types, null means unset. */
function acceptsNull({ message, enum: type }: DescField): boolean {
  return message?.typeName === 'google.protobuf.Value' || type?.typeName === 'google.protobuf.NullValue';
}

function parseMapKey(type: ScalarType, name: JsonString): unknown {
  if (type !== ScalarType.BOOL) return parseScalar(type, name);
  return name.value === 'true' ? true : name.value === 'false' ? false : undefined;
}

/** Reads an enum by name or number. An open enum also accepts numbers that have no name. */
function enumValue(type: DescEnum, node: JsonNode): number | undefined {
  if (type.typeName === 'google.protobuf.NullValue' && node.type === 'null') return 0;
  if (node.type === 'string') {
    return type.values.find(({ name, jsonName }) => name === node.value || jsonName === node.value)?.number;
  }
  const number = node.type === 'number' ? parseScalar(ScalarType.INT32, node) : undefined;
  return typeof number === 'number' && (type.open || type.value[number]) ? number : undefined;
}

function formatEnumNames({ values }: DescEnum): string {
  const names = values.slice(0, 10).map(({ jsonName }) => JSON.stringify(jsonName));
  return `${names.length > 1 ? 'one of ' : ''}${names.join(', ')}${values.length > 10 ? ', …' : ''}`;
}
