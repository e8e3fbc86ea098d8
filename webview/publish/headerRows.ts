/** Edits the header rows of the form. The empty last row is displayed but not stored. */
export interface HeaderRow {
  readonly key: string;
  readonly value: string;
  readonly format?: string | undefined;
}

/** Returns the stored rows followed by an empty one. */
export function withEmptyRow(rows: readonly HeaderRow[]): readonly HeaderRow[] {
  return [...rows, { key: '', value: '' }];
}

/**
 * Returns the rows after a change to row `index`. Editing the empty row adds a header, and trailing empty
 * rows are removed.
 */
export function editRow(
  rows: readonly HeaderRow[],
  index: number,
  change: Partial<HeaderRow>,
): readonly HeaderRow[] {
  const next = withEmptyRow(rows).map((row, rowIndex) => (rowIndex === index ? { ...row, ...change } : row));
  const last = next.findLastIndex(({ key, value, format = '' }) => `${key}${value}${format}` !== '');
  return next.slice(0, last + 1);
}

export function removeRow(rows: readonly HeaderRow[], index: number): readonly HeaderRow[] {
  return rows.filter((_, rowIndex) => rowIndex !== index);
}
