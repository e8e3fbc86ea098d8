/** Sends the cluster's memory usage and the related log lines to the host, if a report is due. */
import type { Cluster } from '../../broker/cluster.ts';
import type { ServerHost } from '../serverHost.ts';
import { getMemoryStatus } from '../status.ts';
import type { MemoryMonitor } from './memoryMonitor.ts';

export function reportMemory(monitor: MemoryMonitor, cluster: Cluster, host: ServerHost, now: number): void {
  if (!monitor.isDue(now)) return;
  const report = monitor.check(cluster.limit.usage, now);
  if (report === undefined) return;
  for (const line of report.lines) host.log(line);
  host.memoryChanged(getMemoryStatus(cluster));
}
