/** Starts the dashboard: connects the views to the host, and restores and saves their state. */

import { computed, effect } from '@preact/signals-core';
import * as example from '../example/exampleState.ts';
import { listen, onPageHide, post, readState, writeState } from '../page/host.ts';
import { getSavedAtMs, stringOr } from '../page/saved.ts';
import * as progress from '../progress/progressState.ts';
import * as state from '../state/state.ts';
import type { ViewModel } from '../state/view.ts';
import { shareTopic } from './sharedTopic.ts';

const saveDebounceMs = 120;

/** Restores the saved state, subscribes to the host's messages, and sends `ready`. */
export function connect(views: readonly ViewModel[], onShow?: (view: ViewModel['id']) => void): void {
  const saved = readState();
  restore(views, saved);
  listen((message) => {
    if (message.type === 'show') onShow?.(message.view);
    state.receive(message);
    example.receive(message);
    progress.receive(message);
    // Confirm the new view. Otherwise, a `ready` request that is still in flight could switch the host back
    // to the previous view.
    if (message.type === 'show') post({ type: 'openView', view: message.view });
    if (message.type === 'treeSelection') followTopic(views, message.row.topic);
    for (const view of views) {
      view.receive(message);
    }
  });
  for (const view of views) {
    view.start?.();
    if (view.topic !== undefined) shareTopic(view.id, view.topic);
  }
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  post({ type: 'ready', view: state.view.value, timeZone });
  persistState(views, getSavedAtMs(saved));
}

/** Selects the topic for all views. The open view follows now, and the others follow when they open. */
function followTopic(views: readonly ViewModel[], topic: string | undefined): void {
  if (topic === undefined) return;
  state.selectedTopic.value = topic;
  if (state.hasTopic(topic)) views.find(({ id }) => id === state.view.value)?.topic?.open(topic);
}

/** Restores the open view, the cluster, the topic, and each view's state, which is stored under its ID. */
function restore(views: readonly ViewModel[], saved: unknown): void {
  const viewStates =
    typeof saved === 'object' && saved !== null ? (saved as Readonly<Record<string, unknown>>) : {};
  state.view.value = views.find(({ id }) => id === viewStates.view)?.id ?? state.view.value;
  state.clusterId.value = stringOr(viewStates.clusterId, '');
  state.selectedTopic.value = stringOr(viewStates.topic, '');
  for (const view of views) {
    view.restore(viewStates[view.id]);
  }
}

/**
 * Saves every change immediately, because VS Code destroys the page without warning when its tab is hidden.
 * The host stores a copy for a closed dashboard. Typed text is sent to it after a debounce, or on unload.
 */
function persistState(views: readonly ViewModel[], restoredSavedAtMs: number): void {
  const page = computed(() => ({
    // New input must be later than the restored state, even if the clock was set back.
    savedAtMs: Math.max(Date.now(), restoredSavedAtMs + 1),
    view: state.view.value,
    clusterId: state.clusterId.value,
    topic: state.selectedTopic.value,
    ...Object.fromEntries(views.map((view) => [view.id, view.saved.value])),
  }));
  let timer: ReturnType<typeof setTimeout> | undefined;
  const sendToHost = (): void => {
    clearTimeout(timer);
    post({ type: 'savePageState', page: page.peek() });
  };
  effect(() => writeState(page.value));
  effect(() => {
    void [
      state.view.value,
      state.clusterId.value,
      state.selectedTopic.value,
      ...views.filter((view) => view.debouncesSave !== true).map((view) => view.saved.value),
    ];
    sendToHost();
  });
  effect(() => {
    void views.filter((view) => view.debouncesSave === true).map((view) => view.saved.value);
    clearTimeout(timer);
    timer = setTimeout(sendToHost, saveDebounceMs);
  });
  onPageHide(sendToHost);
}
