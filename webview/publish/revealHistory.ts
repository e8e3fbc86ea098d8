/** Scrolls to the newest entry of the publish history, after the view has been rendered. */
import { effect } from '@preact/signals-core';
import { cluster } from '../state/state.ts';
import * as state from './publishState.ts';

export function revealHistory(): void {
  state.onlyThisTopic.value = false;
  const stop = effect(() => {
    // A new page has its final layout only after it has received the cluster.
    if (cluster.value.status === 'loading') return;
    requestAnimationFrame(() => {
      stop();
      document.querySelector<HTMLElement>('.recent')?.focus({ preventScroll: true });
      document.querySelector('.sends .item')?.scrollIntoView({ block: 'nearest' });
    });
  });
}
