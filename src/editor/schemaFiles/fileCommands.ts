/**
 * The Check Schema File and Register Schema File commands. Both save the file first, and prompt for any
 * missing argument.
 */
import { basename } from 'node:path';
import * as vscode from 'vscode';
import { getRegistrationStatus, type RegistrationStatus } from '../../client/schemas/registrationStatus.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import type { SchemaSource } from '../../formats/schema/schema.ts';
import { registerSchemaFile } from '../../views/dashboard/publish/registerSchemaFile.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import type { TargetOf } from '../commands/targets.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { withStatusProgress } from '../common/progress.ts';
import { loadForPrompt } from '../common/quickInputs.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';
import { showNotice } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import { describeStatus, type TopicNameCheck } from './annotations.ts';
import { pickSchemaFile, pickSubject } from './pickers.ts';
import { hasSchemaExtension, readDocumentSchema } from './schemaDocument.ts';
import type { SchemaFiles } from './schemaFiles.ts';

interface FileCommandDependencies {
  readonly files: SchemaFiles;
  readonly topics: KnownTopics;
  readonly checkTopicName: TopicNameCheck;
}

/**
 * The raw command arguments. They must be validated, because a menu passes a second argument that is not a
 * subject.
 */
type CommandArguments = readonly [uri?: unknown, subject?: unknown];

interface CheckedFile {
  readonly document: vscode.TextDocument;
  readonly source: SchemaSource;
  readonly status: RegistrationStatus;
}

export function schemaFileCommands(dependencies: FileCommandDependencies) {
  return {
    'eddy.schemas.checkFile': ({ registry }, uri, subject) =>
      checkFile(dependencies, registry, [uri, subject]),
    'eddy.schemas.registerFile': (target, uri, subject) => registerFile(dependencies, target, [uri, subject]),
  } satisfies Handlers;
}

async function checkFile(
  dependencies: FileCommandDependencies,
  registry: RegistryAdmin,
  args: CommandArguments,
): Promise<void> {
  const checkedFile = await check(dependencies, registry, args, 'all');
  if (checkedFile !== undefined) showResult(checkedFile);
}

async function registerFile(
  dependencies: FileCommandDependencies,
  { service: { profile }, registry }: TargetOf<'registry'>,
  args: CommandArguments,
): Promise<void> {
  // Some registries accept a new Avro schema with invalid defaults, so the registry decides.
  const checkedFile = await check(dependencies, registry, args, 'unusable');
  if (checkedFile === undefined) return;
  const { document, source, status } = checkedFile;
  const { subject, state } = status;
  if (state === 'registered' || state === 'incompatible') return showResult(checkedFile);
  const registration = { registry, profile, file: document.fileName, source, subject };
  try {
    const isRegistered = await registerSchemaFile(vsCodeDialogs, registration);
    if (isRegistered) await dependencies.files.saveSubject(document, subject);
  } finally {
    dependencies.files.registryChanged();
    // Not awaited: the caller clears a diagnostic when this command ends.
    void runCommand('eddy.schemas.refresh');
  }
}

/**
 * Returns undefined if the user cancels or the file has errors.
 * @param errors Selects all errors, or only those that make the schema unusable.
 */
async function check(
  dependencies: FileCommandDependencies,
  registry: RegistryAdmin,
  args: CommandArguments,
  errors: 'all' | 'unusable',
): Promise<CheckedFile | undefined> {
  const document = await resolveDocument(args);
  if (document === undefined || (document.isDirty && !(await document.save()))) return undefined;
  const { source, problems } = await readDocumentSchema(document, await readWorkspaceSchemaChoices());
  const problem = problems.find(({ onlyIfNew }) => errors === 'all' || !onlyIfNew);
  if (problem !== undefined) {
    await dependencies.files.checkAsSchema(document);
    void offerToShowProblems(
      document,
      vscode.l10n.t('{0} has errors. {1}', basename(document.fileName), problem.message),
    );
    return undefined;
  }
  const subject =
    typeof args[1] === 'string' ? args[1] : await promptForSubject(dependencies, registry, document);
  if (subject === undefined) return undefined;
  void dependencies.files.checkAsSchema(document, subject);
  const status = await withStatusProgress(vscode.l10n.t('Comparing with {0}', subject), () =>
    getRegistrationStatus(registry, subject, source),
  );
  return { document, source, status };
}

/**
 * Returns the file to check. If the arguments have a subject but no file, the command came from a tree row.
 * The active editor may then be unrelated, so the user is prompted for a file.
 */
async function resolveDocument([resource, subject]: CommandArguments): Promise<
  vscode.TextDocument | undefined
> {
  if (resource instanceof vscode.Uri) return await vscode.workspace.openTextDocument(resource);
  const active = vscode.window.activeTextEditor?.document;
  // An Avro IDL file is accepted here, so that the error explains how to convert it.
  const isSchema = active !== undefined && (hasSchemaExtension(active) || active.fileName.endsWith('.avdl'));
  if (subject === undefined && isSchema) return active;
  const uri = await pickSchemaFile();
  return uri && (await vscode.workspace.openTextDocument(uri));
}

async function promptForSubject(
  { files, topics, checkTopicName }: FileCommandDependencies,
  registry: RegistryAdmin,
  document: vscode.TextDocument,
): Promise<string | undefined> {
  const load = Promise.all([registry.subjects(), topics.refresh(), files.check(document)]);
  const [registered] = (await loadForPrompt(load)) ?? [];
  if (registered === undefined) return undefined;
  const fileSubjects = files.getState(document)?.subjects ?? [];
  return await pickSubject(
    document.uri,
    { fileSubjects, registered, topics: topics.current },
    checkTopicName,
  );
}

function showResult({ document, status }: CheckedFile): void {
  if (status.state === 'incompatible') void offerToShowProblems(document, describeStatus(status));
  else void showNotice('info', describeStatus(status));
}

async function offerToShowProblems({ uri }: vscode.TextDocument, message: string): Promise<void> {
  const show = vscode.l10n.t('Show Problems');
  if ((await showNotice('error', message, show)) !== show) return;
  await showTextDocument(uri);
  await vscode.commands.executeCommand('workbench.panel.markers.view.focus');
}
