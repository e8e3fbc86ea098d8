/** Shares the selected topic between the tabs: a tab opens on the topic that was selected last. */
import { computed, effect, untracked } from '@preact/signals-core';
import type { DashboardViewId } from '../../src/views/dashboard/dashboardProtocol.ts';
import * as state from '../state/state.ts';
import type { ViewTopic } from '../state/view.ts';

/** Reports the view's topic when it changes, and offers the selected topic when the view opens. */
export function shareTopic(id: DashboardViewId, viewTopic: ViewTopic): void {
  const topic = computed(() => viewTopic.get());
  let previous = topic.peek();
  effect(() => {
    if (topic.value !== previous && topic.value !== '') state.selectedTopic.value = topic.value;
    previous = topic.value;
  });
  const isOpen = computed(() => state.view.value === id && state.cluster.value.status === 'running');
  effect(() => {
    if (!isOpen.value) return;
    untracked(() => {
      const selected = state.selectedTopic.value;
      viewTopic.open(state.hasTopic(selected) ? selected : undefined);
    });
  });
}
