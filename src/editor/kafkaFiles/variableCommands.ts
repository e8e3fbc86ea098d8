/**
 * The commands that list the variables of a `.kafka` file, change a secret, and open or create
 * `.eddy/environments.json`.
 */

import { join } from 'node:path';
import * as vscode from 'vscode';
import { environmentsPath } from '../../services/run/environments.ts';
import type { Handlers } from '../commands/register.ts';
import { parseDocument } from '../common/blocks.ts';
import { spanToRange } from '../common/openBlock.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { getBaseFolder } from '../schemas/encoders.ts';
import type { WorkspaceEnvironments } from './environments.ts';
import { fileVariables, type VariableListItem } from './fileVariables.ts';

export function variableCommands(environments: WorkspaceEnvironments) {
  return {
    'eddy.kafkaFile.showVariables': (uri) => showVariables(uri, environments),
    'eddy.kafkaFile.editEnvironments': (uri) => editEnvironments(uri, environments),
  } satisfies Handlers;
}

async function showVariables(uri: vscode.Uri, environments: WorkspaceEnvironments): Promise<void> {
  const document = await vscode.workspace.openTextDocument(uri);
  const environment = await loadForPrompt(environments.load(uri));
  if (environment === undefined) return;
  const items = fileVariables(parseDocument(document), environment).map(({ name, value, origin }) => ({
    label: name,
    description: value,
    detail: originText(origin),
    value: { name, origin },
  }));
  const editItem = {
    label: vscode.l10n.t('Edit {0}', environmentsPath),
    icon: 'edit',
    value: { name: '', origin: 'environment' as const },
  };
  const selected = await pick([...items, editItem], {
    title: vscode.l10n.t('Variables for {0}', environment.cluster.name),
    placeholder: vscode.l10n.t('Select a variable to change it'),
    returnsToEditor: true,
  });
  if (selected === undefined) return;
  if (selected.origin === 'secret') await environments.promptForSecret(environment, selected.name);
  else if (selected.origin === 'environment') await editEnvironments(uri, environments);
  else await showTextDocument(document, { selection: spanToRange(document, selected.origin) });
}

function originText(origin: VariableListItem['origin']): string {
  if (origin === 'environment') return environmentsPath;
  return origin === 'secret' ? vscode.l10n.t('Secret storage') : vscode.l10n.t('Defined in this file');
}

async function editEnvironments(uri: vscode.Uri, environments: WorkspaceEnvironments): Promise<void> {
  const { path, cluster } = await environments.load(uri);
  const folder = vscode.workspace.getWorkspaceFolder(uri)?.uri.fsPath ?? getBaseFolder(uri);
  const file = vscode.Uri.file(path ?? join(folder, environmentsPath));
  if (path === undefined) {
    const initialContent = { $shared: {}, [cluster.id === 'embedded' ? cluster.id : cluster.name]: {} };
    await vscode.workspace.fs.writeFile(
      file,
      Buffer.from(`${JSON.stringify(initialContent, undefined, 2)}\n`),
    );
  }
  await showTextDocument(file);
}
