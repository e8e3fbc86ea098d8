/**
 * How figures are printed: one a row, so that all scripts together make one table. What is compared stands
 * side by side with its ratio; what grows with its input is told for an input and for ten times as much,
 * where a square shows as 100.
 */

export const mebibyte = 1024 * 1024;
const labelWidth = 66;
const columnWidth = 18;

/** Begins a group of rows, and names its columns. */
export function printHeading(title: string, ...columns: readonly string[]): void {
  process.stdout.write(`\n${formatLine(title, columns)}\n`);
}

export function say(label: string, ...cells: readonly string[]): void {
  process.stdout.write(`${formatLine(`  ${label}`, cells)}\n`);
}

/** Under a heading with the columns 1x, 10x and growth. */
export function printGrowthRow(
  label: string,
  base: number,
  tenfold: number,
  unit: (value: number) => string = milliseconds,
): void {
  say(label, unit(base), unit(tenfold), `${(tenfold / base).toFixed(1)} times`);
}

export function milliseconds(value: number): string {
  return `${value.toFixed(value < 10 ? 1 : 0)} ms`;
}

export function mebibytes(bytes: number): string {
  return `${(bytes / mebibyte).toFixed(0)} MiB`;
}

export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}

/** The middle of several runs, with the extremes. @param values milliseconds */
export function medianAndSpread(values: readonly number[]): string {
  const [min, max] = [Math.min(...values), Math.max(...values)];
  return `${median(values).toFixed(0)} ms (${min.toFixed(0)} to ${max.toFixed(0)} in ${values.length} runs)`;
}

function formatLine(label: string, cells: readonly string[]): string {
  return `${label.padEnd(labelWidth)}${cells.map((cell) => cell.padStart(columnWidth)).join('')}`;
}
