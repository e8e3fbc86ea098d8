/**
 * A schema that has been read, of whichever kind: it makes JSON text of a message's bytes, and bytes of JSON
 * text that a person has typed. No code is ever made of a schema: it comes from registries and repositories
 * of strangers.
 */

export type SchemaKind = 'AVRO' | 'JSON' | 'PROTOBUF';

export const schemaKindNames: Readonly<Record<SchemaKind, string>> = {
  AVRO: 'Avro',
  JSON: 'JSON Schema',
  PROTOBUF: 'Protobuf',
};

export interface Schema {
  readonly kind: SchemaKind;
  /** Its full name, such as `shop.Order`; undefined where it has none. */
  readonly name: string | undefined;
  /**
   * One line of JSON, with every digit.
   * @throws {SchemaError} when the bytes are of another schema, or cut off
   */
  decode(bytes: Uint8Array): string;
  encode(json: string): EncodeResult;
  /** The smallest value that is valid, as JSON text over several lines. */
  example(): string;
  /** The fields of the object that these names lead to in its JSON. Arrays do not count in the path. */
  fieldsAt(path: readonly string[]): readonly SchemaField[];
}

export interface SchemaField {
  readonly name: string;
  /** In the words of the schema. */
  readonly type: string;
  /** Of an enum. */
  readonly symbols: readonly string[];
}

export type EncodeResult =
  | { readonly bytes: Uint8Array; readonly problems?: undefined }
  | { readonly problems: readonly SchemaProblem[] };

/** Offsets in a text, in UTF-16 units, `end` exclusive. */
export interface TextRange {
  readonly start: number;
  readonly end: number;
}

/** Why one schema cannot read what another has written. */
export interface Incompatibility {
  /** Such as `TYPE_MISMATCH`. */
  readonly type: string;
  /** A path into the schema. */
  readonly location: string;
  readonly message: string;
  /** In the reader's text. */
  readonly range?: TextRange;
}

/** What is wrong in a text, and where. */
export interface SchemaProblem extends TextRange {
  /** What is expected there, in words of the schema. */
  readonly message: string;
}

/** A schema that cannot be used, or bytes that are not of it. The message says why, for people. */
export class SchemaError extends Error {
  override readonly name = 'SchemaError';
  /** In the schema's own text. */
  readonly range: TextRange | undefined;

  constructor(message: string, range?: TextRange) {
    super(message);
    this.range = range;
  }

  /** By name, since each bundle has its own copy of this class. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return value instanceof Error && value.name === 'SchemaError';
  }
}

/**
 * A schema that others refer to: by its type's name in Avro, its path in Protobuf, its `$ref` in JSON Schema.
 */
export interface SchemaReference {
  readonly name: string;
  readonly text: string;
}

/** Strangers' schemas and values end here, with a reason. */
export const schemaLimits = {
  depth: 100,
  items: 1_000_000,
  nodes: 2_000_000,
  characters: 10_000_000,
} as const;

/** A schema as text, with all that it refers to, directly or not. */
export interface SchemaSource {
  readonly kind: SchemaKind;
  readonly text: string;
  readonly references: readonly SchemaReference[];
}
