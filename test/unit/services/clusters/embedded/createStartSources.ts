/** Creates the sources of a start from the content of a cluster file and the user's settings. */
import { noSecurity } from '../../../../../src/services/clusters/embedded/embeddedSecurity.ts';
import type { ClusterSettings } from '../../../../../src/services/clusters/embedded/serverOptions.ts';
import type { StartSources } from '../../../../../src/services/clusters/embedded/startPlan.ts';
import type { ClusterFile } from '../../../../../src/services/project/clusterFile.ts';

export const defaults: ClusterSettings = {
  brokers: 3,
  port: 9092,
  schemaRegistryPort: 8081,
  autoCreateTopics: true,
  fastRejoin: true,
  defaultPartitions: 3,
  defaultReplicationFactor: 3,
  memoryLimit: 1024,
  persistence: 'none',
  flush: 'os',
};

export function createStartSources(
  content: ClusterFile | undefined,
  explicit: Partial<ClusterSettings> = {},
): StartSources {
  return {
    file: content && { path: '/shop/.eddy/cluster.json', root: '/shop', content },
    settings: { ...defaults, ...explicit },
    explicitSettings: new Set(Object.keys(explicit) as (keyof ClusterSettings)[]),
    security: noSecurity,
    dataDirectory: '/data',
  };
}
