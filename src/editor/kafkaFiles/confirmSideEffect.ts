/** Prompts before a block creates a topic on a remote cluster, or first uses one of its existing groups. */

import { getClusterName } from '../../client/clusterName.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { describeSideEffect, type SideEffect } from '../../services/run/sideEffect.ts';
import type { HostDialogs } from '../../views/dashboard/host/dashboardHost.ts';

type Dialogs = Pick<HostDialogs, 'l10n' | 'confirm'>;

/** The pairs of topic and group that blocks have used. Each connection has its own service. */
const usedGroups = new WeakMap<ClusterService, Set<string>>();

/** Returns false if the user cancels. */
export async function confirmSideEffect(
  host: Dialogs,
  service: ClusterService,
  effect: SideEffect,
): Promise<boolean> {
  if (!service.profile.isRemote || service.profile.readOnly) return true;
  if (effect.kind === 'createTopic') return await promptIfNeeded(host, service, effect);
  const key = `${effect.topic} ${effect.group}`;
  const used = usedGroups.get(service) ?? new Set<string>();
  if (!used.has(key) && !(await promptIfNeeded(host, service, effect))) return false;
  // A new group is stored too, because its offsets will be the block's own.
  usedGroups.set(service, used.add(key));
  return true;
}

async function promptIfNeeded(host: Dialogs, service: ClusterService, effect: SideEffect): Promise<boolean> {
  const { l10n } = host;
  const detail = await describeSideEffect(service, effect, l10n);
  if (detail === undefined) return true;
  const name = getClusterName(service.profile);
  const [message, action] =
    effect.kind === 'createTopic'
      ? [l10n.t('Create topic {0} on {1}?', effect.topic, name), l10n.t('Create and Publish')]
      : [l10n.t('Read as group {0} on {1}?', effect.group, name), l10n.t('Read and Commit')];
  return (await host.confirm({ severity: 'warning', message, detail, actions: [action] })) === action;
}
