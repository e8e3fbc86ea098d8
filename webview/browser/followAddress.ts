/** Keeps the browser's address and history in step with the open view, its topic and its group. */
import { computed, effect } from '@preact/signals-core';
import type { DashboardUpdate } from '../../src/views/dashboard/dashboardProtocol.ts';
import { unseenDefault, watch } from '../practice/watchedGroup.ts';
import * as state from '../state/state.ts';
import type { View } from '../state/view.ts';
import { formatAddress, isNavigation, parseAddress, type ViewAddress } from './address.ts';

/** Safari throws an error after 100 changes of the history in 10 s. */
const writeDebounceMs = 150;

/** `deliver` passes a message to the page as if the host had sent it. */
export function followAddress(views: readonly View[], deliver: (message: DashboardUpdate) => void): void {
  const ids = views.map(({ id }) => id);
  const getAddress = (view = state.view.value): ViewAddress => {
    if (view === 'groups') return { view, ...watch.value };
    return { view, topic: views.find(({ id }) => id === view)?.topic?.get() ?? '', group: '' };
  };
  const open = (): void => {
    const target = parseAddress(location.hash, ids) ?? getAddress();
    const { view, topic, group } = target;
    // A view that already has this selection keeps its position and its filter.
    if (formatAddress(getAddress(view)) === formatAddress(target)) {
      if (group !== '') unseenDefault.value = undefined;
      if (topic !== '') state.selectedTopic.value = topic;
      deliver({ type: 'show', view });
    } else {
      deliver({ type: 'show', view, ...(topic !== '' && { topic }), ...(group !== '' && { group }) });
    }
    history.replaceState(null, '', formatAddress(getAddress()));
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  const write = (): void => {
    clearTimeout(timer);
    const previous = parseAddress(location.hash, ids);
    const next = getAddress();
    if (previous !== undefined && isNavigation(previous, next, state.hasTopic)) {
      history.pushState(null, '', formatAddress(next));
    } else if (location.hash !== formatAddress(next)) {
      history.replaceState(null, '', formatAddress(next));
    }
  };
  open();
  window.addEventListener('popstate', open);
  const fragment = computed(() => formatAddress(getAddress()));
  let previousView = state.view.peek();
  effect(() => {
    void fragment.value;
    clearTimeout(timer);
    // Another view is written as soon as it has taken over the shared topic.
    if (state.view.peek() === previousView) timer = setTimeout(write, writeDebounceMs);
    else queueMicrotask(write);
    previousView = state.view.peek();
  });
  effect(() => {
    const { view, topic, group } = getAddress();
    const label = state.isLocalized.value ? views.find(({ id }) => id === view)?.label() : undefined;
    document.title = [group || topic, label, 'Eddy'].filter(Boolean).join(' · ');
  });
}
