/** Derives the cluster's options from the host's settings, the open ports and the stored data. */

import { codecs } from '../../formats/compression/codecs.ts';
import type { ClusterOptions } from '../broker/clusterOptions.ts';
import { BrokerConfigs, storedClusterDefaults } from '../broker/config/configs.ts';
import type { LimitOptions } from '../broker/limit/clusterLimit.ts';
import { newClusterId } from './clusterId.ts';
import type { ServerOptions } from './control.ts';
import type { MonitorHost } from './monitor/monitorHost.ts';
import type { NodeListener } from './network/listener.ts';
import { loopbackHost } from './network/loopback.ts';
import { createSaslOptions } from './security/saslOptions.ts';
import type { ServerHost } from './serverHost.ts';
import type { OverflowWriter } from './storage/overflowWriter.ts';
import type { Persistence } from './storage/persistence.ts';

export function toBrokerConfigs({
  configs = {},
  storage,
}: Pick<ServerOptions, 'configs' | 'storage'>): BrokerConfigs {
  return new BrokerConfigs(configs, storage && storedClusterDefaults);
}

export function toClusterOptions(
  host: ServerHost,
  listeners: readonly NodeListener[],
  persistence: Persistence | undefined,
  writer: OverflowWriter | undefined,
): Omit<ClusterOptions, 'configs' | 'now' | 'network'> {
  const disks = persistence ?? host.disks;
  return {
    endpoints: listeners.map(({ port }) => ({ host: host.advertisedHost ?? loopbackHost, port })),
    ...createSaslOptions(host.security?.sasl),
    authorizer: host.security?.authorizer,
    random: Math.random,
    processingClockMs: () => performance.now(),
    compression: codecs,
    limits: toLimitOptions(host, persistence, writer),
    ...(writer && { memory: writer.memory }),
    createTopicPolicy: (name) => host.createTopicPolicy?.(name),
    clusterId: disks?.clusterId ?? newClusterId(Math.random),
    restoredAtMs: disks?.restoredAtMs,
    ...(disks && { memory: disks.memory, openDisk: (nodeId) => disks.disk(nodeId) }),
  };
}

function toLimitOptions(
  host: ServerHost,
  persistence: Persistence | undefined,
  writer: OverflowWriter | undefined,
): LimitOptions {
  const { memoryLimitBytes, diskLimitBytes, startedBy } = host;
  const disk = {
    limitBytes: diskLimitBytes,
    readFreeBytes(): number | undefined {
      try {
        return (persistence ?? writer?.folder)?.readFreeBytes();
      } catch {
        // If the directory is unusable, the next write reports that.
        return undefined;
      }
    },
  };
  if (persistence !== undefined) return { memoryLimitBytes: undefined, disk, startedBy };
  return { memoryLimitBytes, disk, overflow: writer?.overflow, startedBy };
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
