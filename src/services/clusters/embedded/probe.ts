/**
 * Checks whether a Kafka cluster is listening on a port (ApiVersions, then Metadata) before attaching to it.
 * It also finds out on which machine the cluster runs, because VS Code can forward ports from other machines.
 */
import { hostname, platform } from 'node:os';
import { ClusterClient } from '../../../client/clusterClient.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';
import type { ClusterInfo, ClusterSecurity } from '../../../client/model.ts';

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
    const configs = broker && (await Promise.race([readEddyConfigs(client, broker.id), timeout]));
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

/** Like `findRegistry`, but uses the connections of a client. Never rejects. */
export async function findOwnRegistry(client: ClusterClient): Promise<ProbedCluster['schemaRegistry']> {
  return await inBackground(async () => {
    if ((await client.eddy()) === undefined) return undefined;
    for (const { id } of (await client.metadata([])).brokers) {
      const configs = await readEddyConfigs(client, id);
      if (configs !== undefined) return isThisMachine(configs.machine) ? configs.schemaRegistry : undefined;
    }
    return undefined;
  }).catch(() => undefined);
}

/** Returns undefined if the broker does not return its configs. Never rejects. */
export async function readEddyConfigs(
  { admin }: ClusterClient,
  brokerId: number,
): Promise<Omit<ProbedCluster, 'info'> | undefined> {
  const result = await admin
    .describeBrokerConfigs([brokerId], { names: [machineConfig, registryConfig] })
    .catch(() => undefined);
  const entries = result?.values.get(brokerId);
  if (entries === undefined) return undefined;
  const getValue = (config: string) => entries.find(({ name }) => name === config)?.value ?? undefined;
  const url = getValue(registryConfig);
  return { machine: getValue(machineConfig), schemaRegistry: url ? { url } : undefined };
}
