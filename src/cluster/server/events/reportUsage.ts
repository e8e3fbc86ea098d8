/** Sends the cluster's usage of its limits and the related log lines to the host, if a report is due. */
import type { Cluster } from '../../broker/cluster.ts';
import type { ServerHost } from '../serverHost.ts';
import { getUsageStatus } from '../status.ts';
import type { UsageMonitor } from './usageMonitor.ts';

export function reportUsage(monitor: UsageMonitor, cluster: Cluster, host: ServerHost, now: number): void {
  if (!monitor.isDue(now)) return;
  const report = monitor.check(cluster.limit.usage, now);
  if (report === undefined) return;
  for (const line of report.lines) host.log(line);
  host.memoryChanged(getUsageStatus(cluster));
}
