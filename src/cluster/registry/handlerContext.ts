/** The input and result of a registry request handler, and helpers for reading parameters. */
import { isPositiveInt32 } from './model.ts';
import type { RegistryRecord } from './records.ts';
import { RegistryApiError } from './registryApiError.ts';
import type { RegistryStore } from './registryStore.ts';
import type { SchemaInspector } from './schemaInspector.ts';

/** The query parameters. Iteration returns every value of a repeated parameter. */
export interface RegistryQuery extends Iterable<readonly [name: string, value: string]> {
  get(name: string): string | null | undefined;
  has(name: string): boolean;
}

export interface HandlerContext {
  readonly store: RegistryStore;
  readonly schemas: SchemaInspector;
  /** The decoded path segments that match the route's `*` wildcards. */
  readonly parameters: readonly string[];
  readonly query: RegistryQuery;
  readonly body: string;
}

export interface HandlerResult {
  /** A string is sent as is, and anything else as JSON. */
  readonly response: unknown;
  /** Records to write to `_schemas` before the response is sent. */
  readonly records?: readonly RegistryRecord[];
}

/** Checks a boolean query parameter. Case is ignored, because the Python client sends `True`. */
export function isFlagSet({ query }: HandlerContext, flag: string): boolean {
  return query.get(flag)?.toLowerCase() === 'true';
}

export function getSubjectParam({ parameters: [subject = ''] }: HandlerContext): string {
  return subject;
}

/**
 * Returns the version number from the path, or -1 for the latest.
 * @throws {RegistryApiError}
 */
export function getVersionParam({ parameters: [, text = ''] }: HandlerContext): number {
  if (text === 'latest' || text === '-1') return -1;
  if (/^\d+$/.test(text) && isPositiveInt32(Number(text))) return Number(text);
  throw new RegistryApiError(
    'invalidVersion',
    `'${text}' is not a valid version. Use a number from 1, or "latest".`,
  );
}
