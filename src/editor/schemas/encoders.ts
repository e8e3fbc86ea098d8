/**
 * Loads encoders, using the workspace's schema files and the schemas that are assigned to topics. Also
 * provides the actions that open and register an encoder's schema.
 */

import { homedir } from 'node:os';
import { basename, dirname } from 'node:path';
import * as vscode from 'vscode';
import { followTopic } from '../../client/produce/send/sendSettings.ts';
import {
  type EncoderRequest,
  type LoadedEncoder,
  loadEncoder,
  type RegistrationHint,
  type TopicEncoder,
} from '../../client/schemas/encoder.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import type { PublishContext } from '../../services/run/publishBlock.ts';
import type { FileAccess } from '../../services/run/rowFile.ts';
import type { PublishScope } from '../../views/dashboard/publish/publishScope.ts';
import type { ClusterConnection } from '../commands/clusterConnection.ts';
import type { CommandCluster } from '../commands/commandCluster.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';
import { windowZones } from '../common/timeZone.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { openSchema } from './openSchema.ts';

/** Runs `registerSchema`, and then checks the `.kafka` files again. */
export const registerSchemaCommand = 'eddy.kafkaFile.registerSchema';

/**
 * @param document Paths are relative to this document. If it is omitted or untitled, they are relative to the
 * first workspace folder.
 */
export async function loadWorkspaceEncoder(
  request: EncoderRequest,
  registry: RegistryService | undefined,
  document?: vscode.Uri,
): Promise<LoadedEncoder> {
  return await loadEncoder(request, {
    ...getFileAccess(document),
    registry,
    choices: await readWorkspaceSchemaChoices(),
  });
}

export function createWorkspaceScope(): PublishScope {
  const folders = () => (vscode.workspace.workspaceFolders ?? []).map(({ uri }) => uri.fsPath);
  return { host: vsCodeDialogs, project: { folders, isTrusted: () => vscode.workspace.isTrusted } };
}

export async function createProducingContext(
  { service, registry }: ClusterConnection,
  document: vscode.Uri,
): Promise<PublishContext> {
  const choices = await readWorkspaceSchemaChoices();
  const sendSettings = followTopic(service);
  return { ...getFileAccess(document), service, registry, choices, sendSettings, zones: windowZones };
}

/** In Restricted Mode, a document cannot refer to files outside its workspace folder. */
export function getFileAccess(document?: vscode.Uri): FileAccess {
  const folder = getBaseFolder(document);
  const workspace = document && vscode.workspace.getWorkspaceFolder(document)?.uri.fsPath;
  return { folder, root: vscode.workspace.isTrusted ? undefined : (workspace ?? folder), l10n: vscode.l10n };
}

export function getBaseFolder(document?: vscode.Uri): string {
  if (document !== undefined && document.scheme !== 'untitled') return dirname(document.fsPath);
  return vscode.workspace.workspaceFolders?.[0]?.uri.fsPath ?? homedir();
}

export function openEncoderSchema({ file, registered }: TopicEncoder): Promise<void> {
  return openSchema({ ...registered, file });
}

export function registerSchemaTitle({ file, subject }: RegistrationHint): string {
  return file === undefined
    ? vscode.l10n.t('Register a schema in {0}…', subject)
    : vscode.l10n.t('Register {0} in {1}', basename(file), subject);
}

export async function registerSchema(
  cluster: CommandCluster,
  { file, subject }: RegistrationHint,
): Promise<void> {
  await cluster.runCommand('eddy.schemas.registerFile', file && vscode.Uri.file(file), subject);
}
