/** The Find in Code command, which finds the files that refer to a topic, or the listener of a group. */
import * as vscode from 'vscode';
import type { Subject } from '../../cluster/diagnosis/rule.ts';
import type { LiveFlow } from '../../views/dashboard/flow/liveFlow.ts';
import type { Handlers } from '../commands/register.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { pick } from '../common/quickInputs.ts';
import { scanWithProgress } from '../naming/scanWithProgress.ts';
import { showNotFound } from '../naming/showNotFound.ts';
import { type NameSources, occurrencesInSourceFile } from '../naming/topicOccurrences.ts';
import { createFindingLocator } from './findingLocations.ts';

export async function findInCode(sources: NameSources, topic: string): Promise<void> {
  const folders = vscode.workspace.workspaceFolders ?? [];
  if (!(await scanWorkspace(sources))) return;
  const locations = folders
    .flatMap((folder) => sources.names.filesIn(folder))
    .flatMap(({ uri }) => occurrencesInSourceFile(uri, sources))
    .filter(({ name }) => name === topic);
  if (locations.length > 0) return await showLocations(topic, locations);
  showNotFound(sources.names, vscode.l10n.t('No use of topic {0} was found in this workspace.', topic));
}

/** Without a matching listener or producer, shows all references to the topic. */
export async function goToCode(subject: Subject, sources: NameSources, flow: LiveFlow): Promise<void> {
  if (!(await scanWorkspace(sources))) return;
  const { topic, groupId = '' } = subject;
  const locations = await createFindingLocator(sources.names, flow.owners)(subject);
  if (locations.length > 0) await showLocations(topic ?? groupId, locations);
  else if (topic !== undefined) await findInCode(sources, topic);
  else {
    const text = vscode.l10n.t('No consumer of group {0} was found in this workspace.', groupId);
    showNotFound(sources.names, text);
  }
}

/** Returns false if the user cancels. */
async function scanWorkspace({ names }: NameSources): Promise<boolean> {
  for (const folder of vscode.workspace.workspaceFolders ?? []) {
    if (!(await scanWithProgress(names, folder))) return false;
  }
  return true;
}

/** Opens the reference if there is only one. Otherwise, shows a quick pick that previews each reference. */
export async function showLocations(topic: string, locations: readonly vscode.Location[]): Promise<void> {
  const [first] = locations;
  if (first === undefined) return;
  if (locations.length === 1) await openLocation(first, false);
  else await pickLocation(topic, locations);
}

async function pickLocation(topic: string, locations: readonly vscode.Location[]): Promise<void> {
  const items = locations.map((location) => {
    const path = vscode.workspace.asRelativePath(location.uri);
    const lastSlash = path.lastIndexOf('/');
    return {
      label: `${path.slice(lastSlash + 1)}:${location.range.start.line + 1}`,
      description: path.slice(0, Math.max(lastSlash, 0)),
      value: location,
    };
  });
  const selected = await pick(items, {
    title: vscode.l10n.t('{0} in Code', topic),
    placeholder: vscode.l10n.t('References: {0}. Use the arrow keys to preview them.', locations.length),
    matchOnDescription: true,
    returnsToEditor: true,
    preview: (location) => void openLocation(location, true),
  });
  if (selected !== undefined) await openLocation(selected, false);
}

async function openLocation({ uri, range }: vscode.Location, preserveFocus: boolean): Promise<void> {
  await showTextDocument(uri, {
    selection: range,
    preview: true,
    preserveFocus,
  });
}

export function findInCodeCommands(sources: NameSources, liveFlow: LiveFlow) {
  return {
    async 'eddy.topic.findInCode'({ topic, group }) {
      if (group !== undefined) await goToCode({ role: 'consumer', groupId: group, topic }, sources, liveFlow);
      else if (topic !== undefined) await findInCode(sources, topic);
    },
  } satisfies Handlers;
}
