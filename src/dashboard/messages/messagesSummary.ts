/** Summarizes the progress of reading and the state of the list for the webview. */
import type { StoredRecord } from '../../messages/message.ts';
import type { RecordList } from '../../messages/recordList.ts';
import type { ActiveFilter } from './activeFilter.ts';
import type { MessagesState, TimeRange } from './messagesProtocol.ts';
import type { MessagesReader } from './messagesReader.ts';
import type { MessagesQuery } from './messagesRequests.ts';
import type { RecordStore } from './recordStore.ts';
import { getUncommittedStatus } from './recordViews.ts';

interface SummaryInput {
  readonly query: MessagesQuery;
  /** undefined before reading starts. */
  readonly reader: MessagesReader | undefined;
  readonly isTopicMissing: boolean;
  /** The store whose records the view shows. */
  readonly store: RecordStore;
  readonly selected: StoredRecord | undefined;
  readonly filter: ActiveFilter;
  readonly columns: readonly string[];
  readonly schemaProblem: string | null;
}

export function summarizeMessages(input: SummaryInput): MessagesState {
  const { query, reader, isTopicMissing, store, selected, filter, columns, schemaProblem } = input;
  const { list } = store;
  return {
    query,
    phase: isTopicMissing ? 'waiting' : (reader?.phase ?? 'idle'),
    read: store.read,
    retained: list.all.length,
    shown: list.shown.length,
    total: reader?.total ?? 0,
    unsearched: reader?.unsearched ?? 0,
    limit: store.bounds.records,
    limitBytes: store.bounds.bytes,
    isLimitedByBytes: list.evictedBySize || store.isFullOfBytes,
    isPaused: store.isPaused,
    newer: store.newer,
    selected:
      selected === undefined
        ? null
        : {
            partition: selected.partition,
            offset: selected.offset,
            index: list.indexOf(selected),
            uncommitted: getUncommittedStatus(selected),
          },
    columns,
    filterError: filter.error,
    filtering: filter.isFiltering,
    unevaluated: filter.summarizeUnevaluated(list.all),
    filterWarnings: reader?.phase === 'loading' ? [] : filter.warnings,
    span: getTimeSpan(list),
    problems: reader?.problems ?? [],
    schemaProblem,
  };
}

/** Returns true if the unfiltered list contains all messages of the topic. */
export function hasWholeTopic(state: MessagesState): boolean {
  const { query, phase, read, retained, limit, isLimitedByBytes, problems } = state;
  const { kind } = query.from;
  const fromBeginning = kind === 'earliest' || (kind === 'tail' && read < limit && !isLimitedByBytes);
  const isRead = phase === 'live' && read === retained && problems.length === 0;
  return fromBeginning && isRead && query.partitions === null;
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
