/**
 * Passes the focus on to a control, because VS Code focuses only the page. After a command, that is the
 * view's main control. When the user returns from an editor, it is the control that had the focus.
 */
import * as state from '../state/state.ts';
import type { View } from '../state/view.ts';

/** Returns the function to call when a command opens a view. */
export function followFocus(root: HTMLElement, views: readonly View[]): (view: View['id']) => void {
  let lastControl: HTMLElement | undefined;
  // It stays true until the user acts, because a loading view can still replace its main control.
  let isPending = true;
  const needsControl = (): boolean =>
    isPending && document.hasFocus() && document.activeElement === document.body;
  const focusControl = (): void => {
    if (needsControl()) lastControl?.focus({ preventScroll: true });
    if (needsControl()) findMainControl(views)?.focus({ preventScroll: true });
  };
  const schedule = (): void => {
    if (needsControl()) requestAnimationFrame(focusControl);
  };
  const onInput = ({ type, target }: Event): void => {
    if (type === 'pointerdown' || target !== document.body) isPending = false;
  };
  window.addEventListener('focusin', (event) => {
    lastControl = event.composedPath()[0] as HTMLElement;
  });
  window.addEventListener('blur', () => {
    isPending = true;
  });
  window.addEventListener('focus', schedule);
  window.addEventListener('pointerdown', onInput, { capture: true });
  window.addEventListener('keydown', onInput, { capture: true });
  new MutationObserver(schedule).observe(root, { childList: true, subtree: true });
  return (view) => {
    // The command's message can arrive after the user has started to work in that view.
    if (!isPending && view === state.view.value) return;
    (document.activeElement as HTMLElement | null)?.blur();
    lastControl = undefined;
    isPending = true;
    schedule();
  };
}

function findMainControl(views: readonly View[]): HTMLElement | null {
  const view = views.find(({ id }) => id === state.view.value);
  const isRendered = state.cluster.value.status === 'running' || view?.rendersOffline === true;
  // Otherwise, the page has only the button that starts the cluster.
  return document.querySelector(view && isRendered ? view.mainControl() : '#view vscode-button');
}
