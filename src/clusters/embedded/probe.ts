/**
 * Checks whether a Kafka cluster is listening on a port (ApiVersions, then Metadata) before attaching to it.
 * It also finds out on which machine the cluster runs, because VS Code can forward ports from other machines.
 */
import { hostname, platform } from 'node:os';
import { ClusterClient } from '../../client/clusterClient.ts';
import type { ClusterInfo, ClusterSecurity } from '../../client/model.ts';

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
    const info = await Promise.race([client.metadata().catch(() => undefined), timeout]);
    if (info === undefined) return undefined;
    const configs = await Promise.race([readEddyConfigs(client, info, bootstrapServer), timeout]);
    const url = configs?.get(registryConfig);
    return { info, machine: configs?.get(machineConfig), schemaRegistry: url ? { url } : undefined };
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

/** Reads Eddy's configs from the probed broker itself, because the others may be unreachable. */
async function readEddyConfigs(
  { admin }: ClusterClient,
  { brokers }: ClusterInfo,
  server: string,
): Promise<ReadonlyMap<string, string | undefined> | undefined> {
  const broker = brokers.find(({ host, port }) => `${host}:${port}` === server);
  if (broker === undefined) return undefined;
  const result = await admin
    .describeBrokerConfigs([broker.id], { names: [machineConfig, registryConfig] })
    .catch(() => undefined);
  return new Map(result?.values.get(broker.id)?.map(({ name, value }) => [name, value ?? undefined]));
}
