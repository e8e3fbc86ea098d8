/**
 * Prints benchmark results as rows, so that the output of all scripts forms one table. Comparisons are
 * printed side by side with their ratio. Growth is printed for an input and for ten times that input, so
 * quadratic growth shows as a factor of 100.
 */

export const mebibyte = 1024 * 1024;
const labelWidth = 66;
const columnWidth = 18;

/** Starts a group of rows, and names its columns. */
export function printHeading(title: string, ...columns: readonly string[]): void {
  process.stdout.write(`\n${formatLine(title, columns)}\n`);
}

export function printRow(label: string, ...cells: readonly string[]): void {
  process.stdout.write(`${formatLine(`  ${label}`, cells)}\n`);
}

/** Prints one value for each peer. Exactly two values are followed by their ratio. */
export function printComparisonRow(
  label: string,
  values: readonly number[],
  unit: (value: number) => string = milliseconds,
): void {
  const cells = values.map(unit);
  const [first = Number.NaN, second = Number.NaN] = values;
  if (values.length === 2) cells.push((first / second).toFixed(2));
  printRow(label, ...cells);
}

/** Prints a row with the columns 1x, 10x and growth. */
export function printGrowthRow(
  label: string,
  base: number,
  tenfold: number,
  unit: (value: number) => string = milliseconds,
): void {
  // CPU time advances in steps of the kernel's clock, so a short run can take 0 ms.
  const growth = base === 0 ? 'unknown' : `${(tenfold / base).toFixed(1)} times`;
  printRow(label, unit(base), unit(tenfold), growth);
}

export function milliseconds(value: number): string {
  return `${value.toFixed(value < 10 ? 1 : 0)} ms`;
}

export function microseconds(seconds: number): string {
  return `${(seconds * 1e6).toFixed(seconds < 1e-6 ? 2 : 1)} µs`;
}

export function perSecond(value: number): string {
  return `${Math.round(value).toLocaleString('en')}/s`;
}

export function percent(share: number): string {
  return `${(100 * share).toFixed(2)} %`;
}

export function mebibytes(bytes: number): string {
  return `${(bytes / mebibyte).toFixed(0)} MiB`;
}

export function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}

/** Formats the median, minimum and maximum of several durations in milliseconds. */
export function medianAndSpread(values: readonly number[]): string {
  const [min, max] = [Math.min(...values), Math.max(...values)];
  return `${median(values).toFixed(0)} ms (${min.toFixed(0)} to ${max.toFixed(0)} in ${values.length} runs)`;
}

function formatLine(label: string, cells: readonly string[]): string {
  return `${label.padEnd(labelWidth)}${cells.map((cell) => cell.padStart(columnWidth)).join('')}`;
}
