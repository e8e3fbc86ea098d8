/**
 * Opens a message in the Messages view by partition and offset, for example the next one that a group will
 * read.
 */

import { effect } from '@preact/signals-core';
import type { MessagesPhase, RecordPosition } from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { openView } from '../state/actions.ts';
import { selectedTopic } from '../state/state.ts';
import { changeQuery } from './messagesActions.ts';
import { isSamePosition, markedRows, query, records, rowHeight, trace } from './messagesState.ts';
import { dismissFilter } from './topicFilters.ts';

const loadedPhases: ReadonlySet<MessagesPhase> = new Set(['live', 'ended', 'full']);

const stopWaiting = pageLifetime.variable((): void => {});

/** Reads the partition from that offset, and selects the message once it has been loaded. */
export function openMessage(topic: string, { partition, offset }: Omit<RecordPosition, 'topic'>): void {
  stopWaiting.value();
  changeQuery({ topic, from: { kind: 'offset', offset }, partitions: [partition] });
  // The view opens on the selected topic, which does not follow the query until a batch has ended.
  selectedTopic.value = topic;
  openView('messages');
  selectWhenLoaded({ topic, partition, offset });
}

/**
 * Selects a message of the current query, unless the query changes before it has been loaded. Removes the
 * filter and the trace, which could hide it.
 */
export function selectWhenLoaded(position: RecordPosition): void {
  stopWaiting.value();
  dismissFilter();
  markedRows.value = null;
  if (trace.value !== null) post({ type: 'closeTrace' });
  const queryKey = JSON.stringify(query.value);
  let hasRequestedSelection = false;
  stopWaiting.value = effect(() => {
    const current = records.value;
    const isSameQuery = current !== null && JSON.stringify(current.query) === queryKey;
    if (JSON.stringify(query.value) !== queryKey) {
      stopWaiting.value(); // The user has switched to another query.
    } else if (isSameQuery && !hasRequestedSelection && loadedPhases.has(current.phase)) {
      hasRequestedSelection = true;
      post({ type: 'selectRecord', position, all: false });
    } else if (
      isSameQuery &&
      hasRequestedSelection &&
      !current.filtering &&
      current.selected &&
      isSamePosition(current.selected, position)
    ) {
      scrollToCentre(current.selected.index);
      stopWaiting.value();
    }
  });
}

/** Centres the row, so that its neighbours are visible. */
function scrollToCentre(index: number): void {
  requestAnimationFrame(() => {
    const list = document.querySelector('.records .rows');
    list?.scrollTo({ top: index * rowHeight - list.clientHeight / 2 });
  });
}
