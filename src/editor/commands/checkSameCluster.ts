/**
 * Guards a command that continues after a prompt. The user can switch or stop the cluster while a picker or a
 * notification is open, and two clusters often have a topic with the same name.
 */

import * as vscode from 'vscode';
import type { ClusterService } from '../../client/clusterService.ts';
import type { ClusterProfile } from '../../client/model.ts';
import { showNotice } from '../common/showNotice.ts';

type Connection = { readonly service: ClusterService } | undefined;
type ClusterIdentity = Pick<ClusterProfile, 'id' | 'name' | 'bootstrapServers' | 'isRemote'>;

/** The local cluster always has the same key. An edit can point a saved cluster's ID at another cluster. */
export function getClusterKey(profile?: ClusterIdentity): string {
  return profile?.isRemote ? JSON.stringify([profile.id, profile.name, profile.bootstrapServers]) : 'local';
}

/** Warns and returns false if the keys differ. `outcome` is the first sentence of the warning. */
export function checkSameCluster(initialKey: string, currentKey: string, outcome?: string): boolean {
  if (initialKey === currentKey) return true;
  const reason = vscode.l10n.t(
    'You switched, edited, or removed the cluster. Check which one is selected, and try again.',
  );
  void showNotice('warning', `${outcome ?? vscode.l10n.t('Nothing was changed.')} ${reason}`);
  return false;
}

/** Warns and returns false if the command began with a connection that is no longer the current one. */
export function checkSameConnection(initial: Connection, current: Connection): boolean {
  if (initial === undefined || initial.service === current?.service) return true;
  const { profile } = initial.service;
  if (!checkSameCluster(getClusterKey(profile), getClusterKey(current?.service.profile))) return false;
  void showNotice('warning', vscode.l10n.t('Nothing was changed. {0}', closedReason(profile)));
  return false;
}

/** The message for a request on a connection that has ended. The client uses the same text. */
export function closedReason({ name, isRemote }: ClusterProfile): string {
  const { t } = vscode.l10n;
  if (isRemote)
    return t('The connection to {0} ended, because you switched, edited, or removed the cluster.', name);
  return t('The cluster was stopped, restarted, detached, or restored from a snapshot. Try again.');
}
