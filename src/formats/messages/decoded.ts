/** The result of decoding a message with schemas or formats. It is stored next to the unchanged bytes. */
import type { SchemaKind } from '../schema/schema.ts';
import type { RecordHeader, RecordSide } from '../schema/wire.ts';
import { decodeUtf8 } from './bytes.ts';
import { summarizeWindowedKey } from './formats/windowedKey.ts';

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

/** A windowed key can have both a format and a schema. */
interface PayloadType {
  readonly schema?: SchemaInfo | undefined;
  /** The name of a format that needs no schema, such as `long`. */
  readonly format?: string | undefined;
  /** True if Eddy guessed the format. */
  readonly isDetected?: boolean | undefined;
  /** The reason why the schema may be the wrong one. */
  readonly warning?: string;
}

export type DecodedPayload = PayloadType &
  (
    | {
        /** Single-line JSON in which numbers keep all their digits. */
        readonly json: string;
        readonly reason?: undefined;
        readonly isRegistryFailure?: undefined;
      }
    | ({ readonly json?: undefined } & DecodingFailure)
  );

export interface DecodingFailure {
  readonly reason: string;
  /** Set if a request to the schema registry failed. The data itself may be valid. */
  readonly isRegistryFailure?: true;
}

/** The decoded text of each header, by its index. It is undefined for a header that was not decoded. */
export type DecodedHeaders = readonly (string | undefined)[];

/** A result is missing if no schema or format applies to that part of the message. */
export type DecodedSides = { readonly [side in RecordSide]?: DecodedPayload | undefined } & {
  readonly headers?: DecodedHeaders | undefined;
};

/** Returns the decoded text of a header, or else its bytes as UTF-8. Returns null for a null header. */
export function headerText(
  record: { readonly headers: readonly RecordHeader[]; readonly decoded?: DecodedSides | undefined },
  index: number,
): string | null {
  const value = record.headers[index]?.value ?? null;
  return record.decoded?.headers?.[index] ?? (value && decodeUtf8(value));
}

/**
 * Returns the text to display. A format's string, such as a UUID, has no quotes, so that it looks the way it
 * is typed.
 */
export function decodedText(decoded: DecodedPayload | undefined): string | undefined {
  const isFormatString = decoded?.format !== undefined && decoded.json?.startsWith('"');
  return isFormatString ? (JSON.parse(decoded.json ?? '') as string) : decoded?.json;
}

/** Returns the text for a column of limited width. */
export function decodedSummary(decoded: DecodedPayload | undefined): string | undefined {
  const text = decodedText(decoded);
  return text !== undefined && decoded?.format?.includes('windowed') ? summarizeWindowedKey(text) : text;
}

export function isDecoded({ decoded }: { readonly decoded?: DecodedSides | undefined }): boolean {
  return decoded?.key?.json !== undefined || decoded?.value?.json !== undefined;
}

/** Returns each warning once. */
export function listDecodingWarnings(
  records: readonly { readonly decoded?: DecodedSides | undefined }[],
): readonly string[] {
  const warnings = records.flatMap(({ decoded }) => [decoded?.key?.warning, decoded?.value?.warning]);
  return [...new Set(warnings)].filter((warning) => warning !== undefined);
}

/**
 * Returns the schema fields for exports and expressions. Undefined fields and the local file path are
 * omitted.
 */
export function schemaFields({ file: _file, ...fields }: SchemaInfo): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
