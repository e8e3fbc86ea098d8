/**
 * Guards a command that continues after a prompt. The user can switch or stop the cluster while a picker or a
 * notification is open, and two clusters often have a topic with the same name.
 */

import * as vscode from 'vscode';
import type { ClusterService } from '../../client/clusterService.ts';
import { showNotice } from '../common/showNotice.ts';

type Connection = { readonly service: ClusterService } | undefined;

/** Warns and returns false if the IDs differ. A restart does not change the ID of a cluster. */
export function checkSameCluster(initialId: string | undefined, currentId: string | undefined): boolean {
  if (initialId === currentId) return true;
  const message = vscode.l10n.t(
    'Nothing was changed, because you switched the cluster. Switch back, and try again.',
  );
  void showNotice('warning', message);
  return false;
}

/** Warns and returns false if the command began with a connection that is no longer the current one. */
export function checkSameConnection(initial: Connection, current: Connection): boolean {
  if (initial === undefined || initial.service === current?.service) return true;
  if (!checkSameCluster(getRemoteId(initial), getRemoteId(current))) return false;
  const reason = closedReason(initial.service.profile);
  void showNotice('warning', vscode.l10n.t('Nothing was changed. {0}', reason));
  return false;
}

/** The message for a request on a connection that has ended. The client uses the same text. */
export function closedReason({ name, isRemote }: ClusterService['profile']): string {
  if (!isRemote)
    return vscode.l10n.t('The cluster was stopped, restarted, or detached. Try again when it runs.');
  return vscode.l10n.t(
    'The connection to {0} ended, because you switched or edited the cluster. Select {0}, and try again.',
    name,
  );
}

function getRemoteId(connection: Connection): string | undefined {
  const profile = connection?.service.profile;
  return profile?.isRemote ? profile.id : undefined;
}
