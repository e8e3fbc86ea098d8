/**
 * Checks whether a Kafka cluster is listening on a port (ApiVersions, then Metadata) before attaching to it.
 * It also finds out on which machine the cluster runs, because VS Code can forward ports from other machines.
 */
import { hostname, platform } from 'node:os';
import { ClusterClient } from '../../../client/clusterClient.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';
import { localError, toKafkaError } from '../../../client/errors.ts';
import type { ClusterInfo, ClusterSecurity, RegistryProfile } from '../../../client/model.ts';

const timeoutMs = 3_000;
const machineConfig = 'eddy.machine';
const registryConfig = 'eddy.schema.registry.url';

export interface ProbedCluster {
  readonly info: ClusterInfo;
  /**
   * The host name and platform of the machine that runs the cluster. Undefined unless it is an Eddy cluster.
   */
  readonly machine: string | undefined;
  /** The URL is valid only on the machine that runs the cluster. */
  readonly schemaRegistry: { readonly url: string } | undefined;
}

/** Returns true if `machine` is this machine. The format must match `server/startCluster.ts`. */
export function isThisMachine(machine: string | undefined): boolean {
  return machine === `${hostname()} (${platform()})`;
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
    return { info, machine: configs?.machine, schemaRegistry: configs?.schemaRegistry };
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
    if (cluster !== undefined) return isThisMachine(cluster.machine) ? cluster.schemaRegistry : undefined;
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
    return isThisMachine(configs.machine) ? configs.schemaRegistry : undefined;
  } catch (error) {
    return { url: '', problem: `The cluster did not report its URL. ${toKafkaError(error).message}` };
  }
}

/**
 * Tries each broker, because some may be down.
 * @throws {KafkaError} if none returns its configs
 */
export async function readEddyConfigs(
  { admin }: ClusterClient,
  brokers: ClusterInfo['brokers'],
): Promise<Omit<ProbedCluster, 'info'>> {
  let failure = localError('NETWORK', 'No broker is running.');
  for (const { id } of brokers) {
    const { values, errors } = await admin.describeBrokerConfigs([id], {
      names: [machineConfig, registryConfig],
    });
    failure = errors.get(id) ?? failure;
    const entries = values.get(id);
    if (entries === undefined) continue;
    const getValue = (config: string) => entries.find(({ name }) => name === config)?.value ?? undefined;
    const url = getValue(registryConfig);
    return { machine: getValue(machineConfig), schemaRegistry: url ? { url } : undefined };
  }
  throw failure;
}
