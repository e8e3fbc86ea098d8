/**
 * A suggested name that is not complete: what only the person knows is selected in the field, one part after
 * the other.
 */
import * as vscode from 'vscode';
import { findPlaceholder } from '../../naming/validity.ts';
import { promptText, type StepPosition, type StepResult } from '../common/wizard.ts';

/** @param validate why a complete name cannot be used; undefined when it can */
export function completeName(
  name: string,
  position: StepPosition,
  validate: (name: string) => string | undefined,
): Promise<StepResult<string>> {
  const prompt = vscode.l10n.t('Replace the text in angle brackets.');
  return promptText({ prompt, value: name, gap: findPlaceholder, problem: validate }, position);
}
