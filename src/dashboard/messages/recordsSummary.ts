/** How far a reading is and how much of it is shown, as the webview gets it. */
import type { StoredRecord } from '../../messages/message.ts';
import type { RecordList } from '../../messages/recordList.ts';
import type { FilterInForce } from './filterInForce.ts';
import type { RecordStore } from './recordStore.ts';
import type { RecordsState, TimeRange } from './recordsProtocol.ts';
import type { RecordsReading } from './recordsReading.ts';
import type { RecordsQuery } from './recordsRequests.ts';
import { uncommittedOf } from './recordViews.ts';

interface Summarized {
  readonly query: RecordsQuery;
  /** undefined before anything is read. */
  readonly reading: RecordsReading | undefined;
  /** The topic does not exist yet. */
  readonly isMissing: boolean;
  /** The records that are in view. */
  readonly store: RecordStore;
  readonly selected: StoredRecord | undefined;
  readonly filter: FilterInForce;
  readonly columns: readonly string[];
  readonly schemaTrouble: string | null;
}

export function summaryOf(parts: Summarized): RecordsState {
  const { query, reading, isMissing, store, selected, filter, columns, schemaTrouble } = parts;
  const { list } = store;
  return {
    query,
    phase: isMissing ? 'waiting' : (reading?.phase ?? 'idle'),
    read: store.read,
    kept: list.all.length,
    shown: list.shown.length,
    total: reading?.total ?? 0,
    unsearched: reading?.unsearched ?? 0,
    limit: store.bounds.records,
    limitBytes: store.bounds.bytes,
    byBytes: list.byBytes || store.isFullOfBytes,
    held: store.held,
    newer: store.newer,
    selected:
      selected === undefined
        ? null
        : {
            partition: selected.partition,
            offset: selected.offset,
            index: list.indexOf(selected),
            uncommitted: uncommittedOf(selected),
          },
    columns,
    filterError: filter.error,
    filtering: filter.isAsked,
    unjudged: filter.unjudged(list.all),
    span: spanOf(list),
    problems: reading?.problems ?? [],
    schemaTrouble,
  };
}

/** Whether all messages of the topic are in the list, before the filter. */
export function hasWholeTopic(state: RecordsState): boolean {
  const { query, phase, read, kept, limit, byBytes, problems } = state;
  const { kind } = query.from;
  const fromBeginning = kind === 'earliest' || (kind === 'tail' && read < limit && !byBytes);
  const isRead = phase === 'live' && read === kept && problems.length === 0;
  return fromBeginning && isRead && query.partitions === null;
}

/** The earliest and the latest timestamp; null where there is none. */
function spanOf({ all }: RecordList): TimeRange | null {
  let from = Number.POSITIVE_INFINITY;
  let until = Number.NEGATIVE_INFINITY;
  for (const { timestamp } of all) {
    if (timestamp < 0) continue;
    from = Math.min(from, timestamp);
    until = Math.max(until, timestamp);
  }
  return from <= until ? { from, until } : null;
}
