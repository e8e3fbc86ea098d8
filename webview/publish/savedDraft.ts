/** Parses the saved form after the page was hidden or VS Code restarted. */
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { asFields, isCount, stringOr } from '../page/saved.ts';
import type { lastListener } from './publishState.ts';
import { parseSuggestedIds, withSuggestedIds } from './suggestedIds.ts';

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
  return withSuggestedIds(parsed, parseSuggestedIds(draft.suggestedIds));
}

export function parseListener(saved: unknown): typeof lastListener.value {
  const { topic, location } = asFields(saved);
  const { path, line } = asFields(location);
  if (typeof topic !== 'string' || typeof path !== 'string' || !isCount(line, 0)) return null;
  return { topic, location: { path, line } };
}
