/**
 * Prompts for the schema of the Publish form: a subject and version, or a file. For Protobuf, it also prompts
 * for the message type.
 */
import { relative, sep } from 'node:path';
import * as vscode from 'vscode';
import { RegistryError, type RegistryService } from '../../client/schemas/registryService.ts';
import type { SchemaFormat } from '../../kafkaFile/schemaFormat.ts';
import type { SchemaOrigin } from '../../schema/origin.ts';
import type { RecordSide } from '../../schema/wire.ts';
import { pickMessageType, pickSchemaFile } from '../schemaFiles/pickers.ts';
import { getBaseFolder, loadWorkspaceEncoder } from '../schemas/encoders.ts';

interface SchemaItem extends vscode.QuickPickItem {
  /** Runs the remaining prompts for this item. */
  readonly next?: () => Promise<SchemaOrigin | undefined>;
}

export async function pickSchema(
  topic: string,
  side: RecordSide,
  registry: RegistryService | undefined,
): Promise<Omit<SchemaFormat, 'name'> | undefined> {
  const origin = await (registry === undefined
    ? pickFileOrigin(false)
    : pickOrigin(`${topic}-${side}`, registry));
  if (origin === undefined) return undefined;
  const loaded = await loadWorkspaceEncoder(
    { topic, side, origin, kind: undefined, message: undefined },
    registry,
  );
  const encoder = loaded.failure ? loaded.local : loaded.encoder;
  if (encoder === undefined) return void vscode.window.showErrorMessage(loaded.failure?.message ?? '');
  const { kind, messages } = encoder;
  if (messages.length < 2) return { kind, origin, message: undefined };
  const message = await pickMessageType(messages);
  return message === undefined ? undefined : { kind, origin, message };
}

async function pickOrigin(
  topicSubject: string,
  registry: RegistryService,
): Promise<SchemaOrigin | undefined> {
  const placeHolder = vscode.l10n.t('Select a subject or a schema file');
  const item = await vscode.window.showQuickPick(schemaItems(topicSubject, registry), { placeHolder });
  return await item?.next?.();
}

/** Lists the topic's own subject first. Files can be selected even if the registry does not respond. */
async function schemaItems(topicSubject: string, registry: RegistryService): Promise<readonly SchemaItem[]> {
  const subjects = await registry.subjects().catch((error: unknown) => {
    if (!(error instanceof RegistryError)) throw error;
    void vscode.window.showWarningMessage(error.message);
    return [];
  });
  const sortedSubjects = subjects.toSorted(
    (a, b) => Number(b === topicSubject) - Number(a === topicSubject) || a.localeCompare(b),
  );
  return [
    { label: `$(file) ${vscode.l10n.t('Schema file…')}`, next: () => pickFileOrigin(true) },
    { label: vscode.l10n.t('Subjects'), kind: vscode.QuickPickItemKind.Separator },
    ...sortedSubjects.map((subject) => ({ label: subject, next: () => pickVersion(subject, registry) })),
  ];
}

async function pickVersion(subject: string, registry: RegistryService): Promise<SchemaOrigin | undefined> {
  const versions = await registry.versions(subject);
  const latest = { label: vscode.l10n.t('Latest version'), version: 'latest' } as const;
  const versionItems = versions
    .toReversed()
    .map((version) => ({ label: vscode.l10n.t('Version {0}', version), version }));
  const picked =
    versions.length < 2
      ? latest
      : await vscode.window.showQuickPick([latest, ...versionItems], {
          placeHolder: vscode.l10n.t('Select a version of {0}', subject),
        });
  return picked && { type: 'subject', subject, version: picked.version };
}

async function pickFileOrigin(hasRegistry: boolean): Promise<SchemaOrigin | undefined> {
  const file = await pickSchemaFile();
  if (file === undefined) return undefined;
  const path = toRelativePath(file);
  if (!hasRegistry) return { type: 'file', path };
  const items = [
    {
      type: 'registeredFile',
      label: vscode.l10n.t('With a schema ID'),
      detail: vscode.l10n.t('For consumers that use the schema registry. The file must be registered.'),
    },
    {
      type: 'file',
      label: vscode.l10n.t('Without a schema ID'),
      detail: vscode.l10n.t('For consumers that have the schema file.'),
    },
  ] as const;
  const picked = await vscode.window.showQuickPick(items, {
    placeHolder: vscode.l10n.t('Select how messages are written'),
  });
  return picked && { type: picked.type, path };
}

/**
 * Returns a relative path with forward slashes, because `.kafka` files use forward slashes on every platform.
 */
function toRelativePath(file: vscode.Uri): string {
  return relative(getBaseFolder(), file.fsPath).replaceAll(sep, '/');
}
