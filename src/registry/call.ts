/** One request to the registry as its handler gets it, and what the handler returns. */
import { isPositiveInt32 } from './model.ts';
import type { RegistryRecord } from './records.ts';
import { RegistryApiError } from './refusal.ts';
import type { SchemaInspector } from './schemas.ts';
import type { RegistryStore } from './store.ts';

export interface HandlerContext {
  readonly store: RegistryStore;
  readonly schemas: SchemaInspector;
  /** What stands for each `*` of the route, decoded. */
  readonly parameters: readonly string[];
  readonly query: ReadonlyMap<string, string>;
  readonly body: string;
}

export interface HandlerResult {
  /** A string is sent as it is, anything else as JSON. */
  readonly response: unknown;
  /** The response is sent once `_schemas` has them. */
  readonly records?: readonly RegistryRecord[];
}

/** Python sends `True`. */
export function isFlagSet({ query }: HandlerContext, flag: string): boolean {
  return query.get(flag)?.toLowerCase() === 'true';
}

export function getSubjectParam({ parameters: [subject = ''] }: HandlerContext): string {
  return subject;
}

/** -1 for the latest. @throws {RegistryApiError} */
export function getVersionParam({ parameters: [, text = ''] }: HandlerContext): number {
  if (text === 'latest' || text === '-1') return -1;
  if (/^\d+$/.test(text) && isPositiveInt32(Number(text))) return Number(text);
  throw new RegistryApiError(
    'invalidVersion',
    `'${text}' is not a valid version. Use a number from 1, or "latest".`,
  );
}
