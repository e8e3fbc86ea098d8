/** Protobuf's well-known types and their special JSON representations. */
import {
  createRegistry,
  type DescFile,
  type DescMessage,
  file_google_protobuf_any,
  file_google_protobuf_api,
  file_google_protobuf_descriptor,
  file_google_protobuf_duration,
  file_google_protobuf_empty,
  file_google_protobuf_field_mask,
  file_google_protobuf_source_context,
  file_google_protobuf_struct,
  file_google_protobuf_timestamp,
  file_google_protobuf_type,
  file_google_protobuf_wrappers,
  type Registry,
} from './library.ts';

/** The files that can be imported without a reference. */
export const wellKnownFiles: readonly DescFile[] = [
  file_google_protobuf_any,
  file_google_protobuf_api,
  file_google_protobuf_descriptor,
  file_google_protobuf_duration,
  file_google_protobuf_empty,
  file_google_protobuf_field_mask,
  file_google_protobuf_source_context,
  file_google_protobuf_struct,
  file_google_protobuf_timestamp,
  file_google_protobuf_type,
  file_google_protobuf_wrappers,
];

export const wellKnownTypes: Registry = createRegistry(...wellKnownFiles);

export type JsonForm =
  /** A string, such as "2026-01-31T08:00:00Z". */
  | 'text'
  /** The wrapped value. */
  | 'wrapper'
  /** Arbitrary JSON: `struct` is an object, `list` is an array and `value` is any value. */
  | 'struct'
  | 'list'
  | 'value'
  | 'any'
  | 'message';

const wrappedTypeNames = ['Double', 'Float', 'Int64', 'UInt64', 'Int32', 'UInt32', 'Bool', 'String', 'Bytes'];

const forms: ReadonlyMap<string, JsonForm> = new Map<string, JsonForm>([
  ['google.protobuf.Any', 'any'],
  ['google.protobuf.Timestamp', 'text'],
  ['google.protobuf.Duration', 'text'],
  ['google.protobuf.FieldMask', 'text'],
  ['google.protobuf.Struct', 'struct'],
  ['google.protobuf.ListValue', 'list'],
  ['google.protobuf.Value', 'value'],
  ...wrappedTypeNames.map((name) => [`google.protobuf.${name}Value`, 'wrapper'] as const),
]);

export function getJsonForm({ typeName }: DescMessage): JsonForm {
  return forms.get(typeName) ?? 'message';
}

/** Returns the type name of an `Any` URL, such as `shop.Order` for `type.googleapis.com/shop.Order`. */
export function typeNameFromUrl(url: string): string {
  return url.slice(url.lastIndexOf('/') + 1);
}
