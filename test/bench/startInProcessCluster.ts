/** Starts Eddy's three brokers in this process, on free ports. */

import type { KafkaServer } from '../../src/cluster/server/server.ts';
import { startCluster } from '../../src/cluster/server/startCluster.ts';

/** Resolves after the topics have been created. */
export function startInProcessCluster(
  topics: readonly { readonly name: string; readonly partitions: number }[] = [],
  configs: Readonly<Record<string, string>> = {},
): Promise<KafkaServer> {
  const options = {
    ports: [0, 0, 0],
    autoCreateTopics: true,
    defaultPartitions: 3,
    defaultReplicationFactor: 3,
    // The limit is high, so that the cluster retains every record.
    memoryLimitMebibytes: 16_384,
    topics,
    configs,
  };
  const onFailure = (error: unknown): never => {
    throw error;
  };
  return startCluster(options, { onFailure, log: () => {}, memoryChanged: () => {} });
}
