/**
 * How the user specifies a schema: as a file, or as a subject and version. `.kafka` files, the Publish form
 * and the command line use the same syntax.
 */
import type { SchemaKind, SchemaSource } from './schema.ts';

export type SchemaOrigin =
  /**
   * A local file. No registry is used, and the bytes contain no schema ID. `isExtensionForm` is true for
   * `file(path)`, because the value may then have been written for "Tools for Apache Kafka".
   */
  | { readonly type: 'file'; readonly path: string; readonly isExtensionForm?: boolean }
  /**
   * A local file whose schema is also registered under the topic's subject. The encoded bytes start with the
   * schema ID from the registry.
   */
  | { readonly type: 'registeredFile'; readonly path: string }
  /** A registry subject. Defaults to the topic's subject. */
  | { readonly type: 'subject'; readonly subject: string | undefined; readonly version: number | 'latest' };

/** A schema whose text is in a `.kafka` file. The bytes contain no schema ID. */
export interface InlineSchema {
  readonly type: 'inline';
  readonly source: SchemaSource;
}

export interface RequestedSchema {
  /** Undefined accepts any schema type. */
  readonly kind: SchemaKind | undefined;
  readonly origin: SchemaOrigin | InlineSchema;
  /** The full name of a Protobuf message. */
  readonly message: string | undefined;
}

/** The `value-format:` name of each schema type. */
export const formatNameByKind = { AVRO: 'avro', PROTOBUF: 'protobuf', JSON: 'json-schema' } as const;

/**
 * Parses `orders-value`, `orders-value 3` or `order.avsc`. Empty text means the topic's subject. Some
 * subjects look like file names, for example those of Protobuf imports. Such a subject must be followed by a
 * version, as in `money.proto latest`.
 */
export function parseSchemaOrigin(text: string): SchemaOrigin {
  // Avro IDL and protocols count as files, so that the error explains how to convert them.
  if (/\.(?:avsc|avdl|avpr|proto|json)$/i.test(text)) return { type: 'registeredFile', path: text };
  const version = /\s(\d{1,9}|latest)$/.exec(text);
  return {
    type: 'subject',
    subject: text.slice(0, version?.index).trim() || undefined,
    version: version === null || version[1] === 'latest' ? 'latest' : Number(version[1]),
  };
}
