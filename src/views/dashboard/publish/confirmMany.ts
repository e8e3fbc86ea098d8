/** Confirms that many messages are published to a remote cluster. A file has its own preview instead. */

import { getClusterName } from '../../../client/clusterName.ts';
import type { ClusterProfile } from '../../../client/model.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';

const maxUnconfirmedMessages = 10;

/** Each connection has its own profile, so a confirmation ends with the connection. */
const confirmedTopics = new WeakMap<ClusterProfile, Set<string>>();

/**
 * Returns false if the user cancels.
 * @param count infinite for a schedule
 */
export async function confirmMany(
  host: Pick<HostDialogs, 'l10n' | 'confirm'>,
  profile: ClusterProfile,
  topic: string,
  count: number,
): Promise<boolean> {
  if (profile.id === 'embedded' || profile.readOnly || count <= maxUnconfirmedMessages) return true;
  const topics = confirmedTopics.get(profile) ?? new Set<string>();
  if (topics.has(topic)) return true;
  const { l10n } = host;
  const message = Number.isFinite(count)
    ? l10n.t('Publish {0} messages to {1} on {2}?', l10n.count(count), topic, getClusterName(profile))
    : l10n.t('Publish repeatedly to {0} on {1}?', topic, getClusterName(profile));
  const detail = l10n.t('Eddy does not ask again for this topic until you reconnect.');
  const action = await host.confirm({ severity: 'warning', message, detail, actions: [l10n.t('Publish')] });
  if (action === undefined) return false;
  confirmedTopics.set(profile, topics.add(topic));
  return true;
}
