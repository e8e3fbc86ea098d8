/** One request to the registry as its handler gets it, and what the handler returns. */
import { isSerial } from './model.ts';
import type { RegistryRecord } from './records.ts';
import { Refusal } from './refusal.ts';
import type { Schemas } from './schemas.ts';
import type { Store } from './store.ts';

export interface Call {
  readonly store: Store;
  readonly schemas: Schemas;
  /** What stands for each `*` of the route, decoded. */
  readonly parameters: readonly string[];
  readonly query: ReadonlyMap<string, string>;
  readonly body: string;
}

export interface Outcome {
  /** A string is sent as it is, anything else as JSON. */
  readonly response: unknown;
  /** The response is sent once `_schemas` has them. */
  readonly records?: readonly RegistryRecord[];
}

/** Python sends `True`. */
export function isSet({ query }: Call, flag: string): boolean {
  return query.get(flag)?.toLowerCase() === 'true';
}

export function subjectIn({ parameters: [subject = ''] }: Call): string {
  return subject;
}

/** -1 for the latest. @throws {Refusal} */
export function versionIn({ parameters: [, text = ''] }: Call): number {
  if (text === 'latest' || text === '-1') return -1;
  if (/^\d+$/.test(text) && isSerial(Number(text))) return Number(text);
  throw new Refusal('invalidVersion', `'${text}' is not a valid version. Use a number from 1, or "latest".`);
}
