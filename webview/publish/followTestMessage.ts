/** Selects a test message in the form after the host has saved or renamed it. */
import { batch } from '@preact/signals-core';
import type { DashboardUpdate, Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { getSuggestion } from './adviceState.ts';
import { findDifferences } from './mergeSuggestion.ts';
import * as state from './publishState.ts';
import { formType, pickedType } from './typeEdits.ts';

/** @param form The form's content, without empty header rows. */
export function followTestMessage(message: DashboardUpdate, form: Draft): void {
  const suggestion = getSuggestion();
  if (suggestion === null) return;
  if (message.type === 'testMessageRenamed' && message.topic === form.topic) {
    const isShown = [suggestion.typeName, pickedType.value?.name].includes(message.previousName);
    if (isShown) assignType(form.topic, message.name);
  }
  if (message.type !== 'testMessageSaved' || message.draft.topic !== form.topic) return;
  batch(() => {
    // Input that is newer than the saved message remains an edit.
    if (findDifferences(form, message.draft).length === 0) state.editedFields.value = new Set();
    assignType(form.topic, message.name);
  });
}

/** Unlike a selection in the picker, this leaves the input in the form. */
function assignType(topic: string, name: string): void {
  batch(() => {
    formType.value = { topic, name };
    pickedType.value = { topic, name };
  });
}
