/** Decides whether a cluster must follow a cluster file. */
import { realpath } from 'node:fs/promises';
import { isLoopbackHost } from '../../client/auth/tokenEndpoint.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { parseBrokerAddress } from '../../client/connection/connectionPool.ts';
import type { EddyControl } from '../../client/eddyControl.ts';
import { toKafkaError } from '../../client/errors.ts';
import type { LoadedClusterFile } from '../project/loadClusterFile.ts';
import { defaultPort } from '../project/mergeServerOptions.ts';
import { readEddyConfigs } from './embedded/probe.ts';

/**
 * Returns true for a local Eddy cluster that was started from the file, or listens on its port.
 * @throws {KafkaError} if the cluster has responded, but a request for its identity fails
 */
export async function isProjectCluster(
  service: ClusterService,
  { path, content }: LoadedClusterFile,
): Promise<boolean> {
  if (!hasLoopbackAddress(service)) return false;
  const control = await findEddyControl(service);
  if (control === undefined) return false;
  try {
    const { brokers } = await service.metadata([]);
    if (!(await readEddyConfigs(service, brokers)).isLocalEddy) return false;
    const port = content.port ?? defaultPort;
    if (brokers.some((broker) => broker.port === port)) return true;
    const { nodes, origin } = await control.request({ type: 'status' }, 'status');
    if (nodes.some((node) => node.port === port)) return true;
    const resolve = (file: string) => realpath(file).catch(() => file);
    return origin?.clusterFile !== undefined && (await resolve(origin.clusterFile)) === (await resolve(path));
  } catch (error) {
    // Publishing does not need the permission for the status.
    if (toKafkaError(error).name === 'CLUSTER_AUTHORIZATION_FAILED') return false;
    throw error;
  }
}

/**
 * Returns undefined for other brokers, and for a cluster that has never responded, which the send reports.
 * @throws {KafkaError} if the cluster has responded before, because a send would wait for it
 */
export async function findEddyControl(service: ClusterService): Promise<EddyControl | undefined> {
  try {
    return await service.eddy();
  } catch (error) {
    if (service.hasResponded) throw error;
    return undefined;
  }
}

export function hasLoopbackAddress({ profile }: ClusterService): boolean {
  return profile.bootstrapServers.every((server) => isLoopbackHost(parseBrokerAddress(server).host));
}
