/** Prompts for the service word if it is unknown, or only a guess. */
import * as vscode from 'vscode';
import { containsService, isServiceWord } from '../../formats/naming/serviceNames.ts';
import { input, toInputError } from '../common/quickInputs.ts';
import type { Conventions } from './conventions.ts';

/** Saves the word for all later suggestions. Returns false if the user cancels. */
export async function promptForService(conventions: Conventions, resource: vscode.Uri): Promise<boolean> {
  if (!needsService(conventions, resource)) return true;
  const entered = await input({
    title: vscode.l10n.t('Service for suggested topic names'),
    prompt: vscode.l10n.t(
      'Enter one word for the whole product. To change it later, set eddy.naming.service.',
    ),
    value: conventions.getOrigin('').project?.service ?? '',
    placeholder: 'ecommerce',
    validate: (value) => {
      if (isServiceWord(value.trim())) return undefined;
      return toInputError(
        vscode.l10n.t('Enter a lowercase word, such as ecommerce, that is not an environment name.'),
      );
    },
  });
  if (entered === undefined) return false;
  await conventions.saveServiceWord(entered.trim());
  return true;
}

/** Returns true if the suggested name has a placeholder or a guess as its service. */
export function hasUnconfirmedService(
  suggestion: string,
  conventions: Conventions,
  resource: vscode.Uri,
): boolean {
  if (suggestion.includes('<service>')) return true;
  const guess = conventions.getOrigin('').project?.service;
  return guess !== undefined && needsService(conventions, resource) && containsService(suggestion, guess);
}

function needsService(conventions: Conventions, resource: vscode.Uri): boolean {
  if (conventions.service(resource) !== undefined || conventions.getOrigin('').project?.isServiceEstablished)
    return false;
  return conventions.get(resource).template.includes('{service}');
}
