/** The user's actions on a trace, which the Messages view shows in place of its list. */
import { post } from '../page/host.ts';
import * as state from './messagesState.ts';

/** Traces a field of the selected record. If `names` is null, the host prompts for the field. */
export function startTrace(names: readonly (string | number)[] | null): void {
  const selected = state.records.value?.selected;
  if (!selected) return;
  state.result.value = null;
  post({ type: 'startTrace', position: state.toPosition(selected), names });
}

export function restartTrace(): void {
  post({ type: 'restartTrace' });
}

export function cancelTrace(): void {
  post({ type: 'cancelTrace' });
}

export function continueTrace(): void {
  post({ type: 'continueTrace' });
}

/** Returns to the list at its previous scroll position. */
export function closeTrace(): void {
  const top = state.firstVisible.value * state.rowHeight;
  state.trace.value = null;
  post({ type: 'closeTrace' });
  requestAnimationFrame(() => {
    document.querySelector('.records .rows')?.scrollTo({ top });
    document.getElementById('records')?.focus();
  });
}

export function selectStep(index: number): void {
  const step = state.trace.value?.steps[index];
  const previous = state.records.value;
  if (step === undefined || previous === null) return;
  const position = state.toPosition(step.record);
  state.result.value = null;
  state.records.value = { ...previous, selected: { ...position, index: -1, uncommitted: null } };
  post({ type: 'selectRecord', position, all: false });
  document.getElementById(`step-${index}`)?.scrollIntoView({ block: 'nearest' });
}

/** Handles the timeline's navigation keys. Returns true if the key was handled. */
export function onTraceKey({ key }: KeyboardEvent): boolean {
  const selected = state.selectedStep.value;
  const last = (state.trace.value?.steps.length ?? 0) - 1;
  const next = { ArrowDown: selected + 1, ArrowUp: Math.max(0, selected - 1), Home: 0, End: last }[key];
  if (next !== undefined) selectStep(next);
  return next !== undefined;
}
