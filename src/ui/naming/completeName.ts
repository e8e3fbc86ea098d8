/** Prompts the user to complete a suggested name. Its placeholders are selected one after another. */
import * as vscode from 'vscode';
import { findPlaceholder } from '../../naming/validity.ts';
import { promptText, type StepHeader, type StepResult } from '../common/wizard.ts';

/** @param validate Returns an error message if the completed name is not allowed. */
export function completeName(
  name: string,
  position: StepHeader,
  validate: (name: string) => string | undefined,
): Promise<StepResult<string>> {
  const prompt = vscode.l10n.t('Replace the text in angle brackets.');
  return promptText({ prompt, value: name, findPlaceholder, validate }, position);
}
