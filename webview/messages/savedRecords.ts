/** The choices of the Messages view as they come back after the page was hidden or VS Code restarted. */
import type {
  MessagesFrom,
  MessagesOrder,
  MessagesQuery,
  RecordsFilter,
} from '../../src/dashboard/dashboardProtocol.ts';
import { fields, isCount, text } from '../saved.ts';
import type { ColumnName, ValueFormat } from './recordsState.ts';

interface SavedRecords {
  readonly query: MessagesQuery | undefined;
  readonly filter: RecordsFilter | undefined;
  readonly order: MessagesOrder;
  readonly formats: Readonly<Record<string, ValueFormat>>;
  readonly widths: Partial<Readonly<Record<ColumnName, number>>>;
}

export function parseSaved(saved: unknown): SavedRecords {
  const { query, filter, order, formats, widths } = fields(saved);
  return {
    query: query === undefined ? undefined : parseQuery(query),
    filter: filter === undefined ? undefined : parseFilter(filter),
    order: order === 'offset' ? 'offset' : 'time',
    formats: Object.fromEntries(
      Object.entries(fields(formats)).filter((entry): entry is [string, ValueFormat] => isFormat(entry[1])),
    ),
    widths: Object.fromEntries(
      Object.entries(fields(widths)).filter(
        (entry): entry is [ColumnName, number] => isColumn(entry[0]) && isCount(entry[1], 24),
      ),
    ),
  };
}

function parseQuery(value: unknown): MessagesQuery {
  const query = fields(value);
  const { partitions } = query;
  const isList = Array.isArray(partitions) && partitions.every((one) => isCount(one, 0));
  return {
    topic: text(query.topic, ''),
    from: parseFrom(query.from),
    partitions: isList ? (partitions as number[]) : null,
    uncommitted: query.uncommitted === true,
  };
}

function parseFrom(value: unknown): MessagesFrom {
  const { kind, offset, at, until } = fields(value);
  if (kind === 'offset' && isCount(offset, 0)) {
    return { kind, offset };
  }
  if (kind === 'time' && isCount(at, 0)) {
    return { kind, at, until: isCount(until, 0) ? until : null };
  }
  return kind === 'earliest' || kind === 'latest' ? { kind } : { kind: 'tail' };
}

function parseFilter(value: unknown): RecordsFilter {
  const { text: said, mode, matchCase } = fields(value);
  return {
    text: text(said, ''),
    mode: mode === 'regex' || mode === 'expression' ? mode : 'text',
    matchCase: matchCase === true,
  };
}

function isFormat(value: unknown): value is ValueFormat {
  return value === 'raw' || value === 'pretty' || value === 'hex';
}

const columns: readonly string[] = ['time', 'partition', 'offset', 'key', 'size'] satisfies ColumnName[];

function isColumn(name: string): boolean {
  return columns.includes(name) || name.startsWith('=');
}
