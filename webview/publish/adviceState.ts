/** The suggestion for the form's topic, the warnings about its message, and the requests that update them. */
import { computed, effect, signal } from '@preact/signals-core';
import type {
  DashboardUpdate,
  Draft,
  DraftSuggestion,
  DraftWarning,
  MessageFields,
} from '../../src/dashboard/dashboardProtocol.ts';
import { post } from '../host.ts';
import * as frame from '../state.ts';
import { isLarge } from './largeValue.ts';
import { findDifferences, mergeSuggestion } from './mergeSuggestion.ts';
import * as state from './publishState.ts';

const checkDebounceMs = 250;

const response = signal<Extract<DashboardUpdate, { readonly type: 'suggestion' }> | undefined>(undefined);
const checked = signal<{ readonly draft: Draft; readonly warnings: readonly DraftWarning[] } | null>(null);
let lastCheck = { id: 0, draft: state.initialDraft };

/** The form's topic while the form is shown and the topic exists. Otherwise, an empty string. */
const shownTopic = computed(() => {
  const { topic } = state.draft.value;
  return frame.view.value === 'publish' && frame.hasTopic(topic) ? topic : '';
});
const clusterId = computed(() => frame.clusters.value.selected);

export function getSuggestion(): DraftSuggestion | null {
  return response.value?.topic === state.draft.value.topic ? response.value.suggestion : null;
}

export function differsFromSuggestion(): boolean {
  return findDifferences(state.draft.value, getSuggestedFields()).length > 0;
}

/** Replaces the key, the value and the headers, including the user's input. */
export function acceptSuggestion(): void {
  state.editedFields.value = new Set();
  applySuggestion();
}

/** Returns the warnings of the last check. They stay visible while the user types, so they do not flicker. */
export function getWarnings(field: DraftWarning['field']): readonly DraftWarning[] {
  const last = checked.value;
  const { topic, value } = state.draft.value;
  if (last?.draft.topic !== topic || isLarge(value)) return [];
  return last.warnings.filter((warning) => warning.field === field);
}

/** Returns false if the fix would overwrite input that is newer than the last check. */
export function isFixCurrent(change: Partial<Draft>): boolean {
  const names = Object.keys(change) as (keyof Draft)[];
  return names.every((name) => checked.value?.draft[name] === state.draft.value[name]);
}

export function handleAdviceMessage(message: DashboardUpdate): void {
  if (message.type === 'draftWarnings' && message.id === lastCheck.id)
    checked.value = { draft: lastCheck.draft, warnings: message.warnings };
  if (message.type !== 'suggestion' || message.topic !== state.draft.value.topic) return;
  response.value = message;
  // A later suggestion for the same topic replaces all fields or none, so that the IDs in the key and the
  // value stay equal. If the topic has become unreadable, the earlier suggestion stays in the form.
  const isRenewable = message.suggestion !== null && state.editedFields.value.size === 0;
  if (message.topic !== state.suggestedTopic.value || isRenewable) applySuggestion();
}

/** Requests a suggestion when the form opens on a topic, and after each successful publish. */
export function suggestWhileShown(): void {
  let lastResult = state.result.peek();
  const published = computed(() => {
    if (state.result.value?.error === null) lastResult = state.result.value;
    return lastResult;
  });
  effect(() => {
    void [clusterId.value, published.value];
    if (shownTopic.value !== '') post({ type: 'suggest', topic: shownTopic.value });
  });
}

/** Requests the warnings when the user pauses typing, and when the topic was sampled again. */
export function warnWhileTyping(): void {
  effect(() => {
    const draft = state.draft.value;
    if (response.value?.topic !== shownTopic.value || isLarge(draft.value)) return undefined;
    const timer = setTimeout(() => {
      lastCheck = { id: lastCheck.id + 1, draft };
      post({ type: 'checkDraft', ...lastCheck });
    }, checkDebounceMs);
    return () => clearTimeout(timer);
  });
}

function getSuggestedFields(): MessageFields {
  return { ...state.initialDraft, ...getSuggestion()?.fields };
}

function applySuggestion(): void {
  const draft = state.draft.value;
  state.suggestedTopic.value = draft.topic;
  state.draft.value = mergeSuggestion(draft, getSuggestedFields(), state.editedFields.value);
  state.problems.value = [];
}
