/** Imitates a read-only connection to Apache Kafka, which lacks Eddy's control API. */
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import type { ClusterService } from '../../../src/client/clusterService.ts';

/** Returns a second connection to the cluster, which closes together with `client`. */
export function asOtherKafka(
  client: ClusterService,
  overrides: Partial<ClusterService> = {},
): ClusterService {
  const other = new ClusterClient({ profile: { ...client.profile, readOnly: true } });
  other.eddy = async () => undefined;
  const close = client.close.bind(client);
  client.close = () => other.close().then(close);
  return Object.assign(other, overrides);
}
