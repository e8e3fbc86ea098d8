/** Stores the input that an action has replaced, so that the user can undo the action. */
import { batch } from '@preact/signals-core';
import type { Draft, MessageFields } from '../../src/views/dashboard/dashboardProtocol.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { selectDraftsToSave } from './largeValue.ts';
import { findDifferences, trackedFields } from './mergeSuggestion.ts';
import * as state from './publishState.ts';
import { parseDraft } from './savedDraft.ts';

const maxDrafts = 10;

/** Oldest first. */
const replaced = pageLifetime.signal<readonly Draft[]>([]);

/** Call it before an action replaces the form's content. An equal `replacement` leaves nothing to restore. */
export function rememberInput(replacement?: MessageFields): void {
  if (replacement !== undefined && findDifferences(state.draft.value, replacement).length === 0) return;
  replaced.value = [...replaced.value, ...listInput()].slice(-maxDrafts);
}

/** Returns true if the form still has the message that an action such as "Edit and resend" put there. */
export function isUnchangedCopy(): boolean {
  const copy = state.copiedDraft.value;
  const draft = state.draft.value;
  return copy?.topic === draft.topic && findDifferences(copy, draft).length === 0;
}

export function canUndo(): boolean {
  return findReplaced() !== undefined;
}

/** Text that was typed after the replacement becomes the oldest entry, so Undo discards nothing. */
export function undoReplacement(): void {
  const draft = findReplaced();
  if (draft === undefined) return;
  batch(() => {
    replaced.value = [...listInput(), ...replaced.value.filter((other) => other !== draft)];
    state.fill(draft, trackedFields);
    state.copiedDraft.value = null;
  });
}

export function saveReplacedDrafts(): readonly Draft[] {
  return selectDraftsToSave(replaced.value, maxDrafts, ({ value }) => value);
}

export function restoreReplacedDrafts(saved: unknown): void {
  const drafts: readonly unknown[] = Array.isArray(saved) ? saved : [];
  replaced.value = drafts.slice(-maxDrafts).map((draft) => parseDraft(draft, state.initialDraft));
}

/** An unedited form also offers the input of the previous topic, which may have been the wrong one. */
function findReplaced(): Draft | undefined {
  const current = state.draft.value;
  const left = state.leftDraft.value;
  const isMovable = left !== null && left.topic !== current.topic && state.editedFields.value.size === 0;
  const moved = isMovable ? [{ ...left, topic: current.topic }] : [];
  return [...moved, ...replaced.value].findLast(
    (draft) => draft.topic === current.topic && findDifferences(draft, current).length > 0,
  );
}

/** An unchanged suggestion or copy is not input. */
function listInput(): readonly Draft[] {
  const draft = state.draft.value;
  return state.editedFields.value.size === 0 || isUnchangedCopy() ? [] : [draft];
}
