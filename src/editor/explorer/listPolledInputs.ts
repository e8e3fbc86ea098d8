/** Lists the state of the cluster that the trees show, for a `ChangeDetector`. */
import type { ClientList } from '../../cluster/diagnosis/clientList.ts';
import { listViewInputs } from '../../services/clusters/live/listViewInputs.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { timeZoneOptions } from '../common/timeZone.ts';

export function listPolledInputs(
  { snapshot, failure }: LiveCluster,
  { local, remote }: ClusterAccess,
  { clients, hasSeenApplication }: ClientList,
): readonly unknown[] {
  const publishers = clients.filter(({ family, writes }) => family !== 'eddy' && writes.length > 0);
  return [
    listViewInputs(snapshot, failure),
    remote,
    local.status,
    local.security.settings,
    publishers,
    hasSeenApplication,
    timeZoneOptions().timeZone,
  ];
}
