/** The `deliveries` argument of `read` and `trace`. */

import { explainIncompleteList } from '../../base/kafka/completeness.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { assessLists } from '../../client/assessLists.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { listGapNotes, type RecordWithHistory, toHistoryJson } from '../../client/history/historyJson.ts';
import { HistoryReader, type HistoryService } from '../../client/history/historyReader.ts';
import { z } from '../mcpLibraries.ts';

interface PageOptions {
  readonly deliveries?: boolean | undefined;
  readonly limit: number;
  readonly isBackward: boolean;
}

const maxGroups = 10;

export const deliveriesArgument = z
  .boolean()
  .optional()
  .describe('Adds which groups received, retried, committed or skipped each message');

/**
 * Returns a function that adds the history to those matches that can be on the page. It runs during the scan,
 * because the history counts towards the size of the page.
 */
export function createPageLookup(
  service: HistoryService,
  { deliveries, limit, isBackward }: PageOptions,
): (matches: readonly RecordWithHistory[]) => Promise<readonly RecordWithHistory[]> {
  const reader = new HistoryReader(service);
  return async (matches) => {
    if (!deliveries) return matches;
    const start = isBackward ? Math.max(0, matches.length - limit) : 0;
    const candidates = await reader.addHistories(matches.slice(start, start + limit));
    return matches.toSpliced(start, limit, ...candidates);
  };
}

/** Returns the fields to add to a message. Above the limit, exceptional groups have priority. */
export function previewHistory({ history }: RecordWithHistory): object {
  if (!history) return {};
  const omittedGroups = history.deliveries.length - maxGroups;
  if (omittedGroups <= 0) return toHistoryJson(history);
  const sorted = history.deliveries.toSorted((a, b) => Number(b.isExceptional) - Number(a.isExceptional));
  return { ...toHistoryJson({ ...history, deliveries: sorted.slice(0, maxGroups) }), omittedGroups };
}

export async function listDeliveryNotes(
  service: ClusterService,
  records: readonly RecordWithHistory[],
): Promise<readonly string[]> {
  if (records.every(({ history }) => history === undefined)) return [];
  const notes = [...listGapNotes(records)];
  if (records.some(({ history }) => history?.deliveries.some(({ state }) => state === 'committed')))
    notes.push('A commit does not prove that processing succeeded.');
  // A failure here must not discard the messages that were already read.
  const completeness = await service.metadata([]).then(
    (cluster) => assessLists(cluster, service).groups,
    () => 'unavailable' as const,
  );
  const gap = explainIncompleteList('groups', completeness, englishLocalizer);
  if (gap !== undefined) notes.push(`Other groups may have received these messages. ${gap}`);
  return notes;
}
