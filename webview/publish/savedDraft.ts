/** Parses the saved form after the page was hidden or VS Code restarted. */
import { scanPlaces } from '../../src/formats/messages/ids/places.ts';
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { asFields, isCount, stringOr } from '../page/saved.ts';
import type { lastListener } from './publishState.ts';
import { type SuggestedIds, withSuggestedIds } from './suggestedIds.ts';

/** Returns the saved form. Missing or invalid fields get their value from `fallback`, or are left empty. */
export function parseDraft(saved: unknown, fallback: Draft): Draft {
  const draft = asFields(saved);
  const { partition, copies, headers, tombstone, keySchema, valueSchema } = draft;
  const parsed: Draft = {
    topic: stringOr(draft.topic, fallback.topic),
    key: stringOr(draft.key, fallback.key),
    value: stringOr(draft.value, fallback.value),
    tombstone: typeof tombstone === 'boolean' ? tombstone : fallback.tombstone,
    headers: Array.isArray(headers)
      ? headers.map(asFields).map((header) => ({
          key: stringOr(header.key, ''),
          value: stringOr(header.value, ''),
          ...(typeof header.format === 'string' ? { format: header.format } : {}),
        }))
      : fallback.headers,
    partition: isCount(partition, 0) ? partition : null,
    ...parseOriginal(draft.original),
    ...parseDeadLetter(draft.deadLetter),
    copies: isCount(copies, 1) ? copies : fallback.copies,
    keyFormat: stringOr(draft.keyFormat, ''),
    valueFormat: stringOr(draft.valueFormat, ''),
    ...(typeof keySchema === 'string' && { keySchema }),
    ...(typeof valueSchema === 'string' && { valueSchema }),
    timestamp: stringOr(draft.timestamp, ''),
    acks: stringOr(draft.acks, ''),
    every: stringOr(draft.every, ''),
    stopAfter: isCount(draft.stopAfter, 1) ? draft.stopAfter : null,
  };
  return withSuggestedIds(parsed, parseSuggestedIds(draft.suggestedIds, parsed.value));
}

function parseOriginal(saved: unknown): Pick<Draft, 'original'> {
  const { topic, key, keyFormat, partition } = asFields(saved);
  if (typeof topic !== 'string' || typeof key !== 'string' || !isCount(partition, 0)) return {};
  return { original: { topic, key, keyFormat: stringOr(keyFormat, ''), partition } };
}

function parseDeadLetter(saved: unknown): Pick<Draft, 'deadLetter'> {
  const { sourceId, topic, partition, offset, timestamp, target } = asFields(saved);
  if (typeof sourceId !== 'string' || typeof topic !== 'string' || typeof target !== 'string') return {};
  if (!isCount(partition, 0) || !isCount(offset, 0) || typeof timestamp !== 'number') return {};
  return { deadLetter: { sourceId, topic, partition, offset, timestamp, target } };
}

export function parseListener(saved: unknown): typeof lastListener.value {
  const { topic, location } = asFields(saved);
  const { path, line } = asFields(location);
  if (typeof topic !== 'string' || typeof path !== 'string' || !isCount(line, 0)) return null;
  return { topic, location: { path, line } };
}

function parseSuggestedIds(saved: unknown, value: string): SuggestedIds {
  let entries = Array.isArray(saved) ? saved.map(asFields) : [];
  if (entries.some(({ mode }) => mode === undefined)) entries = migrateIds(entries, value);
  return entries.flatMap(
    ({ field, name, id, group, mode, isResent, isUsed, isUndecided, source }): SuggestedIds => {
      if (field !== 'key' && field !== 'value' && field !== 'headers') return [];
      if (mode !== 'new' && mode !== 'existing' && mode !== 'same') return [];
      if (typeof name !== 'string' || typeof id !== 'string' || !isCount(group, 0)) return [];
      const flags = { isResent: isResent === true, isUsed: isUsed === true };
      const placed = { field, name, id, group, mode, ...flags, source: parseSource(source) } as const;
      return [isUndecided === true ? { ...placed, isUndecided } : placed];
    },
  );
}

function parseSource(saved: unknown): SuggestedIds[number]['source'] {
  const { key, value, headers } = asFields(saved);
  if (typeof key !== 'string' || typeof value !== 'string' || !Array.isArray(headers)) return undefined;
  return {
    key,
    value,
    headers: headers
      .map(asFields)
      .map((header) => ({ key: stringOr(header.key, ''), value: stringOr(header.value, '') })),
  };
}

/** Versions up to 0.9 stored flags for each place, and omitted the places inside a JSON string. */
function migrateIds(entries: readonly Record<string, unknown>[], value: string): Record<string, unknown>[] {
  const embedded = scanPlaces(value).filter(
    ({ start, from, quoteDepth }) => quoteDepth > (start < from ? 1 : 0),
  );
  const withModes = entries.map(({ field, name, id, isKept, isResent, isCopied, isForeign, isNew }) => {
    let mode = isCopied && !isNew ? 'existing' : 'new';
    if (isKept && !isResent) mode = 'same';
    // Version 0.7 recorded neither the origin of an ID nor the random IDs that it had published.
    return {
      field,
      name,
      id,
      mode,
      isResent,
      isUsed: isCopied ?? true,
      identity: [id, mode, isForeign && name].join(),
    };
  });
  return withModes.flatMap((entry) => {
    const group = withModes.findIndex(({ identity }) => identity === entry.identity);
    const repeats = embedded.filter(({ name, id }) => id === entry.id && name.endsWith(`.${entry.name}`));
    return [entry, ...repeats].map(({ field, name }) => ({ ...entry, field, name, group }));
  });
}
