/** Rows of a list: in columns on a terminal, with tabs between whole fields for any other reader. Pure. */
import { styleText } from 'node:util';
import { displayWidth, escapeUnprintable, padToWidth, truncateToWidth } from '../base/textWidth.ts';
import type { Screen } from './output.ts';

const gap = 2;
/** The first column names the row: it is cut last. */
const leastName = 16;

export type Cell = string | number | undefined;

/** With a line end behind each row. */
export function tableText(
  heading: readonly string[],
  rows: readonly (readonly Cell[])[],
  screen: Screen | undefined,
): string {
  const texts = rows.map((row) =>
    row.map((cell) => (cell === undefined ? '-' : escapeUnprintable(String(cell)))),
  );
  if (screen === undefined) return texts.map((row) => `${row.join('\t')}\n`).join('');
  if (rows.length === 0) return '';
  const isNumber = heading.map((_, column) => {
    const cells = rows.map((row) => row[column]).filter((cell) => cell !== undefined);
    return cells.length > 0 && cells.every((cell) => typeof cell === 'number');
  });
  const widths = heading.map((title, column) =>
    texts.reduce((most, row) => Math.max(most, displayWidth(row[column] ?? '')), title.length),
  );
  const others = widths.slice(1).reduce((sum, width) => sum + width + gap, 0);
  widths[0] = Math.min(widths[0] ?? 0, Math.max(leastName, screen.columns - others));
  const line = (cells: readonly string[]): string => {
    const aligned = cells.map((cell, column) => {
      const width = widths[column] ?? 0;
      const text = truncateToWidth(cell, width);
      return isNumber[column] ? ' '.repeat(width - displayWidth(text)) + text : padToWidth(text, width);
    });
    return truncateToWidth(aligned.join(' '.repeat(gap)).trimEnd(), screen.columns);
  };
  const title = line(heading);
  const first = screen.isColoured ? styleText('dim', title, { validateStream: false }) : title;
  return [first, ...texts.map(line), ''].join('\n');
}
