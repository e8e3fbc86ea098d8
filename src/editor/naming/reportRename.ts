/** Shows the one result of a rename. It is a notification only if a step remains for the user. */
import * as vscode from 'vscode';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import type { Renames } from '../../services/rename/renamePlan.ts';
import type { CommandCluster } from '../commands/commandCluster.ts';
import { copyWithStatus, showNotice, showStatus } from '../common/showNotice.ts';
import type { KnownTopics } from './knownTopics.ts';

interface MissingTopic {
  readonly name: string;
  readonly partitionCount: number;
}

/** @param commands the commands that repeat the rename in another repository */
export async function reportRename(
  { topics, cluster }: { readonly topics: KnownTopics; readonly cluster: CommandCluster },
  renames: Renames,
  documents: readonly vscode.TextDocument[],
  commands: readonly string[],
): Promise<void> {
  const result = describeResult(renames, documents.length);
  const missing = await findMissingTopic(topics, cluster, renames);
  const [command] = commands;
  // VS Code saves a refactoring only if it changes several files and `files.refactoring.autoSave` is on.
  const unsaved = documents.filter(({ isDirty }) => isDirty);
  const hasUnseenChange = unsaved.some((document) => document !== vscode.window.activeTextEditor?.document);
  if ((missing ?? command) === undefined && !hasUnseenChange) return showStatus(result);
  const sentences = [result];
  const save = vscode.l10n.t('Save Changed Files');
  const actions = hasUnseenChange ? [save] : [];
  // A topic that is created without the file would lack its configs and subjects.
  const appliesFile =
    !cluster.connection?.service.profile.isRemote &&
    documents.some(({ uri }) => uri.path.endsWith(clusterFilePath));
  const create = appliesFile ? vscode.l10n.t('Apply Cluster File…') : vscode.l10n.t('Create Topic…');
  if (missing !== undefined) {
    sentences.push(vscode.l10n.t('The topic {0} does not exist yet.', missing.name));
    actions.push(create);
  }
  if (command !== undefined) {
    const isSingle = commands.length === 1;
    const preview = isSingle ? command : `${command} …`;
    sentences.push(vscode.l10n.t('The other end may be in another repository. Run this there: {0}', preview));
    actions.push(
      isSingle ? vscode.l10n.t('Copy Command') : vscode.l10n.t('Copy {0} Commands', commands.length),
    );
  }
  const severity = command === undefined ? 'info' : 'warning';
  let choice = await showNotice(severity, sentences.join(' '), ...actions);
  if (choice === save) {
    await Promise.all(unsaved.filter(({ isClosed }) => !isClosed).map((document) => document.save()));
    if (actions.length === 1) return;
    // The button has closed the notification, which also listed the other steps.
    choice = await showNotice(severity, sentences.slice(1).join(' '), ...actions.slice(1));
  }
  if (choice === undefined) return;
  if (choice !== create) await copyWithStatus(commands.join('\n'));
  else if (appliesFile) await cluster.runCommand('eddy.project.apply');
  else if (missing !== undefined) await createTopic(topics, cluster, missing);
}

async function createTopic(
  topics: KnownTopics,
  cluster: CommandCluster,
  missing: MissingTopic,
): Promise<void> {
  const connection = await cluster.connect();
  if (connection === undefined) return;
  // A service that restarts with the new name can auto-create the topic while the notification is open.
  await topics.refresh(true);
  if (!connection.signal.aborted && topics.topic(missing.name) !== undefined) return;
  await cluster.runCommand('eddy.topic.create', missing.name, missing.partitionCount);
}

/** Returns the new topic of a single rename, if the cluster has only the old one. */
async function findMissingTopic(topics: KnownTopics, { connection }: CommandCluster, renames: Renames) {
  const [rename] = renames;
  if (rename === undefined || renames.size > 1) return undefined;
  const [oldName, name] = rename;
  await topics.refresh();
  if (connection?.signal.aborted) return undefined;
  const oldTopic = topics.topic(oldName);
  if (oldTopic === undefined || topics.topic(name) !== undefined) return undefined;
  return { name, partitionCount: oldTopic.partitions.length };
}

function describeResult(renames: Renames, fileCount: number): string {
  if (renames.size > 1)
    return vscode.l10n.t('Changed files: {0}. Existing messages stay in the old topics.', fileCount);
  const [oldName = ''] = renames.keys();
  if (fileCount === 1)
    return vscode.l10n.t('Renamed in 1 file. Existing messages stay in the topic {0}.', oldName);
  return vscode.l10n.t('Renamed in {0} files. Existing messages stay in the topic {1}.', fileCount, oldName);
}
