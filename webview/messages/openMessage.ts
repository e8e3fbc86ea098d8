/** Opens one message by its place, such as the next that a group will read, in the Messages view. */
import { effect } from '@preact/signals-core';
import type { MessagesPhase, RecordPosition, SelectedRecord } from '../../src/dashboard/dashboardProtocol.ts';
import { openView } from '../actions.ts';
import { post } from '../host.ts';
import { changeQuery } from './recordsActions.ts';
import { query, records, rowHeight } from './recordsState.ts';

const loadedPhases: ReadonlySet<MessagesPhase> = new Set(['live', 'ended', 'full']);

let stopWaiting = (): void => {};

/** Reads its partition from there on, and selects it as soon as it has been read. */
export function openMessage(topic: string, position: RecordPosition): void {
  stopWaiting();
  changeQuery({ topic, from: { kind: 'offset', offset: position.offset }, partitions: [position.partition] });
  openView('messages');
  const queryKey = JSON.stringify(query.value);
  let hasRequestedSelection = false;
  stopWaiting = effect(() => {
    const current = records.value;
    const isSameQuery = current !== null && JSON.stringify(current.query) === queryKey;
    if (JSON.stringify(query.value) !== queryKey) {
      stopWaiting(); // Somebody has gone on to read something else.
    } else if (isSameQuery && !hasRequestedSelection && loadedPhases.has(current.phase)) {
      hasRequestedSelection = true;
      post({ type: 'selectRecord', place: position, all: false });
    } else if (isSameQuery && hasRequestedSelection && isAt(current.selected, position)) {
      scrollToCentre(current.selected.index);
      stopWaiting();
    }
  });
}

function isAt(
  selected: SelectedRecord | null,
  { partition, offset }: RecordPosition,
): selected is SelectedRecord {
  return selected?.partition === partition && selected.offset === offset;
}

/** In the middle, with what came before and after it. */
function scrollToCentre(index: number): void {
  requestAnimationFrame(() => {
    const list = document.querySelector('.records .rows');
    list?.scrollTo({ top: index * rowHeight - list.clientHeight / 2 });
  });
}
