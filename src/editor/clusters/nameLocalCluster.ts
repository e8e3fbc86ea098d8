/** The commands of the local cluster also work while a saved cluster is selected, so their texts name it. */
import { prefixClusterName } from '../../client/clusterName.ts';
import type { LocalCluster } from './localCluster.ts';

export function nameLocalCluster(sentence: string, { connection }: LocalCluster): string {
  return prefixClusterName(sentence, connection?.service.profile);
}
