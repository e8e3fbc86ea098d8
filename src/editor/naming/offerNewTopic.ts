/** Offers to create the topic that the code uses after a rename. */
import * as vscode from 'vscode';
import { runCommand } from '../commands/runCommand.ts';
import type { KnownTopics } from './knownTopics.ts';

export async function offerNewTopic(topics: KnownTopics, oldName: string, newName: string): Promise<void> {
  await topics.refresh();
  const oldTopic = topics.topic(oldName);
  if (oldTopic === undefined || topics.topic(newName) !== undefined) return;
  // A notification hides after a few seconds, while the user still reads the changed code.
  const choice = await vscode.window.showInformationMessage(
    vscode.l10n.t('The topic {0} does not exist yet. Create it?', newName),
    {
      modal: true,
      detail: vscode.l10n.t(
        'Only your files were changed. Existing messages stay in the topic {0}.',
        oldName,
      ),
    },
    vscode.l10n.t('Create Topic…'),
  );
  if (choice === undefined) return;
  // A service that restarts with the new name can auto-create the topic while the dialog is open.
  await topics.refresh(true);
  if (topics.topic(newName) !== undefined) return;
  await runCommand('eddy.topic.create', newName, oldTopic.partitions.length);
}
