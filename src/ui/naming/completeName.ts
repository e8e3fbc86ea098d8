/**
 * A suggested name that is not complete: what only the person knows is selected in the field, one part after
 * the other.
 */
import * as vscode from 'vscode';
import { gapIn } from '../../naming/legality.ts';
import { type Answer, askText, type StepPlace } from '../common/steps.ts';

/** @param refusal why a complete name cannot be used; undefined when it can */
export function completeName(
  name: string,
  place: StepPlace,
  refusal: (name: string) => string | undefined,
): Promise<Answer<string>> {
  const prompt = vscode.l10n.t('Replace the text in angle brackets.');
  return askText({ prompt, value: name, gap: gapIn, problem: refusal }, place);
}
