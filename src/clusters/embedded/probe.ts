/**
 * Asks a port whether Kafka answers there (ApiVersions, then Metadata), before anybody attaches to it, and on
 * which machine: the editor forwards ports of others. It knows no VS Code.
 */
import { hostname, platform } from 'node:os';
import { ClusterClient } from '../../client/clusterClient.ts';
import type { ClusterInfo, ClusterSecurity } from '../../client/model.ts';

const timeoutMs = 3_000;
const machineConfig = 'eddy.machine';
const registryConfig = 'eddy.schema.registry.url';

export interface ProbedCluster {
  readonly info: ClusterInfo;
  /** Undefined where it is not told: only Eddy's clusters do. */
  readonly machine: string | undefined;
  /** On that machine. */
  readonly schemaRegistry: { readonly url: string } | undefined;
}

/** Whether this is the machine that a cluster names as `hosting.ts` of the server does. */
export function isThisMachine(machine: string | undefined): boolean {
  return machine === `${hostname()} (${platform()})`;
}

/** What answers there as Kafka; undefined for anything else, and for silence. */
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

/** Of a cluster of Eddy on this machine, some of whose brokers may be down. */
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

/** Of the broker at the port itself: those beside it may be out of reach. */
async function readEddyConfigs(
  { admin }: ClusterClient,
  { brokers }: ClusterInfo,
  server: string,
): Promise<ReadonlyMap<string, string | undefined> | undefined> {
  const broker = brokers.find(({ host, port }) => `${host}:${port}` === server);
  if (broker === undefined) return undefined;
  const described = await admin
    .describeBrokerConfigs([broker.id], { names: [machineConfig, registryConfig] })
    .catch(() => undefined);
  return new Map(described?.values.get(broker.id)?.map(({ name, value }) => [name, value ?? undefined]));
}
