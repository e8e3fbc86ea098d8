/** The `deliveries` argument of `read` and `trace`. */
import { z } from 'zod';
import { listGapNotes, type RecordWithHistory, toHistoryJson } from '../../client/history/historyJson.ts';

const maxGroups = 10;

export const deliveriesArgument = z
  .boolean()
  .optional()
  .describe('Adds which groups received, retried, committed or skipped each message');

/** Returns the fields to add to a message. Above the limit, exceptional groups have priority. */
export function previewHistory({ history }: RecordWithHistory): object {
  if (!history) return {};
  const omittedGroups = history.deliveries.length - maxGroups;
  if (omittedGroups <= 0) return toHistoryJson(history);
  const sorted = history.deliveries.toSorted((a, b) => Number(b.isExceptional) - Number(a.isExceptional));
  return { ...toHistoryJson({ ...history, deliveries: sorted.slice(0, maxGroups) }), omittedGroups };
}

export function listDeliveryNotes(records: readonly RecordWithHistory[]): readonly string[] {
  const notes = [...listGapNotes(records)];
  if (records.some(({ history }) => history?.deliveries.some(({ state }) => state === 'committed')))
    notes.push('A commit does not prove that processing succeeded.');
  return notes;
}
