/**
 * How figures are printed: one a row, so that all scripts together make one table. What is compared stands
 * side by side with its ratio; what grows with its input is told for an input and for ten times as much,
 * where a square shows as 100.
 */

export const mebibyte = 1024 * 1024;
const labelWidth = 66;
const columnWidth = 18;

/** Begins a group of rows, and names its columns. */
export function heading(title: string, ...columns: readonly string[]): void {
  process.stdout.write(`\n${line(title, columns)}\n`);
}

export function say(what: string, ...figures: readonly string[]): void {
  process.stdout.write(`${line(`  ${what}`, figures)}\n`);
}

/** Under a heading with the columns 1x, 10x and growth. */
export function sayGrowth(
  what: string,
  once: number,
  tenfold: number,
  unit: (value: number) => string = milliseconds,
): void {
  say(what, unit(once), unit(tenfold), `${(tenfold / once).toFixed(1)} times`);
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
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return `${median(values).toFixed(0)} ms (${least.toFixed(0)} to ${most.toFixed(0)} in ${values.length} runs)`;
}

function line(label: string, figures: readonly string[]): string {
  return `${label.padEnd(labelWidth)}${figures.map((figure) => figure.padStart(columnWidth)).join('')}`;
}
