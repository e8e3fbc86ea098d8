/** The Find in Code command, which finds the files that refer to a topic. */
import * as vscode from 'vscode';
import { scanWithProgress } from '../naming/scanWithProgress.ts';
import {
  type NameSources,
  occurrencesInSourceFile,
  type TopicOccurrence,
} from '../naming/topicOccurrences.ts';

interface LocationItem extends vscode.QuickPickItem {
  readonly location: TopicOccurrence;
}

/** Opens the reference if there is only one. Otherwise, shows a quick pick that previews each reference. */
export async function findInCode(sources: NameSources, topic: string): Promise<void> {
  const folders = vscode.workspace.workspaceFolders ?? [];
  for (const folder of folders) {
    if (!(await scanWithProgress(sources.names, folder))) return;
  }
  const locations = folders
    .flatMap((folder) => sources.names.filesIn(folder))
    .flatMap(({ uri }) => occurrencesInSourceFile(uri, sources))
    .filter(({ name }) => name === topic);
  const [first] = locations;
  if (first === undefined) {
    void vscode.window.showInformationMessage(
      vscode.l10n.t('Topic {0} was not found in any file of this workspace.', topic),
    );
  } else if (locations.length === 1) await openLocation(first, false);
  else await pickLocation(topic, locations);
}

async function pickLocation(topic: string, locations: readonly TopicOccurrence[]): Promise<void> {
  const picker = vscode.window.createQuickPick<LocationItem>();
  picker.title = vscode.l10n.t('{0} in Code', topic);
  picker.placeholder = vscode.l10n.t(
    'References: {0}. Use the arrow keys to preview them.',
    locations.length,
  );
  picker.matchOnDescription = true;
  picker.items = locations.map((location) => {
    const path = vscode.workspace.asRelativePath(location.uri);
    const lastSlash = path.lastIndexOf('/');
    return {
      label: `${path.slice(lastSlash + 1)}:${location.range.start.line + 1}`,
      description: path.slice(0, Math.max(lastSlash, 0)),
      location,
    };
  });
  picker.onDidChangeActive(([item]) => {
    if (item !== undefined) void openLocation(item.location, true);
  });
  picker.onDidAccept(() => {
    const [item] = picker.selectedItems;
    picker.hide();
    if (item !== undefined) void openLocation(item.location, false);
  });
  picker.onDidHide(() => picker.dispose());
  picker.show();
}

async function openLocation({ uri, range }: TopicOccurrence, preserveFocus: boolean): Promise<void> {
  await vscode.window.showTextDocument(uri, {
    selection: range,
    preview: true,
    preserveFocus,
  });
}
