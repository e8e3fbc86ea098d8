/** Opens one message by its place, such as the next that a group will read, in the Messages view. */
import { effect } from '@preact/signals-core';
import type { MessagesPhase, RecordPosition, SelectedRecord } from '../../src/dashboard/dashboardProtocol.ts';
import { openView } from '../actions.ts';
import { post } from '../host.ts';
import { read } from './recordsActions.ts';
import { query, records, rowHeight } from './recordsState.ts';

const isRead: ReadonlySet<MessagesPhase> = new Set(['live', 'ended', 'full']);

let stopWaiting = (): void => {};

/** Reads its partition from there on, and selects it as soon as it has been read. */
export function openMessage(topic: string, place: RecordPosition): void {
  stopWaiting();
  read({ topic, from: { kind: 'offset', offset: place.offset }, partitions: [place.partition] });
  openView('messages');
  const wanted = JSON.stringify(query.value);
  let isAsked = false;
  stopWaiting = effect(() => {
    const now = records.value;
    const isWanted = now !== null && JSON.stringify(now.query) === wanted;
    if (JSON.stringify(query.value) !== wanted) {
      stopWaiting(); // Somebody has gone on to read something else.
    } else if (isWanted && !isAsked && isRead.has(now.phase)) {
      isAsked = true;
      post({ type: 'selectRecord', place, all: false });
    } else if (isWanted && isAsked && isAt(now.selected, place)) {
      putInView(now.selected.index);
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
function putInView(index: number): void {
  requestAnimationFrame(() => {
    const list = document.querySelector('.records .rows');
    list?.scrollTo({ top: index * rowHeight - list.clientHeight / 2 });
  });
}
