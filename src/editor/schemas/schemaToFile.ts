/** Saves a registered schema as a file, or generates `.kafka` blocks that use it. */
import { homedir } from 'node:os';
import * as vscode from 'vscode';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import { createKafkaBlocks, schemaFileName, topicForSubject } from '../../client/schemas/schemaNames.ts';
import { languageId } from '../common/blocks.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { showNotice } from '../common/showNotice.ts';
import { findVersion, type SubjectSelector } from './findSchema.ts';
import { formatRegisteredSchema } from './schemaDocuments.ts';

export async function saveSchema(registry: RegistryAdmin, selector: SubjectSelector): Promise<void> {
  const schema = await findVersion(registry, selector);
  const text = await formatRegisteredSchema(registry, schema);
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri ?? vscode.Uri.file(homedir());
  const uri = await vscode.window.showSaveDialog({
    defaultUri: vscode.Uri.joinPath(folder, schemaFileName(schema)),
  });
  if (uri === undefined) return;
  await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(`${text.trimEnd()}\n`));
  await showTextDocument(uri);
  const subjects = schema.references.map(({ subject }) => subject).join(', ');
  if (subjects !== '')
    void showNotice(
      'info',
      vscode.l10n.t('The schema refers to other subjects. Save them too: {0}', subjects),
    );
}

export async function generateBlocks(registry: RegistryAdmin, selector: SubjectSelector): Promise<void> {
  const schema = await findVersion(registry, selector);
  const { readSchema } = await import('../../formats/schema/kinds.ts');
  const example = readSchema(await registry.loadSource(schema)).example();
  const content = createKafkaBlocks(
    schema,
    selector.version !== undefined,
    topicForSubject(schema.subject) ?? 'my-topic',
    example,
  );
  await showTextDocument(await vscode.workspace.openTextDocument({ language: languageId, content }));
}
