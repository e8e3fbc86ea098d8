/**
 * Checks whether a Kafka cluster is listening on a port (ApiVersions, then Metadata) before attaching to it.
 * It also finds out on which machine the cluster runs, because VS Code can forward ports from other machines.
 */

import { getMachineName, readMachineId } from '../../../base/process/machineIdentity.ts';
import { ClusterClient } from '../../../client/clusterClient.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';
import { localError, toKafkaError } from '../../../client/errors.ts';
import type { ClusterInfo, ClusterSecurity, RegistryProfile } from '../../../client/model.ts';

const timeoutMs = 3_000;
const machineConfig = 'eddy.machine';
const machineIdConfig = 'eddy.machine.id';
const registryConfig = 'eddy.schema.registry.url';

export interface ProbedCluster {
  readonly info: ClusterInfo;
  /**
   * The host name and platform of the machine that runs the cluster. Undefined unless it is an Eddy cluster.
   */
  readonly machine: string | undefined;
  /** True for an Eddy cluster whose machine has the name or the ID of this one. */
  readonly isLocalEddy: boolean;
  /** Undefined on another machine, because the URL is valid only there. */
  readonly schemaRegistry: { readonly url: string } | undefined;
}

/** Returns undefined if the server is not Kafka or does not respond in time. */
export async function probeCluster(
  bootstrapServer: string,
  security: ClusterSecurity = {},
): Promise<ProbedCluster | undefined> {
  const profile = { id: 'probe', name: bootstrapServer, bootstrapServers: [bootstrapServer], security };
  const client = new ClusterClient({ profile, clientId: 'eddy-probe' });
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), timeoutMs);
  });
  try {
    const info = await Promise.race([inBackground(() => client.metadata()).catch(() => undefined), timeout]);
    if (info === undefined) return undefined;
    const broker = info.brokers.find(({ host, port }) => `${host}:${port}` === bootstrapServer);
    // Only the probed broker is queried, because the others may be unreachable.
    const reading = broker && readEddyConfigs(client, [broker]).catch(() => undefined);
    const configs = await Promise.race([reading, timeout]);
    return { info, machine: undefined, isLocalEddy: false, schemaRegistry: undefined, ...configs };
  } finally {
    clearTimeout(timer);
    await client.close();
  }
}

/** Finds the schema registry of a local Eddy cluster. Tries each broker, because some may be down. */
export async function findRegistry(
  servers: readonly string[],
  security: ClusterSecurity,
): Promise<ProbedCluster['schemaRegistry']> {
  for (const server of servers) {
    const cluster = await probeCluster(server, security);
    if (cluster !== undefined) return cluster.schemaRegistry;
  }
  return undefined;
}

/**
 * Like `findRegistry`, but uses the connections of a client. If an Eddy cluster does not report its registry,
 * the result has a `problem`, because the registry may exist.
 * @throws {KafkaError} if the cluster is unreachable
 */
export async function findOwnRegistry(client: ClusterClient): Promise<RegistryProfile | undefined> {
  if ((await client.eddy()) === undefined) return undefined;
  try {
    const configs = await inBackground(async () =>
      readEddyConfigs(client, (await client.metadata([])).brokers),
    );
    return configs.schemaRegistry;
  } catch (error) {
    return { url: '', problem: `The cluster did not report its URL. ${toKafkaError(error).message}` };
  }
}

/**
 * Tries each broker, because some may be down.
 * @throws {KafkaError} if none returns its configs
 */
export async function readEddyConfigs(
  { admin }: Pick<ClusterService, 'admin'>,
  brokers: ClusterInfo['brokers'],
): Promise<Omit<ProbedCluster, 'info'>> {
  const configs = await readBrokerConfigs(admin, brokers);
  const [machine, machineId] = [configs.get(machineConfig), configs.get(machineIdConfig)];
  const hasOwnId = (): boolean => machineId !== undefined && machineId === readMachineId();
  const isLocalEddy = machine !== undefined && (machine === getMachineName() || hasOwnId());
  const url = isLocalEddy && configs.get(registryConfig);
  return { machine, isLocalEddy, schemaRegistry: url ? { url } : undefined };
}

async function readBrokerConfigs(
  admin: ClusterService['admin'],
  brokers: ClusterInfo['brokers'],
): Promise<ReadonlyMap<string, string | undefined>> {
  const names = [machineConfig, machineIdConfig, registryConfig];
  let failure = localError('NETWORK', 'No broker is running.');
  for (const { id } of brokers) {
    const { values, errors } = await admin.describeBrokerConfigs([id], { names });
    failure = errors.get(id) ?? failure;
    const entries = values.get(id);
    if (entries !== undefined) return new Map(entries.map(({ name, value }) => [name, value]));
  }
  throw failure;
}
