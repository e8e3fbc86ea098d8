/**
 * What a schema has made of a message's key and value. It stands beside the bytes, which stay as they are.
 * Pure.
 */
import type { SchemaKind } from '../schema/schema.ts';
import type { RecordSide } from '../schema/wire.ts';

/** As much as is known: a file has no id, and not every registry names the subject. */
export interface SchemaInfo {
  readonly kind: SchemaKind;
  /** Of the record or message, such as `shop.Order`. */
  readonly name?: string | undefined;
  readonly id?: number | undefined;
  readonly subject?: string | undefined;
  readonly version?: number | undefined;
  /** Absolute. */
  readonly file?: string | undefined;
}

export type DecodedPayload =
  | {
      /** One line, with every digit. */
      readonly json: string;
      readonly schema: SchemaInfo;
      readonly reason?: undefined;
    }
  | { readonly json?: undefined; readonly schema?: SchemaInfo; readonly reason: string };

/** A side is missing where nothing says that it has a schema. */
export type DecodedSides = { readonly [side in RecordSide]?: DecodedPayload | undefined };

export function isDecoded({ decoded }: { readonly decoded?: DecodedSides | undefined }): boolean {
  return decoded?.key?.json !== undefined || decoded?.value?.json !== undefined;
}

/** As exports and expressions have it: without what is not known, and without paths of this machine. */
export function schemaFields({ file: _file, ...fields }: SchemaInfo): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
