/**
 * Check Schema File and Register Schema File. Both save the file, and ask for what their arguments leave
 * open.
 */
import { basename } from 'node:path';
import * as vscode from 'vscode';
import { linkSource, registerSource } from '../../client/schemas/registerSource.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import { type Standing, standingOf } from '../../client/schemas/standing.ts';
import type { SchemaSource } from '../../schema/schema.ts';
import type { Clusters } from '../clusters/clusters.ts';
import { runCommand } from '../commands/runCommand.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import { placeText } from '../schemas/findSchema.ts';
import { sentenceOf, type TopicRemark } from './marks.ts';
import { pickFile, pickSubject } from './questions.ts';
import { isNamedAsSchema, schemaIn } from './schemaDocument.ts';
import type { SchemaFiles } from './schemaFiles.ts';

export interface FileCommandParts {
  readonly clusters: Clusters;
  readonly files: SchemaFiles;
  readonly topics: KnownTopics;
  readonly remarkOn: TopicRemark;
}

/** As they come: a menu passes other things than a subject. */
type Arguments = readonly [uri?: unknown, subject?: unknown];

interface Checked {
  readonly document: vscode.TextDocument;
  readonly source: SchemaSource;
  readonly standing: Standing;
}

export async function checkFile(
  parts: FileCommandParts,
  registry: RegistryAdmin,
  given: Arguments,
): Promise<void> {
  const checked = await check(parts, registry, given);
  if (checked !== undefined) report(checked);
}

export async function registerFile(
  parts: FileCommandParts,
  registry: RegistryAdmin,
  given: Arguments,
): Promise<void> {
  const { remote } = parts.clusters;
  const checked = await check(parts, registry, given);
  if (checked === undefined) return;
  const { document, source, standing } = checked;
  const { subject, state } = standing;
  if (state === 'registered' || state === 'incompatible') return report(checked);
  const name = basename(document.fileName);
  const { missing } = await linkSource(registry, subject, source);
  if ((remote !== undefined || missing.length > 0) && !(await confirm(name, subject, registry.url, missing)))
    return;
  try {
    const registered = await registerSource(registry, subject, source);
    await parts.files.remember(document, subject);
    void vscode.window.showInformationMessage(
      vscode.l10n.t('Registered {0} as {1}.', name, placeText(registered)),
    );
  } finally {
    parts.files.registryChanged();
    // Not awaited: the caller clears a diagnostic when this command ends.
    void runCommand('eddy.schemas.refresh');
  }
}

/** Undefined when the user cancels, or the file has errors. */
async function check(
  parts: FileCommandParts,
  registry: RegistryAdmin,
  given: Arguments,
): Promise<Checked | undefined> {
  const document = await documentOf(given);
  if (document === undefined || (document.isDirty && !(await document.save()))) return undefined;
  const {
    source,
    problems: [problem],
  } = await schemaIn(document, await readWorkspaceSchemaChoices());
  if (problem !== undefined) {
    await parts.files.ask(document);
    void offerProblems(
      document,
      vscode.l10n.t('{0} has errors. {1}', basename(document.fileName), problem.message),
    );
    return undefined;
  }
  const subject = typeof given[1] === 'string' ? given[1] : await askSubject(parts, registry, document);
  if (subject === undefined) return undefined;
  void parts.files.ask(document, subject);
  const progress = {
    location: vscode.ProgressLocation.Window,
    title: vscode.l10n.t('Comparing with {0}', subject),
  };
  const standing = await vscode.window.withProgress(progress, () => standingOf(registry, subject, source));
  return { document, source, standing };
}

/** A subject without a file comes from the tree: the active editor may have nothing to do with it. */
async function documentOf([given, subject]: Arguments): Promise<vscode.TextDocument | undefined> {
  if (given instanceof vscode.Uri) return await vscode.workspace.openTextDocument(given);
  const active = vscode.window.activeTextEditor?.document;
  if (subject === undefined && active !== undefined && isNamedAsSchema(active)) return active;
  const uri = await pickFile();
  return uri && (await vscode.workspace.openTextDocument(uri));
}

async function askSubject(
  { files, topics, remarkOn }: FileCommandParts,
  registry: RegistryAdmin,
  document: vscode.TextDocument,
): Promise<string | undefined> {
  const [registered] = await Promise.all([registry.subjects(), topics.refresh(), files.look(document)]);
  const own = files.factsOf(document)?.subjects ?? [];
  return await pickSubject(document.uri, { own, registered, topics: topics.current }, remarkOn);
}

async function confirm(
  name: string,
  subject: string,
  url: string,
  references: readonly string[],
): Promise<boolean> {
  const lines = [vscode.l10n.t('Schema registry: {0}', url)];
  if (references.length > 0)
    lines.push(vscode.l10n.t('These references are registered first: {0}', references.join(', ')));
  const question = vscode.l10n.t('Register {0} in {1}?', name, subject);
  const yes = vscode.l10n.t('Register');
  return (
    (await vscode.window.showInformationMessage(question, { modal: true, detail: lines.join('\n') }, yes)) ===
    yes
  );
}

function report({ document, standing }: Checked): void {
  if (standing.state === 'incompatible') void offerProblems(document, sentenceOf(standing));
  else void vscode.window.showInformationMessage(sentenceOf(standing));
}

async function offerProblems({ uri }: vscode.TextDocument, message: string): Promise<void> {
  const show = vscode.l10n.t('Show Problems');
  if ((await vscode.window.showErrorMessage(message, show)) !== show) return;
  await vscode.window.showTextDocument(uri);
  await vscode.commands.executeCommand('workbench.panel.markers.view.focus');
}
