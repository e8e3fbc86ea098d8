/** The metadata of a schema version. Clients use its properties to select a version. */
import { isObject } from '../../base/json/isObject.ts';
import { RegistryApiError } from './registryApiError.ts';

/** Names and lists are sorted, and empty parts are omitted. Equal metadata therefore has equal JSON. */
export interface SchemaMetadata {
  /** The tags by field path. */
  readonly tags?: Readonly<Record<string, readonly string[]>>;
  readonly properties?: Readonly<Record<string, string>>;
  /** The names of the properties that contain secrets. */
  readonly sensitive?: readonly string[];
}

/** @throws {RegistryApiError} if the value does not have the shape of metadata */
export function readMetadata(value: unknown): SchemaMetadata {
  if (!isObject(value)) throw invalidMetadata();
  const tags = readEntries(value.tags, readNames);
  const properties = readEntries(value.properties, readProperty);
  const sensitive = readNames(value.sensitive);
  return {
    ...(tags.length > 0 && { tags: Object.fromEntries(tags) }),
    ...(properties.length > 0 && { properties: Object.fromEntries(properties) }),
    ...(sensitive.length > 0 && { sensitive }),
  };
}

/** Returns a text that is equal for equal metadata. It is empty if there is no metadata. */
export function metadataKey(metadata: SchemaMetadata = {}): string {
  return Object.keys(metadata).length === 0 ? '' : JSON.stringify(metadata);
}

function readEntries<Value>(value: unknown, read: (item: unknown) => Value): readonly [string, Value][] {
  const entries = value ?? {};
  if (!isObject(entries)) throw invalidMetadata();
  return Object.keys(entries)
    .sort()
    .map((name) => [name, read(entries[name])]);
}

function readNames(value: unknown): readonly string[] {
  const names = value ?? [];
  if (!Array.isArray(names) || names.some((name) => typeof name !== 'string')) throw invalidMetadata();
  return [...new Set<string>(names)].sort();
}

/** Confluent's registry converts numbers and booleans to strings. */
function readProperty(value: unknown): string {
  if (typeof value === 'object') throw invalidMetadata();
  return String(value);
}

function invalidMetadata(): RegistryApiError {
  return new RegistryApiError(
    'invalidSchema',
    '"metadata" must have the form {"properties": {"name": "text"}, "tags": {"path": ["tag"]}, "sensitive": ["name"]}.',
  );
}
