/** Stores the user's input for each topic and message type, so that selecting another one loses nothing. */

import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { asFields, stringOr } from '../page/saved.ts';
import { isLarge, selectDraftsToSave } from './largeValue.ts';
import { type TrackedField, trackedFields } from './mergeSuggestion.ts';
import * as state from './publishState.ts';
import { isUnchangedCopy, rememberInput } from './replacedDrafts.ts';
import { parseDraft } from './savedDraft.ts';
import { withSuggestedIds } from './suggestedIds.ts';
import { storeOptions } from './topicOptions.ts';

interface TopicType {
  readonly topic: string;
  /** Empty for the input of a topic that has no choice of types. */
  readonly name: string;
}

interface TypeEdits extends TopicType {
  /** True for a copied message that the user has not edited. */
  readonly isCopy?: boolean;
  readonly draft: Draft;
  readonly edited: readonly TrackedField[];
  readonly sampleTopic: string;
}

/** Limits the size of the saved state. Older input stays in memory until the page closes. */
const maxSavedTypes = 20;
const maxStoredTypes = 100;

/** The type of the form's content. null if the topic has no choice of types. */
export const formType = pageLifetime.signal<TopicType | null>(null);
/** The type that the user selected in the picker. */
export const pickedType = pageLifetime.signal<TopicType | null>(null);
/** The input for the types that the form does not show, oldest first. */
const storedEdits = pageLifetime.signal<readonly TypeEdits[]>([]);

/** The topic to which the form's input belongs, even if it was deleted or exists only in another cluster. */
export const inputTopic = pageLifetime.signal('');

export function hasStoredEdits(type: TopicType): boolean {
  return storedEdits.value.some((edits) => isSameType(edits, type));
}

/** Exchanges the input for that of another type. Returns false if the input stays. */
export function switchType(next: TopicType | null, isRequested: boolean): boolean {
  const previous = formType.value;
  if (isSameType(previous, next)) return false;
  formType.value = next;
  // Only a lens or the picker replaces input. It stays if the user enters a topic, or if its type disappears.
  const isPicked = previous?.topic === next?.topic && isSameType(next, pickedType.value);
  if (previous !== null && (isRequested || isPicked)) storeEdits(previous);
  if (state.editedFields.value.size > 0) return false;
  if (next !== null) loadEdits((edits) => isSameType(edits, next));
  return true;
}

/**
 * Stores the input and empties the form before another topic opens. A large value stays, or a reload would
 * lose it.
 */
export function leaveTopic(nextTopic: string): void {
  const { topic, value } = state.draft.value;
  if (topic === '' || topic === nextTopic) return;
  storeOptions();
  if (isLarge(value)) return;
  // A deletion is input, even with the suggested key.
  if (state.draft.value.tombstone) state.editedFields.value = new Set([...state.editedFields.value, 'key']);
  const hasInput = state.editedFields.value.size > 0;
  storeEdits(formType.value?.topic === topic ? formType.value : { topic, name: '' });
  formType.value = null;
  if (hasInput) state.leftDraft.value = state.draft.value;
  state.suggestedTopic.value = '';
  state.sampleTopic.value = '';
  setMessage(state.initialDraft);
}

/** Fills the form with the topic's latest input, and selects its type. */
export function enterTopic(topic: string): void {
  const found = storedEdits.value.findLast((edits) => edits.topic === topic);
  if (found === undefined) return;
  rememberInput();
  inputTopic.value = topic;
  formType.value = found.name === '' ? null : { topic, name: found.name };
  loadEdits((edits) => edits === found);
}

/** Fills an unedited form with the topic's stored input that the type picker cannot select. */
export function loadTopicEdits(topic: string): void {
  if (state.editedFields.value.size > 0) return;
  loadEdits((edits) => edits.topic === topic && (edits.name === '' || formType.value === null));
}

export function saveTypeEdits(): unknown {
  const edits = selectDraftsToSave(storedEdits.value, maxSavedTypes, ({ draft }) => draft.value);
  return { form: formType.value, picked: pickedType.value, topic: inputTopic.value, edits };
}

export function restoreTypeEdits(saved: unknown): void {
  const { form, picked, topic, edits } = asFields(saved);
  inputTopic.value = stringOr(topic, '');
  formType.value = form ? parseType(form) : null;
  pickedType.value = picked ? parseType(picked) : null;
  if (!Array.isArray(edits)) return;
  storedEdits.value = edits.map(asFields).map(({ draft, edited, sampleTopic, ...type }) => ({
    ...parseType(type),
    sampleTopic: stringOr(sampleTopic, ''),
    draft: parseDraft(draft, state.initialDraft),
    edited: trackedFields.filter((field) => Array.isArray(edited) && edited.includes(field)),
  }));
}

function storeEdits(type: TopicType): void {
  const edited = [...state.editedFields.value];
  if (edited.length === 0) return;
  storedEdits.value = [
    ...storedEdits.value,
    {
      ...type,
      draft: state.draft.value,
      edited,
      sampleTopic: state.sampleTopic.value,
      isCopy: isUnchangedCopy(),
    },
  ].slice(-maxStoredTypes);
  state.editedFields.value = new Set();
}

function loadEdits(matches: (type: TopicType) => boolean): void {
  const found = storedEdits.value.findLast(matches);
  if (found === undefined) return;
  storedEdits.value = storedEdits.value.filter((edits) => edits !== found);
  setMessage(found.draft);
  state.copiedDraft.value = found.isCopy ? found.draft : null;
  state.isKeyCopied.value = false;
  state.editedFields.value = new Set(found.edited);
  state.sampleTopic.value = found.sampleTopic;
}

function setMessage(source: Draft): void {
  const { key, keyFormat, keySchema, value, valueFormat, valueSchema, headers, suggestedIds = [] } = source;
  const { original: _previous, deadLetter: _letter, ...draft } = state.draft.value;
  const { tombstone, original } = source;
  const fields = { key, keyFormat, keySchema, value, valueFormat, valueSchema, headers, tombstone };
  state.draft.value = withSuggestedIds({ ...draft, ...fields, ...(original && { original }) }, suggestedIds);
}

function isSameType(left: TopicType | null, right: TopicType | null): boolean {
  return left?.topic === right?.topic && left?.name === right?.name;
}

function parseType(saved: unknown): TopicType {
  const { topic, name } = asFields(saved);
  return { topic: stringOr(topic, ''), name: stringOr(name, '') };
}
