/** Prompts for the service word if the project's files do not contain one. */
import * as vscode from 'vscode';
import { isServiceWord } from '../../formats/naming/serviceNames.ts';
import { showInputBox } from '../common/prompts.ts';
import type { Conventions } from './conventions.ts';

/** Saves the word for all later suggestions. Returns false if the user cancels. */
export async function promptForService(conventions: Conventions, resource: vscode.Uri): Promise<boolean> {
  const service = conventions.service(resource) ?? conventions.getOrigin('').project?.service;
  if (service !== undefined || !conventions.get(resource).template.includes('{service}')) return true;
  const input = await showInputBox({
    title: vscode.l10n.t('Service for suggested topic names'),
    prompt: vscode.l10n.t(
      'Enter one word for the whole product. To change it later, set eddy.naming.service.',
    ),
    placeHolder: 'ecommerce',
    validateInput: (value) => {
      if (isServiceWord(value.trim())) return undefined;
      return vscode.l10n.t('Enter a lowercase word, such as ecommerce, that is not an environment name.');
    },
  });
  if (input === undefined) return false;
  await conventions.saveServiceWord(input.trim());
  return true;
}
