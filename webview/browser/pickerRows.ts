/** Selects the rows that a picker shows for the typed text. */
import type { PickCall, PickRow } from '../../src/views/dashboard/host/browserProtocol.ts';

export interface ShownRow extends PickRow {
  /** The position in the host's entries, or in its items for the typed text. */
  readonly index: number;
  readonly isTyped: boolean;
}

const maxShownRows = 200;

/** Returns the rows that contain every word of the text, and the number of matches that do not fit. */
export function filterRows(call: PickCall, text: string): { rows: ShownRow[]; more: number } {
  const words = text.toLowerCase().split(/\s+/);
  const isMatch = (row: PickRow): boolean => {
    const searched = (call.matchOnDescription ? `${row.label} ${row.description}` : row.label).toLowerCase();
    return row.kind === 'separator' || words.every((word) => searched.includes(word));
  };
  const matches = call.rows
    .map((row, index): ShownRow => ({ ...row, index, isTyped: false }))
    .filter(isMatch)
    .filter((row, at, all) => row.kind !== 'separator' || (all[at + 1]?.kind ?? 'separator') !== 'separator');
  const rows = matches.slice(0, maxShownRows);
  const more = matches.length - rows.length;
  if (text.trim() !== '') rows.sort((a, b) => Number(a.isFallback === true) - Number(b.isFallback === true));
  rows.push(...call.typed.rows.map((row, index) => ({ ...row, index, isTyped: true })));
  return { rows, more };
}
