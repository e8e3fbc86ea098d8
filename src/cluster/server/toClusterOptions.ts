/** Derives the cluster's options from the host's settings, the open ports and the stored data. */

import { codecs } from '../../formats/compression/codecs.ts';
import type { ClusterOptions } from '../broker/clusterOptions.ts';
import { newClusterId } from './clusterId.ts';
import type { MonitorHost } from './monitor/monitorHost.ts';
import type { NodeListener } from './network/listener.ts';
import { loopbackHost } from './network/loopback.ts';
import { createSaslOptions } from './security/saslOptions.ts';
import type { ServerHost } from './serverHost.ts';
import { toDiskBudgetOptions } from './storage/diskSpace.ts';
import type { InitialDisks } from './storage/recoverMemoryFile.ts';

export function toClusterOptions(
  host: ServerHost,
  listeners: readonly NodeListener[],
  disks: InitialDisks | undefined,
): Omit<ClusterOptions, 'configs' | 'now' | 'network'> {
  return {
    endpoints: listeners.map(({ port }) => ({ host: host.advertisedHost ?? loopbackHost, port })),
    ...createSaslOptions(host.security?.sasl),
    authorizer: host.security?.authorizer,
    random: Math.random,
    processingClockMs: () => performance.now(),
    compression: codecs,
    memoryLimitBytes: host.memoryLimitBytes,
    diskBudget: host.storage && toDiskBudgetOptions(host.storage),
    createTopicPolicy: (name) => host.createTopicPolicy?.(name),
    clusterId: disks?.clusterId ?? newClusterId(Math.random),
    ...(disks && { memory: disks.memory, openDisk: (nodeId) => disks.disk(nodeId) }),
  };
}

export function toMonitorOptions(
  host: ServerHost,
): Pick<MonitorHost, 'disabledRules' | 'hasSeedFiles' | 'hasSchema'> {
  return {
    disabledRules: host.disabledRules ?? [],
    hasSeedFiles: host.hasSeedFiles,
    hasSchema: (id) => host.registry?.hasSchema(id),
  };
}
