/**
 * Compiles a message schema into a reader and a writer for one version. All version checks happen once, when
 * the closures are built. No code is generated.
 */
import { ProtocolError, type Reader, Writer, zeroUuid } from './bytes.ts';
import type { AnyField, Fields, ScalarType } from './schema.ts';

/** Decodes values of type `T` and encodes values of type `E`. */
export interface Codec<T = unknown, E = T> {
  read(reader: Reader): T;
  write(writer: Writer, value: E): void;
}

/** Returns the codec of a field or struct, with the null and length encodings of the given version. */
export function compile(field: AnyField, version: number, flexible: boolean): Codec {
  const { options, type } = field;
  const nullable = options.nullable === true || (options.nullable ?? Number.POSITIVE_INFINITY) <= version;
  const compact = flexible && options.flexible !== false;
  const length = compact ? compactLength : type === 'string' ? shortLength : longLength;
  switch (type) {
    case 'struct': {
      const codec = structCodec(field.fields ?? {}, version, flexible);
      return nullable ? nullableStruct(codec, options.tag === undefined ? -1 : 0) : codec;
    }
    case 'array':
      return lengthPrefixed(length, nullable, arrayContent(field, version, flexible));
    case 'string':
      return lengthPrefixed(length, nullable, stringContent);
    case 'bytes':
      return lengthPrefixed(length, nullable, bytesContent);
    case 'records':
      return lengthPrefixed(length, nullable, recordsContent);
    default:
      return scalars[type];
  }
}

const scalars: Readonly<Record<ScalarType, Codec>> = {
  int8: { read: (reader) => reader.int8(), write: (writer, value) => writer.int8(value as number) },
  int16: { read: (reader) => reader.int16(), write: (writer, value) => writer.int16(value as number) },
  int32: { read: (reader) => reader.int32(), write: (writer, value) => writer.int32(value as number) },
  int64: { read: (reader) => reader.int64(), write: (writer, value) => writer.int64(value as number) },
  float64: { read: (reader) => reader.float64(), write: (writer, value) => writer.float64(value as number) },
  uint16: { read: (reader) => reader.uint16(), write: (writer, value) => writer.uint16(value as number) },
  boolean: { read: (reader) => reader.boolean(), write: (writer, value) => writer.boolean(value as boolean) },
  uuid: { read: (reader) => reader.uuid(), write: (writer, value) => writer.uuid(value as string) },
};

/** The encoding of a length prefix. A negative length means null. */
type LengthCodec = Codec<number>;

const shortLength = scalars.int16 as LengthCodec;
const longLength = scalars.int32 as LengthCodec;
const compactLength: LengthCodec = {
  read: (reader) => reader.unsignedVarint() - 1,
  write: (writer, length) => writer.unsignedVarint(length + 1),
};

/**
 * Reads and writes the data that follows a length prefix. `write` also writes the prefix, because the length
 * depends on the type of the data.
 */
interface Content<T, E = T> {
  read(reader: Reader, length: number): T;
  write(writer: Writer, value: E, length: LengthCodec): void;
}

function lengthPrefixed<T, E>(length: LengthCodec, nullable: boolean, content: Content<T, E>): Codec {
  return {
    read(reader: Reader): T | null {
      const size = length.read(reader);
      if (size >= 0) return content.read(reader, size);
      if (nullable) return null;
      throw new ProtocolError('a non-nullable field is null');
    },
    write(writer: Writer, value: E | null): void {
      if (value !== null) content.write(writer, value, length);
      else if (nullable) length.write(writer, -1);
      else throw new ProtocolError('a non-nullable field is null');
    },
  } as Codec;
}

const stringContent: Content<string> = {
  read: (reader, length) => reader.string(length),
  write(writer, value, length) {
    const size = Buffer.byteLength(value);
    length.write(writer, size);
    writer.string(value, size);
  },
};

const bytesContent: Content<Buffer> = {
  read: (reader, length) => reader.view(length),
  write(writer, value, length) {
    length.write(writer, value.length);
    writer.bytes(value);
  },
};

const recordsContent: Content<Buffer, Buffer | readonly Buffer[]> = {
  read: (reader, length) => reader.view(length),
  write(writer, value, length) {
    const parts = value instanceof Uint8Array ? [value] : value;
    length.write(
      writer,
      parts.reduce((size, part) => size + part.length, 0),
    );
    for (const part of parts) writer.bytes(part);
  },
};

function arrayContent(field: AnyField, version: number, flexible: boolean): Content<readonly unknown[]> {
  const element = compile(field.element as AnyField, version, flexible);
  return {
    read(reader, length) {
      const values: unknown[] = [];
      for (let remaining = reader.count(length); remaining > 0; remaining--)
        values.push(element.read(reader));
      return values;
    },
    write(writer, values, length) {
      length.write(writer, values.length);
      for (const value of values) element.write(writer, value);
    },
  };
}

/** @param nullMarker the prefix byte for a null struct. Kafka uses a different value in tagged fields. */
function nullableStruct(valueCodec: Codec, nullMarker: number): Codec {
  return {
    read: (reader) => (reader.int8() <= nullMarker ? null : valueCodec.read(reader)),
    write(writer, value) {
      writer.int8(value === null ? nullMarker : 1);
      if (value !== null) valueCodec.write(writer, value);
    },
  };
}

type Values = Record<string, unknown>;

interface CompiledField {
  readonly name: string;
  readonly tag: number | undefined;
  /** Undefined if the version does not have the field. */
  readonly codec: Codec | undefined;
  readonly isIgnorable: boolean;
  readonly fallback: unknown;
  isDefault(value: unknown): boolean;
}

type SupportedField = CompiledField & { readonly codec: Codec };

function structCodec(fields: Fields, version: number, flexible: boolean): Codec {
  const members = Object.entries(fields).map(([name, field]): CompiledField => {
    const { since = 0, until = version, tag, ignorable } = field.options;
    return {
      name,
      tag,
      codec: version >= since && version <= until ? compile(field, version, flexible) : undefined,
      isIgnorable: ignorable === true,
      fallback: defaultValue(field),
      isDefault: compileIsDefault(field),
    };
  });
  const unsupported = members.filter(({ codec, isIgnorable }) => codec === undefined && !isIgnorable);
  const supported = members.filter((member): member is SupportedField => member.codec !== undefined);
  const untagged = supported.filter(({ tag }) => tag === undefined);
  const tags = flexible ? tagSection(supported.filter(({ tag }) => tag !== undefined)) : undefined;
  return {
    read(reader) {
      const values: Values = {};
      for (const { name, tag, codec, fallback } of members)
        values[name] = codec === undefined || tag !== undefined ? fallback : codec.read(reader);
      tags?.read(reader, values);
      return values;
    },
    write(writer: Writer, values: Values) {
      for (const { name, isDefault } of unsupported) {
        if (!isDefault(values[name])) throw new ProtocolError(`${name} is not in this version`);
      }
      for (const { name, codec, fallback } of untagged) {
        const value = values[name];
        codec.write(writer, value === undefined ? fallback : value);
      }
      tags?.write(writer, values);
    },
  } as Codec;
}

/**
 * Returns the codec for tagged fields (KIP-482). They are written in tag order, and only if they differ from
 * their defaults.
 */
function tagSection(unsorted: readonly SupportedField[]) {
  const getTag = (member: SupportedField): number => member.tag as number;
  const members = unsorted.toSorted((a, b) => getTag(a) - getTag(b));
  const byTag = new Map(members.map((member) => [getTag(member), member]));
  return {
    read(reader: Reader, values: Values): void {
      for (let remaining = reader.unsignedVarint(); remaining > 0; remaining--) {
        const member = byTag.get(reader.unsignedVarint());
        const size = reader.unsignedVarint();
        const end = reader.remaining - size;
        if (member === undefined) reader.skip(size);
        else values[member.name] = member.codec.read(reader);
        if (reader.remaining !== end)
          throw new ProtocolError('a tagged field does not match its declared size');
      }
    },
    write(writer: Writer, values: Values): void {
      const nonDefaultFields = members.filter(({ name, isDefault }) => !isDefault(values[name]));
      writer.unsignedVarint(nonDefaultFields.length);
      for (const member of nonDefaultFields) {
        writer.unsignedVarint(getTag(member));
        const content = new Writer();
        member.codec.write(content, values[member.name]);
        writer.unsignedVarint(content.length);
        writer.append(content);
      }
    },
  };
}

const zeroValues: Readonly<Record<Exclude<AnyField['type'], 'struct'>, unknown>> = {
  int8: 0,
  int16: 0,
  int32: 0,
  int64: 0,
  float64: 0,
  uint16: 0,
  boolean: false,
  uuid: zeroUuid,
  string: '',
  bytes: Buffer.alloc(0),
  records: Buffer.alloc(0),
  array: Object.freeze([]),
};

export function defaultValue({ type, options, fields }: AnyField): unknown {
  if (options.default !== undefined) return options.default;
  return type === 'struct' ? defaultValues(fields ?? {}) : zeroValues[type];
}

/** The result is frozen because all decoded values share it. */
function defaultValues(fields: Fields): Values {
  return Object.freeze(
    Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, defaultValue(field)])),
  );
}

/** Returns a function that checks whether a value is absent or equal to the field's default. */
function compileIsDefault(field: AnyField): (value: unknown) => boolean {
  const { type, fields = {} } = field;
  const fallback = defaultValue(field);
  const members = Object.entries(type === 'struct' ? fields : {}).map(([name, inner]) => ({
    name,
    isDefault: compileIsDefault(inner),
  }));
  const hasLength = type === 'array' || type === 'bytes' || type === 'records';
  return (value) => {
    if (value === undefined || value === fallback) return true;
    if (value === null || fallback === null) return false;
    if (hasLength) return (value as { readonly length: number }).length === 0;
    return type === 'struct' && members.every(({ name, isDefault }) => isDefault((value as Values)[name]));
  };
}
