/** Decides whether a cluster must follow a cluster file. */
import { realpath } from 'node:fs/promises';
import { isLoopbackHost } from '../../client/auth/tokenEndpoint.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { parseBrokerAddress } from '../../client/connection/connectionPool.ts';
import type { LoadedClusterFile } from '../project/loadClusterFile.ts';
import { defaultPort } from '../project/mergeServerOptions.ts';
import { readEddyConfigs } from './embedded/probe.ts';

/** Returns true for a local Eddy cluster that was started from the file, or listens on its port. */
export async function isProjectCluster(
  service: ClusterService,
  { path, content }: LoadedClusterFile,
): Promise<boolean> {
  const { bootstrapServers } = service.profile;
  if (!bootstrapServers.every((server) => isLoopbackHost(parseBrokerAddress(server).host))) return false;
  try {
    const control = await service.eddy();
    if (control === undefined) return false;
    const { brokers } = await service.metadata([]);
    if (!(await readEddyConfigs(service, brokers)).isLocalEddy) return false;
    const port = content.port ?? defaultPort;
    if (brokers.some((broker) => broker.port === port)) return true;
    const { nodes, origin } = await control.request({ type: 'status' }, 'status');
    if (nodes.some((node) => node.port === port)) return true;
    return (
      origin?.clusterFile !== undefined && (await realpath(origin.clusterFile)) === (await realpath(path))
    );
  } catch {
    // Publishing reports an unreachable cluster, and does not need the permission for the status.
    return false;
  }
}
