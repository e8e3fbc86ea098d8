/** Stores a filter for each topic, and keeps the host informed of the current one. */
import { effect } from '@preact/signals-core';
import type { MessageFilter } from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { emptyFilter, filter, otherFilters, query } from './messagesState.ts';
import { maxStoredFilters } from './savedState.ts';
import { replaceSearch, type SearchFilter } from './searchFilter.ts';

const debounceMs = 200;

const timer = pageLifetime.variable<ReturnType<typeof setTimeout> | undefined>(undefined);

/** Stores the current topic's filter, and activates the next topic's. Call it before the query changes. */
export function switchFilter(nextTopic: string): void {
  const { topic } = query.value;
  const { text, mode, matchCase } = filter.value;
  const isSet = text !== '' || mode !== 'text' || matchCase;
  const next = otherFilters.value.find((entry) => entry.topic === nextTopic)?.filter;
  // A filter that was entered without a topic applies to the first one.
  if (topic === '' && (text !== '' || next === undefined)) return;
  const others = otherFilters.value.filter((entry) => entry.topic !== nextTopic && entry.topic !== topic);
  if (isSet && topic !== '') others.push({ topic, filter: filter.value });
  otherFilters.value = others.slice(-maxStoredFilters);
  applyFilter(next ?? emptyFilter);
}

/** Clears the filter, so that it hides no message. It remains among the recent filters. */
export function dismissFilter(): void {
  if (filter.value.text === '') return;
  post({ type: 'rememberFilter', topic: query.value.topic, filter: filter.value });
  applyFilter(replaceSearch(filter.value, ''));
}

/** Sends the filter without the delay for typing, so that it arrives before the next request. */
function applyFilter(next: SearchFilter): void {
  if (JSON.stringify(next) === JSON.stringify(filter.value)) return;
  filter.value = next;
  clearTimeout(timer.value);
  post({ type: 'filterRecords', filter: next });
}

export function watchFilter(): void {
  let previous: MessageFilter | undefined;
  effect(() => {
    const current = filter.value;
    if (JSON.stringify(current) === JSON.stringify(previous)) return;
    const isTyping = previous?.mode === current.mode;
    previous = current;
    clearTimeout(timer.value);
    timer.value = setTimeout(
      () => post({ type: 'filterRecords', filter: current }),
      isTyping ? debounceMs : 0,
    );
  });
}
