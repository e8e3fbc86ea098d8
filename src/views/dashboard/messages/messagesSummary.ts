/** Summarizes the progress of reading and the state of the list for the webview. */

import { findOriginHeader } from '../../../formats/messages/deadLetters/readFailure.ts';
import { getUncommittedStatus } from '../../../formats/messages/jsonLines/jsonLine.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { RecordList } from '../../../formats/messages/recordList.ts';
import type { ActiveFilter } from './activeFilter.ts';
import { SubsetReader } from './deliveries/subsetReader.ts';
import type { MessagesState, TimeRange } from './messagesProtocol.ts';
import type { MessagesSource } from './messagesSource.ts';
import type { TopicSearch } from './search/topicSearch.ts';
import { showsFailure } from './showsFailure.ts';

const deadLetterSampleSize = 50;

interface SummaryInput {
  readonly source: MessagesSource;
  readonly search: TopicSearch | undefined;
  readonly selected: StoredRecord | undefined;
  readonly filter: ActiveFilter;
  readonly columns: readonly string[];
  readonly hasTypes: boolean;
  readonly schemaProblem: string | null;
}

export function summarizeMessages(input: SummaryInput): MessagesState {
  const { source, search, selected, filter, columns, hasTypes, schemaProblem } = input;
  const { query, reader, isWaiting, visibleStore: store } = source;
  const { names, missing, denied, omitted, completeness } = source.topics;
  const { list } = search?.options ?? store;
  const isSubset = reader instanceof SubsetReader;
  // A search starts with an empty list, even if loaded messages match.
  const hasMatch = list.shown.length > 0 || store.list.shown.length > 0;
  return {
    query,
    topics: { names, missing, denied, omitted, completeness },
    phase: isWaiting ? 'waiting' : (reader?.phase ?? 'idle'),
    read: isSubset ? list.all.length : store.read,
    retained: list.all.length,
    shown: list.shown.length,
    total: reader?.total ?? 0,
    unsearched: reader?.unsearched ?? 0,
    hasOpenTransaction: reader?.hasOpenTransaction ?? false,
    removal: source.removal,
    limit: store.bounds.records,
    limitBytes: store.bounds.bytes,
    isLimitedByBytes: list.evictedBySize || store.isFullOfBytes,
    hasEvicted: list.hasEvicted,
    subsetGap: isSubset ? reader.gap : null,
    isPartial: isPartial(source),
    search: null,
    isPaused: store.isPaused,
    newer: store.newer,
    selected:
      selected === undefined
        ? null
        : {
            topic: selected.topic,
            partition: selected.partition,
            offset: selected.offset,
            index: list.indexOf(selected),
            uncommitted: getUncommittedStatus(selected),
          },
    columns,
    hasTypes,
    hasDeadLetters: mayHaveDeadLetters(list),
    filterError: filter.error,
    filtering: filter.isFiltering,
    unevaluated: filter.summarizeUnevaluated(store.list.all),
    filterWarnings: reader?.phase === 'loading' ? [] : filter.warnings,
    suggestion: hasMatch ? undefined : filter.suggestExpression(store.list.all),
    span: getTimeSpan(list),
    problems: reader?.problems ?? [],
    schemaProblem,
    ...search?.summary,
  };
}

/** Returns true if the topics can have messages that are not in the unfiltered list. */
export async function mayHaveMoreMessages(source: MessagesSource): Promise<boolean> {
  if (source.visibleStore.bufferedCount > 0) return true;
  return !hasWholeTopic(source) || (await source.mayHideMessages());
}

/**
 * Returns true if all messages of the query's topics are loaded. This includes those that arrived during a
 * pause, because the filter covers them too.
 */
function hasWholeTopic({ query, reader, topics, visibleStore: store }: MessagesSource): boolean {
  const { list, read, bounds } = store;
  const { kind } = query.from;
  const isLimited = read >= bounds.records || list.evictedBySize || store.isFullOfBytes;
  const fromBeginning = kind === 'earliest' || (kind === 'tail' && !isLimited);
  const retainsAll = read === list.all.length + store.bufferedCount;
  const isRead = reader?.phase === 'live' && retainsAll && reader.problems.length === 0;
  return fromBeginning && isRead && query.partitions === null && topics.omitted === 0;
}

/** A search cannot reproduce the latest value per key or a subset, so it is not offered for these. */
function isPartial(source: MessagesSource): boolean {
  const { query, reader, store } = source;
  if (reader === undefined || reader instanceof SubsetReader || query.from.kind === 'latestPerKey')
    return false;
  if (reader.phase === 'loading') return reader.total >= store.bounds.records;
  return !hasWholeTopic(source);
}

/** Checks only both ends of the list, because it runs for every update. */
function mayHaveDeadLetters({ shown }: RecordList): boolean {
  const sample = [...shown.slice(0, deadLetterSampleSize), ...shown.slice(-deadLetterSampleSize)];
  return sample.some((record) => showsFailure(record) || findOriginHeader(record.headers) !== undefined);
}

/** Returns the earliest and latest timestamps, or null if no record has one. */
function getTimeSpan({ all }: RecordList): TimeRange | null {
  let from = Number.POSITIVE_INFINITY;
  let until = Number.NEGATIVE_INFINITY;
  for (const { timestamp } of all) {
    if (timestamp < 0) continue;
    from = Math.min(from, timestamp);
    until = Math.max(until, timestamp);
  }
  return from <= until ? { from, until } : null;
}
