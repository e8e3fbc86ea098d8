/**
 * The schema language for Kafka messages. Each message is declared once, as data. The declaration covers all
 * versions, and both encoding and decoding. The TypeScript types are inferred from it, and `codec.ts`
 * compiles it into a codec.
 *
 * Field names are Kafka's JSON names in camelCase, in wire order. If a field does not exist in a version, it
 * decodes to its default. A field with an explicit default or a tag is optional when encoding.
 */
import { ProtocolError, Reader, Writer } from './bytes.ts';
import { type Codec, compile } from './codec.ts';

export { zeroUuid } from './bytes.ts';

export interface FieldOptions<T = unknown> {
  /** The first and last versions that have the field. They default to the message's version range. */
  readonly since?: number;
  readonly until?: number;
  /** True if the field is nullable in all versions, or the first version in which it is nullable. */
  readonly nullable?: true | number;
  /** The value of an absent field. Defaults to zero, empty or false. */
  readonly default?: T;
  /** The tag of a tagged field (KIP-482), which is written only if it differs from its default. */
  readonly tag?: number;
  /**
   * If true, the value is silently dropped when encoding a version that does not have this field. Otherwise,
   * encoding that version throws unless the field has its default value.
   */
  readonly ignorable?: true;
  /** If false, the field keeps its fixed-size length prefix in flexible versions. */
  readonly flexible?: false;
  /** Kafka stores the array as a map with this field as the key, so its values must be unique. */
  readonly mapKey?: true;
}

export type ScalarType = 'int8' | 'int16' | 'int32' | 'int64' | 'float64' | 'uint16' | 'boolean' | 'uuid';

declare const typeInfo: unique symbol;

/** A field that decodes to `T` and is encoded from `E`. If `O` is true, it is optional when encoding. */
export interface Field<T, O extends boolean = false, E = T> {
  readonly type: ScalarType | 'string' | 'bytes' | 'records' | 'array' | 'struct';
  readonly options: FieldOptions;
  /** The element type of an array. */
  readonly element?: AnyField;
  /** The fields of a struct. */
  readonly fields?: Fields;
  readonly [typeInfo]?: { readonly decoded: T; readonly optional: O; readonly encodable: E };
}

export type AnyField = Field<unknown, boolean, unknown>;
export interface Fields {
  readonly [name: string]: AnyField;
}

export interface Struct<F extends Fields, N = never, O extends boolean = false>
  extends Field<DecodedFields<F> | N, O, EncodableFields<F> | N> {
  readonly type: 'struct';
  readonly fields: F;
}

export type AnyStruct = Struct<Fields, null, boolean>;

/** The decoded type of a message, struct or field. All fields are present. */
export type Decoded<S> =
  S extends Message<infer M> ? Decoded<M> : S extends Field<infer T, boolean, unknown> ? T : never;

/** The input type for encoding a message, struct or field. Fields with a default are optional. */
export type Encodable<S> =
  S extends Message<infer M> ? Encodable<M> : S extends Field<unknown, boolean, infer E> ? E : never;

type DecodedFields<F extends Fields> = { readonly [K in keyof F]: Decoded<F[K]> };
type EncodableFields<F extends Fields> = {
  readonly [K in keyof F as F[K] extends Field<unknown, true, unknown> ? never : K]: Encodable<F[K]>;
} & {
  readonly [K in keyof F as F[K] extends Field<unknown, true, unknown> ? K : never]?:
    | Encodable<F[K]>
    | undefined;
};

type NoOptions = Record<never, never>;
type IsOptional<P> = P extends { readonly default: unknown } | { readonly tag: number } ? true : false;
type NullIfNullable<P> = P extends { readonly nullable: true | number } ? null : never;

const scalar =
  <T>(type: ScalarType) =>
  <const P extends FieldOptions<T> = NoOptions>(options?: P): Field<T, IsOptional<P>> => ({
    type,
    options: options ?? {},
  });

const variableLength =
  <T, E = T>(type: 'string' | 'bytes' | 'records') =>
  <const P extends FieldOptions<T | null> = NoOptions>(
    options?: P,
  ): Field<T | NullIfNullable<P>, IsOptional<P>, E | NullIfNullable<P>> => ({ type, options: options ?? {} });

export const int8 = scalar<number>('int8');
export const int16 = scalar<number>('int16');
export const int32 = scalar<number>('int32');
/** Infinity represents Kafka's Long.MAX_VALUE. `isExactInt64` describes the values beyond 2^53. */
export const int64 = scalar<number>('int64');
export const float64 = scalar<number>('float64');
export const uint16 = scalar<number>('uint16');
export const boolean = scalar<boolean>('boolean');
/** A UUID in Kafka's string form of 22 base64url characters. `zeroUuid` means no ID. */
export const uuid = scalar<string>('uuid');
export const string = variableLength<string>('string');
/** Decodes to a view of the message, not a copy. */
export const bytes = variableLength<Buffer>('bytes');
/** Record batches. Decodes to a view. A list of buffers is encoded in order without copying. */
export const records = variableLength<Buffer, Buffer | readonly Buffer[]>('records');

export function array<T, E, const P extends FieldOptions<readonly never[] | null> = NoOptions>(
  element: Field<T, boolean, E>,
  options?: P,
): Field<readonly T[] | NullIfNullable<P>, IsOptional<P>, readonly E[] | NullIfNullable<P>> {
  return { type: 'array', element, options: options ?? {} };
}

/**
 * Declares a struct. A nullable struct has a prefix byte, which is 1 if it is present and -1 if it is null (0
 * in a tagged field).
 */
export function struct<F extends Fields, const P extends FieldOptions<null> = NoOptions>(
  fields: F,
  options?: P,
): Struct<F, NullIfNullable<P>, IsOptional<P>> {
  return { type: 'struct', fields, options: options ?? {} };
}

/** A struct with versions: the body of a request or a response, or an internal record. */
export class Message<S extends AnyStruct> {
  /** Kafka's API key or record type, if the message has one. */
  readonly key: number | undefined;
  readonly name: string;
  readonly minVersion: number;
  readonly maxVersion: number;
  /** The first version with compact lengths and tagged fields (KIP-482), or Infinity if there is none. */
  readonly flexibleFrom: number;
  readonly struct: S;
  readonly #codecs: Codec<Decoded<S>, Encodable<S>>[] = [];

  constructor(declaration: MessageDeclaration, struct: S) {
    this.key = declaration.key;
    this.name = declaration.name;
    [this.minVersion, this.maxVersion] = declaration.versions;
    this.flexibleFrom = declaration.flexible === 'none' ? Number.POSITIVE_INFINITY : declaration.flexible;
    this.struct = struct;
  }

  /** @throws ProtocolError if the bytes are truncated, a length is invalid, or the version is unsupported */
  read(version: number, reader: Reader): Decoded<S> {
    try {
      return this.#codec(version).read(reader);
    } catch (error) {
      throw this.#withContext(error, version);
    }
  }

  /** @throws ProtocolError when a value does not fit its field or the version */
  write(version: number, writer: Writer, value: Encodable<S>): void {
    try {
      this.#codec(version).write(writer, value);
    } catch (error) {
      throw this.#withContext(error, version);
    }
  }

  #codec(version: number): Codec<Decoded<S>, Encodable<S>> {
    const cached = this.#codecs[version];
    if (cached !== undefined) return cached;
    if (!(version >= this.minVersion && version <= this.maxVersion)) {
      throw new ProtocolError('unsupported message version');
    }
    const codec = compile(this.struct, version, version >= this.flexibleFrom) as Codec<
      Decoded<S>,
      Encodable<S>
    >;
    this.#codecs[version] = codec;
    return codec;
  }

  #withContext(error: unknown, version: number): unknown {
    return error instanceof ProtocolError
      ? new ProtocolError(`${this.name} v${version}: ${error.message}`, { cause: error })
      : error;
  }
}

export interface MessageDeclaration {
  readonly key?: number;
  readonly name: string;
  readonly versions: readonly [first: number, last: number];
  readonly flexible: number | 'none';
}

/** The request and response of one API key. Both have the same version range. */
export interface Api<Req extends AnyStruct = AnyStruct, Res extends AnyStruct = AnyStruct> {
  readonly key: number;
  readonly name: string;
  readonly minVersion: number;
  readonly maxVersion: number;
  /** The minimum version that ApiVersions advertises. Versions below `minVersion` are still not served. */
  readonly advertisedMinVersion: number;
  readonly flexibleFrom: number;
  readonly request: Message<Req>;
  readonly response: Message<Res>;
}

export function api<Req extends AnyStruct, Res extends AnyStruct>(
  declaration: MessageDeclaration & {
    readonly key: number;
    readonly advertisedMinVersion?: number;
    readonly request: Req;
    readonly response: Res;
  },
): Api<Req, Res> {
  const { key, name } = declaration;
  const request = new Message({ ...declaration, name: `${name}Request` }, declaration.request);
  const response = new Message({ ...declaration, name: `${name}Response` }, declaration.response);
  const { minVersion, maxVersion, flexibleFrom } = request;
  const advertisedMinVersion = declaration.advertisedMinVersion ?? minVersion;
  return { key, name, minVersion, maxVersion, advertisedMinVersion, flexibleFrom, request, response };
}

/** Declares a standalone message, such as an internal record. */
export function message<S extends AnyStruct>(
  declaration: MessageDeclaration & { readonly struct: S },
): Message<S> {
  return new Message(declaration, declaration.struct);
}

/** Decodes a message. As in Kafka, trailing bytes are ignored. */
export function decodeMessage<S extends AnyStruct>(
  message: Message<S>,
  version: number,
  input: Reader | Buffer,
): Decoded<S> {
  return message.read(version, input instanceof Reader ? input : new Reader(input));
}

/**
 * @returns the parts in order. Large record buffers are referenced, not copied, and must not change until
 * they are sent.
 */
export function encodeMessage<S extends AnyStruct>(
  message: Message<S>,
  version: number,
  value: Encodable<S>,
): readonly Buffer[] {
  const writer = new Writer();
  message.write(version, writer, value);
  return writer.finish();
}
