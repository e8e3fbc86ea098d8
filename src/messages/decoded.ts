/**
 * The result of decoding a message's key and value with a schema. It is stored next to the unchanged bytes.
 */
import type { SchemaKind } from '../schema/schema.ts';
import type { RecordSide } from '../schema/wire.ts';

/**
 * Describes a schema. Most fields are optional, because a schema from a file has no ID, and some registries
 * do not report the subject.
 */
export interface SchemaInfo {
  readonly kind: SchemaKind;
  /** The record or message name, such as `shop.Order`. */
  readonly name?: string | undefined;
  readonly id?: number | undefined;
  readonly subject?: string | undefined;
  readonly version?: number | undefined;
  /** An absolute path. */
  readonly file?: string | undefined;
}

export type DecodedPayload =
  | {
      /** Single-line JSON in which numbers keep all their digits. */
      readonly json: string;
      readonly schema: SchemaInfo;
      readonly reason?: undefined;
    }
  | { readonly json?: undefined; readonly schema?: SchemaInfo; readonly reason: string };

/**
 * The results for the key and the value. A result is missing if no schema applies to that part of the
 * message.
 */
export type DecodedSides = { readonly [side in RecordSide]?: DecodedPayload | undefined };

export function isDecoded({ decoded }: { readonly decoded?: DecodedSides | undefined }): boolean {
  return decoded?.key?.json !== undefined || decoded?.value?.json !== undefined;
}

/**
 * Returns the schema fields for exports and expressions. Undefined fields and the local file path are
 * omitted.
 */
export function schemaFields({ file: _file, ...fields }: SchemaInfo): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
