/**
 * The commands that list the variables of a `.kafka` file, change a secret, and open or create
 * `.eddy/environments.json`.
 */

import { join } from 'node:path';
import * as vscode from 'vscode';
import { environmentsPath } from '../../run/environments.ts';
import type { Handlers } from '../commands/register.ts';
import { parseDocument } from '../common/blocks.ts';
import { spanToRange } from '../common/openBlock.ts';
import { folderOf } from '../schemas/encoders.ts';
import type { WorkspaceEnvironments } from './environments.ts';
import { fileVariables, type ShownVariable } from './fileVariables.ts';

export function variableCommands(environments: WorkspaceEnvironments) {
  return {
    'eddy.kafkaFile.showVariables': (uri) => showVariables(uri, environments),
    'eddy.kafkaFile.editEnvironments': (uri) => editEnvironments(uri, environments),
  } satisfies Handlers;
}

async function showVariables(uri: vscode.Uri, environments: WorkspaceEnvironments): Promise<void> {
  const document = await vscode.workspace.openTextDocument(uri);
  const environment = await environments.of(uri);
  const items = fileVariables(parseDocument(document), environment).map(({ name, value, origin }) => ({
    label: name,
    description: value,
    detail: originText(origin),
    origin,
  }));
  const edit = {
    label: `$(edit) ${vscode.l10n.t('Edit {0}', environmentsPath)}`,
    origin: 'environment' as const,
  };
  const chosen = await vscode.window.showQuickPick([...items, edit], {
    title: vscode.l10n.t('Variables for {0}', environment.cluster.name),
    placeHolder: vscode.l10n.t('Select a variable to change it'),
  });
  if (chosen === undefined) return;
  if (chosen.origin === 'secret') await environments.askSecret(environment, chosen.label);
  else if (chosen.origin === 'environment') await editEnvironments(uri, environments);
  else await vscode.window.showTextDocument(document, { selection: spanToRange(document, chosen.origin) });
}

function originText(origin: ShownVariable['origin']): string {
  if (origin === 'environment') return environmentsPath;
  return origin === 'secret' ? vscode.l10n.t('Secret storage') : vscode.l10n.t('Defined in this file');
}

async function editEnvironments(uri: vscode.Uri, environments: WorkspaceEnvironments): Promise<void> {
  const { path, cluster } = await environments.of(uri);
  const folder = vscode.workspace.getWorkspaceFolder(uri)?.uri.fsPath ?? folderOf(uri);
  const file = vscode.Uri.file(path ?? join(folder, environmentsPath));
  if (path === undefined) {
    const sets = { $shared: {}, [cluster.id === 'embedded' ? cluster.id : cluster.name]: {} };
    await vscode.workspace.fs.writeFile(file, Buffer.from(`${JSON.stringify(sets, undefined, 2)}\n`));
  }
  await vscode.window.showTextDocument(file);
}
