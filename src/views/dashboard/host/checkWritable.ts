/**
 * Warns that a cluster is read-only before a dialog prompts for input. The service would reject the write
 * anyway.
 */
import type { ClusterProfile } from '../../../client/model.ts';
import type { DashboardClusterAccess } from '../dashboardInputs.ts';
import type { DashboardHost } from './dashboardHost.ts';

export function checkWritable(
  host: DashboardHost,
  access: Pick<DashboardClusterAccess, 'explainReadOnly'>,
  profile: ClusterProfile,
): boolean {
  if (profile.readOnly !== true) return true;
  if (access.explainReadOnly === undefined) void offerEdit(host, profile);
  else access.explainReadOnly(host);
  return false;
}

/** Reports that a saved cluster is read-only, and offers to edit it if the host can. */
export async function offerEdit(
  host: Pick<DashboardHost, 'l10n' | 'notify' | 'runCommand'>,
  { id, name }: ClusterProfile,
): Promise<void> {
  const { l10n } = host;
  const message = l10n.t('{0} is read-only. To allow changes, edit the cluster.', name);
  const actions = host.runCommand === undefined ? [] : [l10n.t('Edit Cluster…')];
  if ((await host.notify('warning', message, ...actions)) !== undefined)
    await host.runCommand?.('eddy.cluster.edit', id);
}
