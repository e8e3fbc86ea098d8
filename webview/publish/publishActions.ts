/** The user's actions in the Publish view. Each function updates the state and notifies the host. */

import { batch, computed, effect } from '@preact/signals-core';
import { nanoid } from 'nanoid';
import type { DashboardUpdate, Draft, PublishResult } from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { asFields, stringOr } from '../page/saved.ts';
import { openView } from '../state/actions.ts';
import * as frame from '../state/state.ts';
import type { ViewModel } from '../state/view.ts';
import {
  followField,
  getFollowedField,
  getSuggestion,
  handleAdviceMessage,
  isFormLoading,
  suggestForListener,
  suggestWhileShown,
  warnWhileTyping,
} from './adviceState.ts';
import { isFailureTopic, trackDeadLetters } from './failureTopics.ts';
import { followTestMessage } from './followTestMessage.ts';
import { inspectWhileTyping } from './inspectWhileTyping.ts';
import { isLarge } from './largeValue.ts';
import { findDifferences, type TrackedField, trackedFields } from './mergeSuggestion.ts';
import { showNextIds, withResentIds } from './nextIds.ts';
import * as state from './publishState.ts';
import { rememberInput, restoreReplacedDrafts, saveReplacedDrafts } from './replacedDrafts.ts';
import { revealHistory } from './revealHistory.ts';
import { parseDraft, parseListener } from './savedDraft.ts';
import { checkWhileTyping, handleSchemaMessage } from './schemaState.ts';
import { withTypedKey } from './suggestedIds.ts';
import { markSynced, syncLargeValues } from './syncLargeValue.ts';
import { loadOptions, restoreOptions, storedOptions } from './topicOptions.ts';
import { findTypedCountProblem } from './typedCount.ts';
import { findTypedTimeProblem, isTypedTime, restoreTypedTime } from './typedTime.ts';
import {
  enterTopic,
  formType,
  inputTopic,
  leaveTopic,
  restoreTypeEdits,
  saveTypeEdits,
} from './typeEdits.ts';
import { restoreUndoSteps, savedUndoSteps } from './undoSteps.ts';
import { handleCompletionMessage } from './valueCompletions.ts';
import { withValueEditor } from './valueEditor.ts';

/** The form's last value that was not large. */
const smallValue = pageLifetime.variable('');

export const publishModel: ViewModel = {
  id: 'publish',
  receive: handleMessage,
  start() {
    inspectWhileTyping();
    checkWhileTyping('key');
    checkWhileTyping('value');
    syncLargeValues();
    suggestWhileShown();
    warnWhileTyping();
    effect(() => {
      const { topic, value } = state.draft.value;
      if (!isLarge(value)) smallValue.value = value;
      if (!frame.hasTopic(topic)) return;
      state.existingTopic.value = topic;
      inputTopic.value = topic;
    });
  },
  topic: { get: () => state.draft.value.topic, open: openOnTopic },
  saved: computed(() => {
    const draft = state.draft.value;
    const value = isLarge(draft.value) ? smallValue.value : draft.value;
    const keptNames = [...state.keptNames.value];
    return {
      ...draft,
      value,
      isTimeTyped: isTypedTime(draft.timestamp),
      keptNames,
      onlyThisTopic: state.onlyThisTopic.value,
      editedFields: [...state.editedFields.value],
      suggestedTopic: state.suggestedTopic.value,
      sampleTopic: state.sampleTopic.value,
      existingTopic: state.existingTopic.value,
      lastListener: state.lastListener.value,
      types: saveTypeEdits(),
      options: storedOptions.value,
      replaced: saveReplacedDrafts(),
      undo: savedUndoSteps.value,
    };
  }),
  debouncesSave: true,
  restore(saved) {
    state.draft.value = parseDraft(saved, state.draft.value);
    const { keptNames, onlyThisTopic, editedFields, suggestedTopic, existingTopic, lastListener } =
      asFields(saved);
    state.lastListener.value = parseListener(lastListener);
    restoreTypeEdits(asFields(saved).types);
    restoreReplacedDrafts(asFields(saved).replaced);
    restoreOptions(asFields(saved).options);
    restoreUndoSteps(asFields(saved).undo);
    if (asFields(saved).isTimeTyped === true) restoreTypedTime(state.draft.value.timestamp);
    // Older versions did not track edits.
    const edited = Array.isArray(editedFields)
      ? editedFields
      : findDifferences(state.draft.value, state.initialDraft);
    state.editedFields.value = new Set(trackedFields.filter((name) => edited.includes(name)));
    state.suggestedTopic.value = stringOr(suggestedTopic, '');
    state.sampleTopic.value = stringOr(asFields(saved).sampleTopic, '');
    state.existingTopic.value = stringOr(existingTopic, state.draft.value.topic);
    state.keptNames.value = new Set(Array.isArray(keptNames) ? keptNames : []);
    state.onlyThisTopic.value = onlyThisTopic === true;
  },
};

export function changeDraft(change: Partial<Draft>): void {
  const changed = { ...state.draft.value, ...change };
  const edited = [...findDifferences(state.draft.value, changed)];
  const keyField = edited.includes('value') && !edited.includes('key') ? getFollowedField() : undefined;
  // A saved or copied key that differs from its field counts as input.
  if (edited.includes('value') && getSuggestion()?.keyField && keyField === undefined) edited.push('key');
  if (edited.includes('key')) state.isKeyCopied.value = false;
  batch(() => {
    state.editedFields.value = new Set([...state.editedFields.value, ...edited]);
    state.draft.value = changed.key === state.draft.value.key ? changed : withTypedKey(changed);
    if (change.topic !== undefined) loadOptions();
    followField(keyField);
    state.keepConfirmation.value = undefined;
  });
  if (change.topic !== undefined) {
    state.result.value = null;
  }
}

/** A draft stays with its topic. If that topic has never existed, the user may be correcting its name. */
export function changeTopic(topic: string): void {
  const previous = state.draft.value.topic;
  const hasExisted = frame.hasTopic(previous) || previous === inputTopic.value;
  batch(() => {
    if (hasExisted || state.listener.value !== undefined) leaveTopic(topic);
    changeDraft({ topic });
    if (topic !== previous) enterTopic(topic);
  });
}

export function applyFix(change: Partial<Draft>): void {
  if (change.value === undefined) changeDraft(change);
  else replaceText(change);
  if (change.key !== undefined) state.isKeyCopied.value = true;
}

/** Inserts generated text. The user can restore the input that it replaces. */
function replaceText(change: Partial<Draft>): void {
  rememberInput();
  changeDraft(change);
  state.copiedDraft.value = state.draft.value;
}

/** Follows the topic of the other views, unless the form has a draft for a topic that was not deleted. */
function openOnTopic(selected: string | undefined): void {
  const { topic } = state.draft.value;
  const isDeleted = topic === state.existingTopic.value && !frame.hasTopic(topic) && !state.listener.value;
  const hasDraft = state.editedFields.value.size > 0 || state.schedule.value !== null;
  const fallback = isDeleted ? '' : topic;
  const offered = selected === undefined || isFailureTopic(selected) ? fallback : selected;
  const next = hasDraft && fallback !== '' ? topic : offered;
  if (next !== topic) changeTopic(next);
}

/** Removes the large value and restores the previous one. */
export function removeLargeValue(): void {
  rememberInput();
  changeDraft({ value: smallValue.value });
}

/** Publishes the form. Sends nothing while another send is in progress. */
export function publish(): void {
  const draft = state.draft.value;
  if (state.sending.value !== null) {
    state.ignoredPress.value = 'sending';
    return;
  }
  if (!canPublish() || !checkTypedText()) return;
  const id = nanoid();
  state.sending.value = { id, sent: 0, total: draft.copies };
  prepareSend();
  post({
    type: 'publish',
    id,
    draft: withoutEmptyHeaders(draft),
    keyField: getFollowedField(),
    ...(getSetUpStep() && { setsUp: true }),
  });
}

/** Shows the problem and returns false if the user has typed an unclear time or count. */
function checkTypedText(): boolean {
  const { timestamp, every } = state.draft.value;
  const message = findTypedTimeProblem(timestamp) ?? findTypedCountProblem(every !== '');
  if (message === undefined) return true;
  state.result.value = null;
  state.problems.value = [{ field: null, message }];
  return false;
}

function prepareSend(): void {
  // The other views open on this topic, even if another topic was selected while the form had a draft.
  frame.selectedTopic.value = state.draft.value.topic;
  state.result.value = null;
  state.problems.value = [];
  state.ignoredPress.value = undefined;
}

export function cancelPublish(): void {
  const id = state.sending.value?.id ?? state.schedule.value?.id;
  if (id !== undefined) post({ type: 'cancelPublish', id });
}

/**
 * Handles the form's primary button. Depending on the form's state, it publishes once, starts a schedule, or
 * stops the running schedule.
 */
export function runPrimaryAction(): void {
  if (state.schedule.value !== null) post({ type: 'stopSchedule' });
  else if (isFormLoading()) state.ignoredPress.value = 'loading';
  else if (state.draft.value.every === '') publish();
  else if (canPublish() && checkTypedText()) {
    prepareSend();
    post({
      type: 'schedule',
      id: nanoid(),
      draft: withoutEmptyHeaders(state.draft.value),
      keyField: getFollowedField(),
    });
  }
}

export function pasteKafka(): void {
  post({ type: 'pasteKafka' });
}

export function publishFile(): void {
  post({ type: 'publishFile', topic: state.draft.value.topic });
}

export function keepDraft(): void {
  post({ type: 'keepDraft', draft: withoutEmptyHeaders(state.draft.value) });
}

export function saveKafka(): void {
  post({ type: 'saveKafka', draft: withoutEmptyHeaders(state.draft.value) });
}

export function updateTestMessage(typeName: string): void {
  post({ type: 'updateTestMessage', typeName, draft: withoutEmptyHeaders(state.draft.value) });
}

export function renameTestMessage(typeName: string): void {
  state.keepConfirmation.value = undefined;
  post({ type: 'renameTestMessage', typeName, topic: state.draft.value.topic });
}

export function removeTestMessage(typeName: string): void {
  state.keepConfirmation.value = undefined;
  post({ type: 'removeTestMessage', typeName, topic: state.draft.value.topic });
}

function withoutEmptyHeaders(draft: Draft): Draft {
  const headers = draft.headers.filter(({ key, value, format = '' }) => `${key}${value}${format}` !== '');
  return { ...draft, headers };
}

/**
 * Returns what Publish has to do first. Only the topic of a listener is created in this way, because a typed
 * name can be misspelled.
 */
export function getSetUpStep(): 'startCluster' | 'createTopic' | undefined {
  const { topic, every } = state.draft.value;
  if (state.listener.value === undefined || every !== '' || frame.isReadOnly.value) return undefined;
  if (frame.cluster.value.status !== 'running')
    return frame.clusters.value.selected === 'embedded' && frame.hostCan('editorCommands')
      ? 'startCluster'
      : undefined;
  const info = state.draftInfo.value;
  return info?.topic === topic && !info.exists && info.creationError === null ? 'createTopic' : undefined;
}

/** Returns true if the form can be published. If not, the form shows the reason. */
export function canPublish(): boolean {
  if (isFormLoading()) return false;
  if (getSetUpStep() !== undefined) return true;
  const { status, topics } = frame.cluster.value;
  if (status !== 'running' || frame.isReadOnly.value) return false;
  const info = state.draftInfo.value;
  const { topic, partition } = state.draft.value;
  if (info?.topic === topic && !info.exists) return false;
  // The description arrives after a debounce. Only a topic that the list omits has to wait for it.
  const target = info?.topic === topic ? info : topics.find(({ name }) => name === topic);
  return target !== undefined && (partition === null || partition < target.partitions);
}

/** Loads an earlier record into the form, without sending it. */
export function editAgain(send: PublishResult): void {
  if (send.draft === null) return;
  editCopy(send.copies === 1 ? withResentIds(send.draft) : send.draft);
}

export function clearForm(): void {
  fillForm({ ...state.initialDraft, topic: state.draft.value.topic, value: '' }, []);
}

/** Opens a message in the form of its topic. */
export function editCopy(draft: Draft): void {
  batch(() => {
    leaveTopic(draft.topic);
    changeTopic(draft.topic);
    fillForm(draft, trackedFields);
    formType.value = null;
    state.suggestedTopic.value = draft.topic;
  });
  focusValue();
}

/** Waits for the next frame, because the form may not be rendered yet. */
export function focusValue(): void {
  globalThis.requestAnimationFrame?.(() => {
    if (state.draft.value.tombstone) document.getElementById('key')?.focus();
    else withValueEditor((editor) => editor.focus());
  });
}

function fillForm(draft: Draft, edited: readonly TrackedField[]): void {
  rememberInput(draft);
  smallValue.value = '';
  state.fill(draft, edited);
}

export function clearSends(): void {
  post({ type: 'clearSends' });
}

export function createTopic(topic: string): void {
  post({ type: 'createTopic', topic });
}

export function keepName(name: string): void {
  state.keptNames.value = new Set([...state.keptNames.value, name]);
}

export function explainNaming(): void {
  post({ type: 'explainNaming' });
}

/** Unlike an edit, a late suggestion or ID must not hide that a press has published nothing. */
function applyAdvice(message: DashboardUpdate): void {
  const problems = state.problems.value;
  handleAdviceMessage(message);
  showNextIds(message);
  if (state.problems.value !== problems)
    state.problems.value = problems.filter(({ field }) => field === null);
}

/** Applies a message from the host, then selects the requested topic, or the cluster's only topic. */
function handleMessage(message: DashboardUpdate): void {
  state.receive(message);
  applyAdvice(message);
  handleCompletionMessage(message);
  trackDeadLetters(message);
  followTestMessage(message, withoutEmptyHeaders(state.draft.value));
  const change = handleSchemaMessage(message);
  if (change !== undefined) changeDraft(change);
  if (message.type === 'schemaExample') replaceText({ [message.side]: message.text });
  if (message.type === 'largeValue') {
    markSynced(message.value);
    changeDraft({ value: message.value });
  }
  if (message.type === 'draft') {
    const { topic } = state.draft.value;
    editCopy(message.draft.topic === '' ? { ...message.draft, topic } : message.draft);
    openView('publish');
  }
  if (message.type === 'show' && message.revealsHistory) revealHistory();
  if (message.type === 'show' && message.view === 'publish' && message.topic !== undefined) {
    if (message.listener === undefined) changeTopic(message.topic);
    else {
      leaveTopic(message.topic);
      changeDraft({ topic: message.topic });
      suggestForListener(message.topic, message.listener);
    }
  }
  if (message.type === 'cluster') {
    const [first, ...others] = message.cluster.topics;
    if (state.draft.value.topic === '' && first !== undefined && others.length === 0) {
      changeTopic(first.name);
    }
  }
}
