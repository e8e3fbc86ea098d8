/** Finds the numbers behind the dates and times that `connect-json` shows as text. */
import { decodeUtf8 } from '../bytes.ts';
import { parseExactJson } from '../json/json.ts';
import type { StoredRecord } from '../message.ts';

/** The stored numbers by their texts. A text has only one number, because its digits show the unit. */
export type StoredTimes = ReadonlyMap<unknown, number | bigint>;

/** Returns the times of the key and the value. */
export function findStoredTimes(record: StoredRecord): StoredTimes {
  const times = new Map<unknown, number | bigint>();
  const collect = (shown: unknown, stored: unknown): void => {
    if (typeof stored === 'number' || typeof stored === 'bigint') {
      if (typeof shown === 'string') times.set(shown, stored);
      return;
    }
    const storedChildren = toChildren(stored);
    for (const [name, child] of toChildren(shown)) collect(child, storedChildren.get(name));
  };
  for (const side of ['key', 'value'] as const) {
    const bytes = record[side];
    const decoded = record.decoded?.[side];
    if (bytes === null || decoded?.format !== 'connect-json' || decoded.json === undefined) continue;
    collect(parsePayload(decoded.json), parsePayload(decodeUtf8(bytes)));
  }
  return times;
}

function parsePayload(envelope: string): unknown {
  return toChildren(parseExactJson(envelope)).get('payload');
}

function toChildren(value: unknown): ReadonlyMap<string, unknown> {
  if (value instanceof Map) return value;
  return new Map(value instanceof Object ? Object.entries(value) : []);
}
