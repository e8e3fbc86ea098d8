/**
 * The common interface of Avro, Protobuf and JSON schemas, which convert between message bytes and JSON text.
 * Schemas are untrusted input from registries and repositories, so no code is ever generated from them.
 */

export type SchemaKind = 'AVRO' | 'JSON' | 'PROTOBUF';

export const schemaKindNames: Readonly<Record<SchemaKind, string>> = {
  AVRO: 'Avro',
  JSON: 'JSON Schema',
  PROTOBUF: 'Protobuf',
};

export interface Schema {
  readonly kind: SchemaKind;
  /** The full name, such as `shop.Order`, if the schema has one. */
  readonly name: string | undefined;
  /** The earlier full names of an Avro type. */
  readonly aliases?: readonly string[];
  /**
   * Decodes bytes to one line of JSON without losing precision.
   * @throws {SchemaError} If the bytes are truncated or belong to another schema.
   */
  decode(bytes: Uint8Array): string;
  encode(json: string): EncodeResult;
  /** The schema to use inside Confluent's frame, if Confluent's serializers encode the body differently. */
  readonly inConfluentFrame?: Schema;
  /** Returns a schema that rejects the values to which "Tools for Apache Kafka" gives another meaning. */
  withoutAmbiguousValues?(): Schema;
  /** Returns a minimal valid value as formatted JSON. */
  example(): string;
  /** Returns the fields of the object at a JSON path. The path does not include array indexes. */
  fieldsAt(path: readonly string[]): readonly SchemaField[];
}

export interface SchemaField {
  readonly name: string;
  /** The type in the schema's own notation. */
  readonly type: string;
  /** The allowed values, if the type is an enum. */
  readonly symbols: readonly string[];
}

export type EncodeResult =
  | { readonly bytes: Uint8Array; readonly problems?: undefined }
  | { readonly problems: readonly SchemaProblem[] };

/** Offsets in a text, in UTF-16 code units. `end` is exclusive. */
export interface TextRange {
  readonly start: number;
  readonly end: number;
}

/** A reason why one schema cannot read data written with another. */
export interface Incompatibility {
  /** A code such as `TYPE_MISMATCH`. */
  readonly type: string;
  /** A path into the schema. */
  readonly location: string;
  readonly message: string;
  /** The position in the reader's schema text. */
  readonly range?: TextRange;
}

/** A problem and its position in a text. */
export interface SchemaProblem extends TextRange {
  /** Describes what the schema expects at this position. */
  readonly message: string;
  /** Set if the schema is usable, and a registry rejects it only as a new version. */
  readonly onlyIfNew?: true;
}

/** Thrown for an unusable schema, or for bytes that do not match it. The message is meant for the user. */
export class SchemaError extends Error {
  override readonly name = 'SchemaError';
  /** The position in the schema's own text. */
  readonly range: TextRange | undefined;

  constructor(message: string, range?: TextRange) {
    super(message);
    this.range = range;
  }

  /** Compares by name, because each bundle has its own copy of this class. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return value instanceof Error && value.name === 'SchemaError';
  }
}

/**
 * A referenced schema. Its name is the type name in Avro, the path in Protobuf and the `$ref` in JSON Schema.
 */
export interface SchemaReference {
  readonly name: string;
  readonly text: string;
}

/** Limits for untrusted schemas and values. Exceeding one is reported as an error. */
export const schemaLimits = {
  depth: 100,
  items: 1_000_000,
  nodes: 2_000_000,
  characters: 10_000_000,
} as const;

/** A schema text with all its direct and indirect references. */
export interface SchemaSource {
  readonly kind: SchemaKind;
  readonly text: string;
  readonly references: readonly SchemaReference[];
}
