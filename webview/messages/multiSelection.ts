/** Selects several rows for Send Back or Compare. The details and all other actions use the current row. */
import { computed } from '@preact/signals-core';
import type { RecordPosition } from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { selectRow } from './messagesActions.ts';
import * as state from './messagesState.ts';

/** `keep` changes only the current row. */
export type SelectionMode = 'replace' | 'range' | 'toggle' | 'keep';

/** A trace suspends the selection, because it hides the rows. */
export const selectedPositions = computed((): readonly RecordPosition[] => {
  const current = state.records.value?.selected;
  if (!current) return [];
  const marked = state.markedRows.value;
  return marked !== null && state.trace.value === null ? marked : [state.toPosition(current)];
});

export function isRowSelected(row: RecordPosition): boolean {
  return selectedPositions.value.some((position) => state.isSamePosition(position, row));
}

export function changeSelection(index: number, mode: SelectionMode): void {
  const positions = getNextSelection(index, mode);
  selectRow(index);
  if (positions.length === 0) return;
  state.markedRows.value = positions;
}

/** Returns no positions if only the row at the index is to be selected. */
function getNextSelection(index: number, mode: SelectionMode): readonly RecordPosition[] {
  const row = state.rowAt(index);
  const from = state.selectedIndex.value;
  if (mode === 'replace' || row === undefined || from < 0) return [];
  if (mode === 'keep') return selectedPositions.value;
  const changed = listLoadedRows(mode === 'range' ? from : index, index);
  const others = selectedPositions.value.filter(
    (position) => !changed.some((other) => state.isSamePosition(position, other)),
  );
  if (!isRowSelected(row)) return [...others, ...changed];
  // A move back into the range shrinks it.
  return mode === 'range' ? [...others, state.toPosition(row)] : others;
}

function listLoadedRows(from: number, to: number): readonly RecordPosition[] {
  const first = Math.min(from, to);
  const rows = Array.from({ length: Math.abs(to - from) + 1 }, (_, step) => state.rowAt(first + step));
  return rows.filter((row) => row !== undefined).map(state.toPosition);
}

/** Sends the selected records back to their original topics. The host prompts for confirmation. */
export function sendBack(): void {
  const [position, ...others] = selectedPositions.value;
  if (position !== undefined) post({ type: 'sendBack', position, others });
}
