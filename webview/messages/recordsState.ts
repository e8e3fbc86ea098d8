/** What the Messages view shows, as signals, and how the host's messages change them. */
import { computed, signal } from '@preact/signals-core';
import type {
  DashboardUpdate,
  Histogram,
  MessagesActionResult,
  MessagesOrder,
  MessagesQuery,
  MessagesState,
  RecordDetail,
  RecordRow,
  RecordRows,
  RecordsFilter,
  TimeRange,
} from '../../src/dashboard/dashboardProtocol.ts';

export type ValueFormat = 'raw' | 'pretty' | 'hex';

/** Why the list stands still, besides a selection. */
export type PauseReason = 'pause' | 'scroll' | null;

export type FixedColumn = 'time' | 'partition' | 'offset' | 'key' | 'size';
/** Those that were added have their expression in the name. */
export type ColumnName = FixedColumn | `=${string}`;

export const rowHeight = 22;
const prefetchRows = 100;

/** What is chosen to be read. */
export const query = signal<MessagesQuery>({
  topic: '',
  from: { kind: 'tail' },
  partitions: null,
  uncommitted: false,
});
export const filter = signal<RecordsFilter>({ text: '', mode: 'text', matchCase: false });
export const order = signal<MessagesOrder>('time');
/** The host's word on it; null before the first. */
export const records = signal<MessagesState | null>(null);
export const rows = signal<RecordRows>({ first: 0, total: 0, items: [] });
export const detail = signal<RecordDetail | null>(null);
export const histogram = signal<Histogram | null>(null);
export const histogramError = signal<{ readonly name: string; readonly message: string } | null>(null);
export const result = signal<MessagesActionResult | null>(null);
export const pauseReason = signal<PauseReason>(null);
/** Where the selection goes as soon as its row is known. */
export const pendingSelection = signal<number | null>(null);
/** How a person wants to see values, by topic. */
export const formats = signal<Readonly<Record<string, ValueFormat>>>({});
/** Widths in px that a person has chosen. */
export const widths = signal<Partial<Readonly<Record<ColumnName, number>>>>({});
/** The brush while it is being moved. */
export const pendingRange = signal<TimeRange | null>(null);
/** What was typed as an offset or a time and is none. */
export const startInputError = signal<'offset' | 'time' | null>(null);

/** The time that is read from stands in its field, and not beside the filter. */
export const isEditingTime = signal(false);

/** First row in view, and how many fit. */
export const firstVisible = signal(0);
export const visibleCount = signal(30);

/** The rows that should be known: those in view, and some around them. */
export const requestedWindow = computed(() => {
  const first = Math.max(0, Math.floor((firstVisible.value - prefetchRows) / prefetchRows) * prefetchRows);
  return { first, count: Math.ceil((visibleCount.value + 3 * prefetchRows) / prefetchRows) * prefetchRows };
});

/** Rows of the whole list. */
export const total = computed(() => rows.value.total);
export const selectedIndex = computed(() => records.value?.selected?.index ?? -1);

export function rowAt(index: number): RecordRow | undefined {
  return rows.value.items[index - rows.value.first];
}

/** Takes one message of the host. */
export function receive(message: DashboardUpdate): void {
  switch (message.type) {
    case 'records':
      records.value = message.records;
      break;
    case 'recordRows':
      rows.value = message.rows;
      break;
    case 'recordDetail':
      detail.value = message.detail;
      break;
    case 'histogram':
      histogram.value = message.histogram;
      histogramError.value = message.error;
      break;
    case 'recordsResult':
      result.value = message.result;
      break;
    default:
      break;
  }
}
