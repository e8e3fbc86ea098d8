/** The state of the Messages view, and the handler that updates it from the host's messages. */
import { computed } from '@preact/signals-core';
import { isTopicList } from '../../src/base/kafka/topicList.ts';
import type {
  DashboardUpdate,
  DeliveriesState,
  DetailMatches,
  Histogram,
  MessageFilter,
  MessagesActionResult,
  MessagesFrom,
  MessagesOrder,
  MessagesQuery,
  MessagesState,
  RecordDetail,
  RecordPosition,
  RecordRow,
  RecordRows,
  ShownHistory,
  TimeRange,
  TraceState,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { clusterLifetime, createActionLifetime, pageLifetime } from '../page/lifetime.ts';
import { createTopicLifetime } from '../state/state.ts';
import type { SearchFilter } from './searchFilter.ts';

export type ValueFormat = 'raw' | 'pretty' | 'hex';

/**
 * The reason why the list is paused: the user pressed Pause, or scrolled away from the top. A selected record
 * also pauses the list, but is not tracked here.
 */
type PauseReason = 'pause' | 'scroll';

export type FixedColumn = 'time' | 'topic' | 'partition' | 'offset' | 'key' | 'type' | 'size';
/** The name of a custom column is `=` followed by its expression. */
export type ColumnName = FixedColumn | `=${string}`;

export interface TopicFilter {
  readonly topic: string;
  readonly filter: SearchFilter;
}

export const rowHeight = 22;
const prefetchRows = 100;
const confirmationMs = 10_000;

/** The query that the user has selected. */
export const query = pageLifetime.signal<MessagesQuery>({
  topic: '',
  from: { kind: 'tail' },
  partitions: null,
  uncommitted: false,
});
const topicLifetime = createTopicLifetime(() => query.value.topic);
export const queryLifetime = createActionLifetime(topicLifetime, () => query.value);
export const emptyFilter: MessageFilter = { text: '', mode: 'text', matchCase: false };
/** The filter of the query's topic. */
export const filter = pageLifetime.signal<SearchFilter>(emptyFilter);
/** The filter for which the user last pressed Enter. */
export const submittedFilter = queryLifetime.signal<SearchFilter | null>(null);
/** The filters of the other topics, with the most recently shown topic last. */
export const otherFilters = pageLifetime.signal<readonly TopicFilter[]>([]);
/** True if the histogram is shown even in a short window. */
export const isHistogramPinned = pageLifetime.signal(false);
export const order = pageLifetime.signal<MessagesOrder>('time');
/** True if the query is a list of topics or a pattern. */
export const hasTopicList = computed(() => isTopicList(query.value.topic));
/** The offsets of different topics are unrelated, so several topics are always merged by time. */
export const effectiveOrder = computed(() => (hasTopicList.value ? 'time' : order.value));
/** The trace that is shown in place of the list. */
export const trace = clusterLifetime.signal<TraceState | null>(null);
/** The last state from the host, or null before the first. */
export const records = clusterLifetime.signal<MessagesState | null>(null);
export const rows = clusterLifetime.signal<RecordRows>({ first: 0, total: 0, items: [] });
const emptyCells = { topic: '', partition: 0, offset: 0, key: 0, type: 0, value: 0 };
/** The longest cells among the topic's rows so far. They only grow, so that the columns stay still. */
export const longestCells = clusterLifetime.signal(emptyCells);
export const detail = clusterLifetime.signal<RecordDetail | null>(null);
const detailLifetime = createActionLifetime(clusterLifetime, () => detail.value);
export const matches = detailLifetime.signal<DetailMatches | null>(null);
/** A new object for each step, so that a step to the only match also scrolls to it. */
export const matchStep = detailLifetime.signal({ index: 0 });
export const currentMatch = computed(() => matches.value?.items[matchStep.value.index]);
export const deliveries = clusterLifetime.signal<DeliveriesState>({
  selected: null,
  rows: [],
  groups: [],
  error: null,
});
/** The history of the message in the details. undefined until it has been read. */
export const selectedHistory = computed(() => {
  const { selected } = deliveries.value;
  return selected && detail.value && isSamePosition(selected, detail.value) ? selected.history : undefined;
});
export const histogram = clusterLifetime.signal<Histogram | null>(null);
export const histogramError = clusterLifetime.signal<{
  readonly name: string;
  readonly message: string;
} | null>(null);
export const result = queryLifetime.signal<MessagesActionResult | null>(null);
export const pauseReason = queryLifetime.signal<PauseReason | null>(null);
/** The index of the row to select as soon as it arrives. */
export const pendingSelection = queryLifetime.signal<number | null>(null);
/** The user's preferred value format for each topic. */
export const formats = pageLifetime.signal<Readonly<Record<string, ValueFormat>>>({});
/** The column widths in pixels that the user has set. */
export const widths = pageLifetime.signal<Partial<Readonly<Record<ColumnName, number>>>>({});
/** The time range that is selected in the histogram, while the user is still changing the selection. */
export const pendingRange = topicLifetime.signal<TimeRange | null>(null);
/** Set if the entered start offset or time is invalid. */
export const startInputError = queryLifetime.signal<string | null>(null);

/**
 * True while the user edits the start time in its input field. Otherwise, the time is shown as a chip (a
 * small badge) in the toolbar.
 */
export const isEditingTime = queryLifetime.signal(false);

/** The index of the first visible row. It mirrors the list's scroll position. */
export const firstVisible = pageLifetime.signal(0);
export const visibleCount = pageLifetime.signal(30);

/** The rows to request from the host: the visible ones and some around them. */
export const requestedWindow = computed(() => {
  // At the top of a live list, each update replaces all rows. One more page is enough to start scrolling.
  if (firstVisible.value === 0) return { first: 0, count: 2 * visibleCount.value };
  const first = Math.max(0, Math.floor((firstVisible.value - prefetchRows) / prefetchRows) * prefetchRows);
  return { first, count: Math.ceil((visibleCount.value + 3 * prefetchRows) / prefetchRows) * prefetchRows };
});

/** Another query or another filter can hide any row. */
const listLifetime = createActionLifetime(queryLifetime, () => filter.value);
/** The rows that were selected with Shift or Ctrl. */
export const markedRows = listLifetime.signal<readonly RecordPosition[] | null>(null);

/** The number of rows in the whole list. */
export const total = computed(() => rows.value.total);
export const selectedIndex = computed(() => records.value?.selected?.index ?? -1);

/** The index of the selected record in the trace, or -1. */
export const selectedStep = computed(() => {
  const selected = records.value?.selected;
  return (selected && trace.value?.steps.findIndex(({ record }) => isSamePosition(record, selected))) ?? -1;
});

/** Returns true if the topic is the query, matches its list or pattern, or has a step in the trace. */
export function showsTopic(topic: string): boolean {
  const isInList = hasTopicList.value && records.value?.topics.names.includes(topic) === true;
  const isInTrace = trace.value?.steps.some(({ record }) => record.topic === topic) === true;
  return topic === query.value.topic || isInList || isInTrace;
}

export function toPosition({ topic, partition, offset }: RecordPosition): RecordPosition {
  return { topic, partition, offset };
}

export function isSamePosition(a: RecordPosition, b: RecordPosition): boolean {
  return a.topic === b.topic && a.partition === b.partition && a.offset === b.offset;
}

export function findRowHistory(position: RecordPosition): ShownHistory | undefined {
  return deliveries.value.rows.find((row) => isSamePosition(row, position));
}

/** Returns true if the list has only the messages with certain deliveries. */
export function isSubset({ kind }: MessagesFrom): boolean {
  return kind === 'exceptional' || kind === 'pending';
}

/** Returns true if the list can include the messages of aborted and open transactions. */
export function supportsUncommitted(from: MessagesFrom): boolean {
  return from.kind !== 'latestPerKey' && !isSubset(from);
}

export function rowAt(index: number): RecordRow | undefined {
  return rows.value.items[index - rows.value.first];
}

/** An excerpt can be longer than the row's key, because a matching UUID is not shortened. */
function measureKey({ key, matches }: RecordRow): number {
  if (matches?.key === undefined) return key?.length ?? 0;
  const { before, match, after } = matches.key;
  return before.length + match.length + after.length;
}

function measureCells(items: readonly RecordRow[]): void {
  const { topic } = query.value;
  const previous = longestCells.value.topic === topic ? longestCells.value : emptyCells;
  longestCells.value = {
    topic,
    partition: Math.max(previous.partition, ...items.map(({ partition }) => String(partition).length)),
    offset: Math.max(previous.offset, ...items.map(({ offset }) => String(offset).length)),
    key: Math.max(previous.key, ...items.map(measureKey)),
    type: Math.max(previous.type, ...items.map(({ typeName }) => typeName?.length ?? 0)),
    value: Math.max(previous.value, ...items.map(({ value }) => value.length)),
  };
}

/** A confirmation expires. A problem stays until the user's next action. */
function showResult(shown: MessagesActionResult | null): void {
  result.value = shown;
  if (shown?.kind !== 'exported' && shown?.kind !== 'copied') return;
  setTimeout(() => {
    if (result.value === shown) result.value = null;
  }, confirmationMs);
}

/** Applies a message from the host. */
export function receive(message: DashboardUpdate): void {
  switch (message.type) {
    case 'records':
      records.value = message.records;
      break;
    case 'recordRows':
      rows.value = message.rows;
      measureCells(message.rows.items);
      break;
    case 'recordDetail':
      detail.value = message.detail;
      break;
    case 'recordMatches':
      matches.value = message.matches;
      matchStep.value = { index: 0 };
      break;
    case 'deliveries':
      deliveries.value = message.deliveries;
      break;
    case 'trace':
      trace.value = message.trace;
      break;
    case 'histogram':
      histogram.value = message.histogram;
      histogramError.value = message.error;
      break;
    case 'recordsResult':
      showResult(message.result);
      break;
    default:
      break;
  }
}
