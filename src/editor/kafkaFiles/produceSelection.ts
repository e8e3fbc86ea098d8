/** The commands that publish the selections or the whole file of an editor. They prompt for the topic. */

import { posix } from 'node:path';
import * as vscode from 'vscode';
import { getClusterName } from '../../client/clusterName.ts';
import type { FileDialogTarget } from '../../views/dashboard/publish/publishFile.ts';
import { publishText } from '../../views/dashboard/publish/publishText.ts';
import type { CommandCluster, CommandConnection } from '../commands/commandCluster.ts';
import { showNotice } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { hasUndecodedBytes } from '../naming/workspaceText.ts';
import { createWorkspaceScope } from '../schemas/encoders.ts';
import type { BlockDependencies } from './dependencies.ts';
import type { FailureNotifier } from './failureNotifier.ts';
import type { FileTargets } from './fileTargets.ts';
import { pickTopic } from './pickTopic.ts';

export interface PublishServices extends BlockDependencies {
  readonly cluster: CommandCluster;
  readonly failures: FailureNotifier;
  readonly fileTargets: FileTargets;
}

interface EditorText {
  readonly document: vscode.TextDocument;
  /** Empty for the whole file. */
  readonly selections: readonly vscode.Selection[];
  /** True to use the choices with which the file was last published. */
  readonly repeats: boolean;
}

export async function produceSelection(services: PublishServices): Promise<void> {
  const editor = vscode.window.activeTextEditor;
  if (editor === undefined) {
    void showNotice(
      'info',
      vscode.l10n.t('Open a file, select the text to publish, and run the command again.'),
    );
    return;
  }
  const selections = editor.selections.filter(({ isEmpty }) => !isEmpty);
  await publishEditorText(services, { document: editor.document, selections, repeats: false });
}

/** @param resource the file of the menu's editor, which may not be the active one */
export async function produceFile(
  services: PublishServices,
  resource: unknown,
  { repeats = false } = {},
): Promise<void> {
  const document =
    resource instanceof vscode.Uri
      ? await vscode.workspace.openTextDocument(resource)
      : vscode.window.activeTextEditor?.document;
  if (document === undefined)
    return void showNotice('info', vscode.l10n.t('Open the file to publish, and run the command again.'));
  await publishEditorText(services, { document, selections: [], repeats });
}

async function publishEditorText(services: PublishServices, source: EditorText): Promise<void> {
  const { fileTargets } = services;
  const { document, selections, repeats } = source;
  const isWholeFile = selections.length === 0;
  const texts = isWholeFile ? [document.getText()] : selections.map((range) => document.getText(range));
  const isMisread = texts.some((text) => text.includes('\uFFFD')) && (await hasUndecodedBytes(document));
  if (isMisread && (document.isDirty || !isWholeFile)) {
    const text = vscode.l10n.t(
      'Nothing was sent, because the editor could not decode some characters. Reopen the file with the correct encoding.',
    );
    return void showNotice('error', text);
  }
  await publishText(vsCodeDialogs, {
    name: isWholeFile ? posix.basename(document.uri.path) : vscode.l10n.t('Selected text'),
    texts,
    undecodedBytes: isMisread ? await vscode.workspace.fs.readFile(document.uri) : undefined,
    last: repeats ? fileTargets.get(document.uri) : undefined,
    chooseTarget: () => chooseTarget(services, source),
    async saveChoices(choices) {
      if (isWholeFile) await fileTargets.set(document.uri, choices);
    },
  });
}

async function chooseTarget(
  services: PublishServices,
  source: EditorText,
): Promise<FileDialogTarget | undefined> {
  const { cluster, payloads, publishHistory } = services;
  const connection = await cluster.connect();
  if (connection === undefined) return undefined;
  const topic = await chooseTopic(services, connection, source);
  if (topic === undefined) return undefined;
  return {
    ...createWorkspaceScope(),
    service: connection.service,
    registry: connection.registry,
    topic,
    publishHistory,
    findPayloads: () => payloads.find(topic),
  };
}

/** Only the embedded cluster is written without the picker, whose title names the cluster. */
async function chooseTopic(
  { topics, conventions, failures, fileTargets }: PublishServices,
  connection: CommandConnection,
  source: EditorText,
): Promise<string | undefined> {
  const lastTopic = fileTargets.get(source.document.uri)?.topic;
  if (source.repeats && lastTopic !== undefined && connection.service.profile.id === 'embedded') {
    await topics.refresh(true);
    if (!connection.signal.aborted && topics.current.includes(lastTopic)) return lastTopic;
  }
  const picked = await pickTopic(connection.service, conventions, pickerTitle(source, connection), lastTopic);
  if (picked?.isNew && !(await failures.createTopicOn(connection, picked.topic))) return undefined;
  return picked?.topic;
}

function pickerTitle({ selections }: EditorText, { service }: CommandConnection): string {
  const name = getClusterName(service.profile);
  if (selections.length === 0) {
    return vscode.l10n.t('Publish the whole file to a topic on {0}', name);
  }
  return vscode.l10n.t('Publish the selection to a topic on {0}', name);
}
