/** The suggestion for the form's topic, the warnings about its message, and the requests that update them. */

import { batch, computed, effect, untracked } from '@preact/signals-core';
import { scanPlaces } from '../../src/formats/messages/ids/places.ts';
import type {
  DashboardUpdate,
  Draft,
  DraftSuggestion,
  DraftWarning,
  ListenerLocation,
  MessageFields,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { clusterLifetime, pageLifetime } from '../page/lifetime.ts';
import * as frame from '../state/state.ts';
import { isLarge } from './largeValue.ts';
import { findDifferences, mergeSuggestion } from './mergeSuggestion.ts';
import * as state from './publishState.ts';
import { rememberInput } from './replacedDrafts.ts';
import { mergeSuggestedIds } from './suggestedIds.ts';
import { formType, loadTopicEdits, pickedType, switchType } from './typeEdits.ts';
import { classifyDraft } from './valueHint.ts';

const checkDebounceMs = 250;

const response = clusterLifetime.signal<
  Extract<DashboardUpdate, { readonly type: 'suggestion' }> | undefined
>(undefined);
const checked = clusterLifetime.signal<
  (Extract<DashboardUpdate, { readonly type: 'draftWarnings' }> & { readonly draft: Draft }) | null
>(null);
const lastCheck = pageLifetime.variable({ id: 0, draft: state.initialDraft });

/**
 * The form's topic while the form is shown, if the topic exists or a listener reads it. Otherwise, an empty
 * string.
 */
const shownTopic = computed(() => {
  const { topic } = state.draft.value;
  const isKnown = frame.hasTopic(topic) || state.listener.value !== undefined;
  return frame.view.value === 'publish' && isKnown ? topic : '';
});
/** Changes when the topic's messages or schemas may have changed. */
const clusterKey = computed(() => {
  const { status, topics } = frame.cluster.value;
  const topicId = topics.find(({ name }) => name === shownTopic.value)?.id;
  return `${frame.clusters.value.selected} ${status} ${topicId}`;
});

/** Opens the form for a listener. The fields that the user has edited keep their content. */
export function suggestForListener(topic: string, location: ListenerLocation): void {
  batch(() => {
    response.value = undefined;
    pickedType.value = null;
    state.lastListener.value = { topic, location };
    applySuggestion();
    state.suggestedTopic.value = '';
  });
}

export function selectType(name: string): void {
  const isSelected = name === getSelectedType();
  batch(() => {
    // A copied message has no type, so it must not be stored as an edit of the selected one.
    if (showsCopiedMessage()) acceptSuggestion();
    if (isSelected) return;
    state.draft.value = { ...state.draft.value, copies: 1 };
    pickedType.value = { topic: state.draft.value.topic, name };
    state.suggestedTopic.value = '';
  });
}

export function getSelectedType(): string | undefined {
  return isAwaitingSuggestion() ? getPickedName() : getSuggestion()?.typeName;
}

/** Returns true between the selection of a lens or a type and the arrival of its suggestion. */
export function isAwaitingSuggestion(): boolean {
  const isRequested = state.listener.value !== undefined || getPickedName() !== undefined;
  return isRequested && state.suggestedTopic.value !== state.draft.value.topic;
}

/** Returns true while a suggestion is about to replace the form's message. Typed input does not wait. */
export function isFormLoading(): boolean {
  if (isAwaitingSuggestion()) return true;
  if (state.editedFields.value.size > 0 || shownTopic.value === '') return false;
  return state.suggestedTopic.value !== shownTopic.value;
}

export function openSuggestionSource(): void {
  post({ type: 'openSuggestionSource' });
}

export function getSuggestion(): DraftSuggestion | null {
  return response.value?.topic === state.draft.value.topic ? response.value.suggestion : null;
}

export function getSuggestionNotes(): readonly string[] {
  const suggestion = getSuggestion();
  const { notes = [], copyNotes = [] } = suggestion ?? {};
  const isInForm = suggestion === state.appliedSuggestion.value || !differsFromSuggestion();
  return isInForm ? [...copyNotes, ...notes] : notes;
}

export function differsFromSuggestion(): boolean {
  return findDifferences(state.draft.value, getSuggestedFields()).length > 0;
}

/** Returns true if the form's content came from an action such as "Edit and resend". */
export function showsCopiedMessage(): boolean {
  const isCopied = state.copiedDraft.value?.topic === state.draft.value.topic;
  return isCopied && state.sampleTopic.value === '' && differsFromSuggestion();
}

/** Replaces the key, the value and the headers, even if edited. Resets the count and the tombstone option. */
export function acceptSuggestion(): void {
  rememberInput(getSuggestedFields());
  state.editedFields.value = new Set();
  const { deadLetter: _previous, ...draft } = state.draft.value;
  state.draft.value = { ...draft, copies: 1, tombstone: false };
  applySuggestion();
}

/** Returns the warnings of the last check. They stay visible while the user types, so they do not flicker. */
export function getWarnings(field: DraftWarning['field']): readonly DraftWarning[] {
  const last = checked.value;
  const { topic, value } = state.draft.value;
  if (last?.draft.topic !== topic || isLarge(value)) return [];
  const warnings = last.warnings.filter((warning) => warning.field === field);
  if (field !== 'value' || warnings.length === 0) return warnings;
  // The form reports a syntax error itself, with its position.
  const isBroken = [last.draft, state.draft.value].some(
    (draft) => classifyDraft(draft)?.kind === 'brokenJson',
  );
  return isBroken ? warnings.filter(({ fix }) => fix?.change.valueFormat) : warnings;
}

/** Returns the last check of the form's topic. It stays in use while the user types, to avoid flicker. */
export function getIdCheck(): typeof checked.value {
  return checked.value?.draft.topic === state.draft.value.topic ? checked.value : null;
}

/** Returns the field from which the key is taken, until the user edits the key. */
export function getFollowedField(): DraftSuggestion['keyField'] {
  const keyField = getSuggestion()?.keyField;
  const { key, value, tombstone } = state.draft.value;
  const edited = state.editedFields.value;
  if (keyField === undefined || tombstone) return undefined;
  if (edited.has('key') && !state.isKeyCopied.value) return undefined;
  if (!edited.has('key') && (edited.has('value') || key === '')) return keyField;
  // A saved or copied message can have another key on purpose.
  return !isLarge(value) && readKeyField(state.draft.value, keyField) === key ? keyField : undefined;
}

/** Sets the key from the value. */
export function followField(keyField: DraftSuggestion['keyField']): void {
  if (keyField === undefined) return;
  const draft = state.draft.value;
  state.editedFields.value = new Set([...state.editedFields.value].filter((name) => name !== 'key'));
  state.draft.value = { ...draft, key: readKeyField(draft, keyField) ?? draft.key };
}

/** Returns false if the fix would overwrite input that is newer than the last check. */
export function isFixCurrent(change: Partial<Draft>): boolean {
  const names = Object.keys(change) as (keyof Draft)[];
  return names.every((name) => checked.value?.draft[name] === state.draft.value[name]);
}

export function handleAdviceMessage(message: DashboardUpdate): void {
  if (message.type === 'draftWarnings' && message.id === lastCheck.value.id)
    checked.value = { ...message, draft: lastCheck.value.draft };
  if (message.type !== 'suggestion' || message.topic !== state.draft.value.topic) return;
  const { types = [], typeName = '' } = message.suggestion;
  response.value = message;
  const type = types.length > 1 ? { topic: message.topic, name: typeName } : null;
  const isOtherType = switchType(type, state.suggestedTopic.value === '' && isAwaitingSuggestion());
  if (message.topic !== state.suggestedTopic.value) loadTopicEdits(message.topic);
  // A later suggestion for the same topic replaces all fields or none, so that the IDs in the key and the
  // value stay equal.
  const isRenewable = state.editedFields.value.size === 0 || isOtherType;
  if (message.topic !== state.suggestedTopic.value || isRenewable) applySuggestion();
}

/** Requests a suggestion when the form opens on a topic, and after each successful publish. */
export function suggestWhileShown(): void {
  let lastResult = state.result.peek();
  const published = computed(() => {
    if (state.result.value?.error === null) lastResult = state.result.value;
    return lastResult;
  });
  let handledResult = lastResult;
  effect(() => {
    void [clusterKey.value, pickedType.value];
    const retainsSource = published.value !== handledResult;
    handledResult = published.value;
    const [topic, listener] = [shownTopic.value, state.listener.value];
    const typeName = untracked(getRequestedType);
    if (topic !== '')
      post({
        type: 'suggest',
        topic,
        ...(listener && { listener }),
        ...(typeName && { typeName }),
        ...(retainsSource && { retainsSource }),
      });
  });
}

/** Requests the warnings when the user pauses typing, and when the topic was sampled again. */
export function warnWhileTyping(): void {
  effect(() => {
    const draft = state.draft.value;
    if (response.value?.topic !== shownTopic.value || isLarge(draft.value)) return undefined;
    const timer = setTimeout(() => {
      lastCheck.value = { id: lastCheck.value.id + 1, draft };
      post({ type: 'checkDraft', ...lastCheck.value });
    }, checkDebounceMs);
    return () => clearTimeout(timer);
  });
}

/** Returns an empty key if the field is missing, and undefined if the value is not JSON. */
function readKeyField(
  draft: Draft,
  { path, isQuoted }: NonNullable<DraftSuggestion['keyField']>,
): string | undefined {
  const place = scanPlaces(draft.value).find(({ name }) => name === path);
  if (place !== undefined && (place.id !== 'null' || place.quoteDepth > 0))
    return isQuoted ? JSON.stringify(place.id) : place.id;
  return /^\s*\{/.test(draft.value) && classifyDraft(draft)?.kind !== 'brokenJson' ? '' : undefined;
}

function getPickedName(): string | undefined {
  return pickedType.value?.topic === state.draft.value.topic ? pickedType.value.name : undefined;
}

/** An edited message keeps its type, even if new traffic changes the topic's first choice. */
function getRequestedType(): string | undefined {
  const isEdited = state.editedFields.value.size > 0 && formType.value?.topic === state.draft.value.topic;
  if (isEdited && !isAwaitingSuggestion()) return formType.value?.name;
  return getPickedName();
}

function getSuggestedFields(): MessageFields {
  return { ...state.initialDraft, ...getSuggestion()?.fields };
}

function applySuggestion(): void {
  const draft = state.draft.value;
  state.suggestedTopic.value = draft.topic;
  const edited = state.editedFields.value;
  state.appliedSuggestion.value = edited.size === 0 ? getSuggestion() : null;
  state.problems.value = [];
  // An edited value or header, or a text with a selected format, retains IDs that other fields repeat.
  const retainsIds = [...edited].some((field) => field !== 'key');
  if (retainsIds && state.sampleTopic.value === draft.topic) return;
  const suggested = getSuggestedFields();
  state.sampleTopic.value = suggested.value === state.initialDraft.value ? '' : draft.topic;
  const merged = mergeSuggestion(draft, suggested, edited);
  // The count was entered for another message.
  const copies = getSuggestion()?.isTestMessage && merged.value !== draft.value ? 1 : draft.copies;
  state.draft.value = mergeSuggestedIds({ ...merged, copies }, getSuggestion()?.ids ?? [], edited);
  if (edited.has('value') && !edited.has('key')) followField(getFollowedField());
}
