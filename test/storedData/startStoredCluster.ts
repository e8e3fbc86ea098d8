/** Starts an in-process cluster on a data directory and free ports, in the same way as the extension does. */
import type { ServerOptions } from '../../src/cluster/server/control.ts';
import { startCluster } from '../../src/cluster/server/startCluster.ts';
import { RawClient } from './rawClient.ts';

export interface StoredCluster {
  readonly wire: RawClient;
  readonly port: number;
  /** The log lines so far. */
  readonly lines: readonly string[];
  readonly registryUrl: string | undefined;
  close(): Promise<void>;
}

export async function startStoredCluster(
  directory: string,
  options: Partial<ServerOptions> = {},
): Promise<StoredCluster> {
  const lines: string[] = [];
  const defaults = {
    ports: [0, 0, 0],
    autoCreateTopics: false,
    defaultPartitions: 1,
    defaultReplicationFactor: 3,
    memoryLimitMebibytes: 256,
    topics: [],
    storage: { directory, flush: 'os' as const },
  };
  const server = await startCluster(
    { ...defaults, ...options },
    {
      onFailure: (error) => {
        throw error;
      },
      log: (line) => lines.push(line),
      memoryChanged: () => {},
    },
  );
  const port = server.listening[0]?.port ?? 0;
  return {
    wire: new RawClient(port),
    port,
    lines,
    registryUrl: server.schemaRegistry?.url,
    close: () => server.close(),
  };
}
