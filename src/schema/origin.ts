/**
 * How a person names a schema: a file, or a subject with its version. The same in `.kafka` files, the form
 * and the terminal.
 */
import type { SchemaKind } from './schema.ts';

export type SchemaOrigin =
  /** No registry is asked, and the bytes have no frame. */
  | { readonly type: 'file'; readonly path: string }
  /** The file is looked up in the topic's subject, and the frame has the id found there. */
  | { readonly type: 'registeredFile'; readonly path: string }
  /** Without a subject, the topic's own. */
  | { readonly type: 'subject'; readonly subject: string | undefined; readonly version: number | 'latest' };

export interface RequestedSchema {
  /** undefined = whichever the schema has. */
  readonly kind: SchemaKind | undefined;
  readonly origin: SchemaOrigin;
  /** The full name of a Protobuf message. */
  readonly message: string | undefined;
}

/** What `value-format:` calls each kind. */
export const formatNameByKind = { AVRO: 'avro', PROTOBUF: 'protobuf', JSON: 'json-schema' } as const;

/**
 * `orders-value`, `orders-value 3`, `order.avsc`; empty = the topic's subject. A subject that is named like a
 * file, as those of Protobuf's imports are, needs its version: `money.proto latest`.
 */
export function parseSchemaOrigin(text: string): SchemaOrigin {
  if (/\.(?:avsc|proto|json)$/i.test(text)) return { type: 'registeredFile', path: text };
  const version = /\s(\d{1,9}|latest)$/.exec(text);
  return {
    type: 'subject',
    subject: text.slice(0, version?.index).trim() || undefined,
    version: version === null || version[1] === 'latest' ? 'latest' : Number(version[1]),
  };
}
