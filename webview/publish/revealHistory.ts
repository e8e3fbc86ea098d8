/** Scrolls to the newest entry of the publish history, after the view has been rendered. */
import * as state from './publishState.ts';

export function revealHistory(): void {
  state.onlyThisTopic.value = false;
  requestAnimationFrame(() => {
    document.querySelector<HTMLElement>('.recent')?.focus();
    document.querySelector('.sends .item')?.scrollIntoView({ block: 'nearest' });
  });
}
