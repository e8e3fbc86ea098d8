/** The ways to remove the findings of a topic name without changing it. */
import * as vscode from 'vscode';
import { type NonWritingCommandId, runCommand } from '../commands/runCommand.ts';
import { isKafkaFile } from '../common/blocks.ts';
import { pick } from '../common/quickInputs.ts';
import type { NameSources } from './topicOccurrences.ts';

interface IgnoreOption {
  readonly label: string;
  readonly command: NonWritingCommandId;
  readonly args: readonly unknown[];
}

/** @param canExempt false if Kafka itself rejects the name, so that no exemption removes the finding */
export function listIgnoreOptions(
  { conventions }: NameSources,
  name: string,
  document: vscode.TextDocument,
  canExempt: boolean,
): readonly IgnoreOption[] {
  const { uri } = document;
  const options: IgnoreOption[] = [];
  if (canExempt) {
    const label = vscode.l10n.t('Ignore {0} in this workspace', name);
    options.push({ label, command: 'eddy.naming.ignore', args: [name, uri] });
  }
  if (vscode.workspace.getWorkspaceFolder(uri)?.uri.scheme !== 'file') return options;
  if (canExempt && conventions.teamConfig(uri) === undefined) {
    const label = vscode.l10n.t('Adopt the naming convention for new names only…');
    options.push({ label, command: 'eddy.naming.adopt', args: [uri] });
  }
  // A name in a `.kafka` file is always a topic.
  if (!isKafkaFile(document)) {
    const label = vscode.l10n.t('Hide {0} as incorrect (not a topic)', name);
    options.push({ label, command: 'eddy.naming.markAsFalse', args: [name, uri] });
  }
  return options;
}

export async function pickIgnoreOption(
  sources: NameSources,
  name: unknown,
  resource: unknown,
): Promise<void> {
  if (typeof name !== 'string' || !(resource instanceof vscode.Uri)) return;
  const document = await vscode.workspace.openTextDocument(resource);
  const items = listIgnoreOptions(sources, name, document, true).map((value) => ({
    label: value.label,
    value,
  }));
  const picked = await pick(items, {
    placeholder: vscode.l10n.t('Select how to ignore {0}', name),
    returnsToEditor: true,
  });
  if (picked !== undefined) await runCommand(picked.command, ...picked.args);
}
