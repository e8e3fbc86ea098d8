/** Parses the saved state of the Messages view after the page was hidden or VS Code restarted. */
import type {
  MessagesFrom,
  MessagesOrder,
  MessagesQuery,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { asFields, isCount, stringOr } from '../page/saved.ts';
import type { ColumnName, TopicFilter, ValueFormat } from './messagesState.ts';
import type { FilterOptions, SearchFilter } from './searchFilter.ts';

export const maxStoredFilters = 50;

interface SavedMessagesState {
  readonly query: MessagesQuery | undefined;
  readonly filter: SearchFilter | undefined;
  readonly otherFilters: readonly TopicFilter[];
  readonly isHistogramPinned: boolean;
  readonly order: MessagesOrder;
  readonly formats: Readonly<Record<string, ValueFormat>>;
  readonly widths: Partial<Readonly<Record<ColumnName, number>>>;
}

export function parseSavedState(saved: unknown): SavedMessagesState {
  const { query, filter, otherFilters, isHistogramPinned, order, formats, widths } = asFields(saved);
  return {
    query: query === undefined ? undefined : parseQuery(query),
    filter: filter === undefined ? undefined : parseFilter(filter),
    otherFilters: Array.isArray(otherFilters)
      ? otherFilters.slice(-maxStoredFilters).map(parseTopicFilter)
      : [],
    isHistogramPinned: isHistogramPinned === true,
    order: order === 'offset' ? 'offset' : 'time',
    formats: Object.fromEntries(
      Object.entries(asFields(formats)).filter((entry): entry is [string, ValueFormat] => isFormat(entry[1])),
    ),
    widths: Object.fromEntries(
      Object.entries(asFields(widths)).filter(
        (entry): entry is [ColumnName, number] => isColumn(entry[0]) && isCount(entry[1], 24),
      ),
    ),
  };
}

function parseQuery(value: unknown): MessagesQuery {
  const query = asFields(value);
  const { partitions } = query;
  const isList = Array.isArray(partitions) && partitions.every((partition) => isCount(partition, 0));
  return {
    topic: stringOr(query.topic, ''),
    from: parseFrom(query.from),
    partitions: isList ? (partitions as number[]) : null,
    uncommitted: query.uncommitted === true,
  };
}

function parseFrom(value: unknown): MessagesFrom {
  const { kind, offset, at, until, group } = asFields(value);
  if (kind === 'exceptional') return { kind };
  if (kind === 'pending') return { kind, group: stringOr(group, '') };
  if (kind === 'offset' && isCount(offset, 0)) {
    return { kind, offset };
  }
  if (kind === 'time' && isCount(at, 0)) {
    return { kind, at, until: isCount(until, 0) ? until : null };
  }
  return kind === 'earliest' || kind === 'latest' || kind === 'latestPerKey' ? { kind } : { kind: 'tail' };
}

function parseTopicFilter(value: unknown): TopicFilter {
  const { topic, filter } = asFields(value);
  return { topic: stringOr(topic, ''), filter: parseFilter(filter) };
}

function parseFilter(value: unknown): SearchFilter {
  const { text, userOptions } = asFields(value);
  const filter = { text: stringOr(text, ''), ...parseFilterOptions(value) };
  if (userOptions === undefined) return filter;
  return { ...filter, userOptions: parseFilterOptions(userOptions) };
}

function parseFilterOptions(value: unknown): FilterOptions {
  const { mode, matchCase } = asFields(value);
  return {
    mode: mode === 'regex' || mode === 'expression' ? mode : 'text',
    matchCase: matchCase === true,
  };
}

function isFormat(value: unknown): value is ValueFormat {
  return value === 'raw' || value === 'pretty' || value === 'hex';
}

const columns: readonly string[] = [
  'time',
  'topic',
  'partition',
  'offset',
  'key',
  'type',
  'size',
] satisfies ColumnName[];

function isColumn(name: string): boolean {
  return columns.includes(name) || name.startsWith('=');
}
