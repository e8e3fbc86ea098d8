/** The commands that reset the embedded cluster, and save and restore its snapshots. */
import { isDeepStrictEqual } from 'node:util';
import * as vscode from 'vscode';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import type { RestoreRequest } from '../../cluster/server/control.ts';
import { findSnapshot, type SnapshotStore } from '../../services/clusters/embedded/snapshotStore.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { nameLocalCluster } from '../clusters/nameLocalCluster.ts';
import { readEditedDeclarations } from '../clusters/projectFile.ts';
import { embeddedId } from '../commands/clusterConnection.ts';
import type { CommandCluster } from '../commands/commandCluster.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { confirmDeletion } from '../common/confirmDeletion.ts';
import { withViewProgress } from '../common/progress.ts';
import { input, loadForPrompt, toInputError } from '../common/quickInputs.ts';
import { showDialog, showNotice, showStatus } from '../common/showNotice.ts';
import type { ApplyFirst } from './applyPendingChanges.ts';
import { pickSnapshot } from './pickSnapshot.ts';

export function clusterDataCommands(local: LocalCluster, store: SnapshotStore, applyFirst: ApplyFirst) {
  const embeddedOnly =
    (run: (local: LocalCluster, store: SnapshotStore) => Promise<void>) =>
    async ({ id }: CommandCluster) => {
      if (id === embeddedId && local.embedded !== undefined) return await run(local, store);
      void showNotice(
        'warning',
        vscode.l10n.t(
          'This command needs the embedded cluster of this window. Start it and select it first.',
        ),
      );
    };
  return {
    'eddy.cluster.reset': embeddedOnly(() => reset(local, applyFirst)),
    'eddy.cluster.saveSnapshot': embeddedOnly(saveSnapshot),
    'eddy.cluster.restoreSnapshot': embeddedOnly(restoreSnapshot),
  } satisfies Handlers;
}

async function reset(local: LocalCluster, applyFirst: ApplyFirst): Promise<void> {
  // A file with errors cannot be applied, so the applied seed files run.
  const { content, firstProblem } = (await readEditedDeclarations()) ?? {};
  if (
    firstProblem === undefined &&
    !isDeepStrictEqual(content?.seed ?? [], local.projectFile?.content.seed ?? [])
  ) {
    const reason = vscode.l10n.t('The list of seed files has changed. Apply it before the reset.');
    if (!(await applyFirst(reason))) return;
  }
  const sentences = [
    vscode.l10n.t(
      'All messages are deleted permanently. Topics, schemas, connectors, and client connections remain.',
    ),
  ];
  if (local.projectFile?.content.seed?.length)
    sentences.push(vscode.l10n.t('The seed messages are published again.'));
  const question = vscode.l10n.t('Reset the embedded cluster?');
  if (!(await confirmDeletion(question, sentences.join(' '), vscode.l10n.t('Reset')))) return;
  const keptTopics = await withViewProgress(() => local.reset());
  if (keptTopics.length > 0) {
    const message = vscode.l10n.t(
      'The cluster was reset. The state of Kafka Connect was kept in these topics: {0}.',
      keptTopics.join(', '),
    );
    return void showNotice('info', nameLocalCluster(message, local));
  }
  showStatus(nameLocalCluster(vscode.l10n.t('The cluster was reset'), local));
}

async function saveSnapshot(local: LocalCluster, store: SnapshotStore): Promise<void> {
  const snapshots = await loadForPrompt(store.list());
  if (snapshots === undefined) return;
  const name = await input({
    title: vscode.l10n.t('Save Snapshot'),
    prompt: vscode.l10n.t('Snapshot name'),
    validate: (text) => toInputError(store.validateName(text, snapshots)),
  });
  if (name === undefined) return;
  const existing = findSnapshot(snapshots, name);
  if (existing !== undefined) {
    const question = nameLocalCluster(vscode.l10n.t('Replace snapshot "{0}"?', existing.name), local);
    const detail = vscode.l10n.t(
      'The data in the snapshot is replaced with the current data of the cluster.',
    );
    if (!(await confirmDeletion(question, detail, vscode.l10n.t('Replace')))) return;
  }
  const { status } = local;
  // In memory, the held bytes include the unused parts of buffers.
  const minSizeBytes = local.isPersistent && status.kind === 'running' ? status.memory?.heldBytes : undefined;
  const write = (path: string) => local.manageData({ type: 'saveSnapshot', path });
  await withViewProgress(() => store.save(name, write, minSizeBytes));
  showStatus(nameLocalCluster(vscode.l10n.t('Saved snapshot "{0}"', name.trim()), local));
}

async function restoreSnapshot(local: LocalCluster, store: SnapshotStore): Promise<void> {
  const snapshots = await loadForPrompt(store.list());
  if (snapshots === undefined) return;
  if (snapshots.length === 0) return void offerFirstSnapshot();
  const snapshot = await pickSnapshot(store, snapshots);
  if (snapshot === undefined) return;
  const question = nameLocalCluster(vscode.l10n.t('Restore snapshot "{0}"?', snapshot.name), local);
  const detail = vscode.l10n.t(
    'The current topics, messages, offsets, and schemas are replaced. To keep them, save a snapshot first.',
  );
  if (!(await confirmDeletion(question, detail, vscode.l10n.t('Restore')))) return;
  const restore = (expiringMessages: RestoreRequest['expiringMessages']) =>
    withViewProgress(() =>
      local.manageData({ type: 'restoreSnapshot', path: snapshot.path, expiringMessages }),
    );
  const { expiringTopics } = await restore('report');
  if (expiringTopics !== undefined) {
    const choice = await promptForExpiringMessages(expiringTopics);
    if (choice === undefined) return;
    await restore(choice);
  }
  const message = vscode.l10n.t(
    'Restored snapshot "{0}". Restart connected applications, because their offsets and schema IDs belong to the replaced data.',
    snapshot.name,
  );
  void showNotice('info', nameLocalCluster(message, local));
}

async function promptForExpiringMessages(topics: readonly string[]): Promise<'keep' | 'expire' | undefined> {
  const question = vscode.l10n.t('Keep the old messages of the snapshot?');
  const paragraphs = [
    vscode.l10n.t(
      'Retention would delete messages of these topics within minutes of the restore: {0}.',
      formatLimitedList(topics, vscode.l10n),
    ),
    vscode.l10n.t('To keep them, Eddy gives these topics unlimited retention (retention.ms=-1).'),
  ];
  const keep = vscode.l10n.t('Keep Messages');
  const choice = await showDialog(
    'warning',
    question,
    paragraphs.join('\n\n'),
    keep,
    vscode.l10n.t('Let Them Expire'),
  );
  if (choice === undefined) return undefined;
  return choice === keep ? 'keep' : 'expire';
}

async function offerFirstSnapshot(): Promise<void> {
  const save = vscode.l10n.t('Save Snapshot…');
  const message = vscode.l10n.t('This workspace has no snapshots.');
  if ((await showNotice('info', message, save)) === save) await runCommand('eddy.cluster.saveSnapshot');
}
