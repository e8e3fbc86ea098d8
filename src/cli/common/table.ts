/**
 * Formats a table. On a terminal, the columns are aligned. In a file or pipe, the fields are separated by
 * tabs and never truncated.
 */

import { styleText } from 'node:util';
import { formatOffset } from '../../base/kafka/formatOffset.ts';
import { displayWidth, escapeUnprintable, padToWidth, truncateToWidth } from '../../base/text/textWidth.ts';
import type { TerminalInfo } from './output.ts';

const columnGap = 2;
/** The first column identifies the row, so it does not shrink below this width. */
const minFirstColumnWidth = 16;

export type Cell = string | number | undefined;

const timeUnits = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1_000],
] as const;

export function formatTimeSpan(spanMs: number): string {
  const unit = timeUnits.find(([, unitMs]) => spanMs >= unitMs);
  return unit === undefined ? `${Math.round(spanMs)} ms` : `${(spanMs / unit[1]).toFixed(1)} ${unit[0]}`;
}

/** Marks an approximate count with `~`. */
export function formatCount(count: number | undefined, isApproximate: boolean): Cell {
  return isApproximate && count !== undefined ? `~${count}` : count;
}

/** Every row ends with a newline. */
export function formatTable(
  heading: readonly string[],
  rows: readonly (readonly Cell[])[],
  terminal: TerminalInfo | undefined,
): string {
  const texts = rows.map((row) => row.map(formatCell));
  if (terminal === undefined) return texts.map((row) => `${row.join('\t')}\n`).join('');
  if (rows.length === 0) return '';
  const isNumber = heading.map((_, column) => {
    const cells = rows.map((row) => row[column]).filter((cell) => cell !== undefined);
    return cells.length > 0 && cells.every((cell) => typeof cell === 'number' || /^~\d+$/.test(cell));
  });
  const widths = heading.map((title, column) =>
    texts.reduce((max, row) => Math.max(max, displayWidth(row[column] ?? '')), title.length),
  );
  const otherColumnsWidth = widths.slice(1).reduce((sum, width) => sum + width + columnGap, 0);
  widths[0] = Math.min(widths[0] ?? 0, Math.max(minFirstColumnWidth, terminal.columns - otherColumnsWidth));
  const formatRow = (cells: readonly string[]): string => {
    const aligned = cells.map((cell, column) => {
      const width = widths[column] ?? 0;
      const text = truncateToWidth(cell, width);
      return isNumber[column] ? ' '.repeat(width - displayWidth(text)) + text : padToWidth(text, width);
    });
    return truncateToWidth(aligned.join(' '.repeat(columnGap)).trimEnd(), terminal.columns);
  };
  const title = formatRow(heading);
  const headerLine = terminal.isColoured ? styleText('dim', title, { validateStream: false }) : title;
  return [headerLine, ...texts.map(formatRow), ''].join('\n');
}

function formatCell(cell: Cell): string {
  if (cell === undefined) return '-';
  return cell === Number.POSITIVE_INFINITY ? formatOffset(cell) : escapeUnprintable(String(cell));
}
