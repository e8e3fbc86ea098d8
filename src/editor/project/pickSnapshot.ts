/** The list of snapshots in Restore Snapshot. Each item has a button that deletes its snapshot. */
import * as vscode from 'vscode';
import { formatSize } from '../../base/text/formatSize.ts';
import type { SnapshotStore, StoredSnapshot } from '../../services/clusters/embedded/snapshotStore.ts';
import type { PickItem } from '../../views/dashboard/host/dashboardHost.ts';
import { confirmDeletion } from '../common/confirmDeletion.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { timeZoneOptions } from '../common/timeZone.ts';

interface SnapshotChoice {
  readonly action: 'restore' | 'delete';
  readonly snapshot: StoredSnapshot;
}

/** Returns undefined if the user cancels, or deletes the last snapshot. */
export async function pickSnapshot(
  store: SnapshotStore,
  snapshots: readonly StoredSnapshot[],
): Promise<StoredSnapshot | undefined> {
  const choice = snapshots.length === 0 ? undefined : await showSnapshots(snapshots);
  if (choice?.action !== 'delete') return choice?.snapshot;
  const question = vscode.l10n.t('Delete snapshot "{0}"?', choice.snapshot.name);
  const detail = vscode.l10n.t('The snapshot is deleted permanently. The cluster does not change.');
  if (await confirmDeletion(question, detail, vscode.l10n.t('Delete'))) await store.delete(choice.snapshot);
  return await pickSnapshot(store, (await loadForPrompt(store.list())) ?? []);
}

function showSnapshots(snapshots: readonly StoredSnapshot[]): Promise<SnapshotChoice | undefined> {
  const dates = new Intl.DateTimeFormat(vscode.env.language, {
    dateStyle: 'medium',
    timeStyle: 'short',
    ...timeZoneOptions(),
  });
  const tooltip = vscode.l10n.t('Delete Snapshot');
  const items = snapshots.map(
    (snapshot): PickItem<SnapshotChoice> => ({
      label: snapshot.name,
      description: `${dates.format(snapshot.savedAtMs)} · ${formatSize(snapshot.sizeBytes)}`,
      buttons: [{ icon: 'trash', tooltip, value: { action: 'delete', snapshot } }],
      value: { action: 'restore', snapshot },
    }),
  );
  return pick(items, {
    title: vscode.l10n.t('Restore Snapshot'),
    placeholder: vscode.l10n.t('Select a snapshot'),
  });
}
