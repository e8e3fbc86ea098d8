/** Starts an in-process cluster on a data directory and free ports, in the same way as the extension does. */
import type { ServerOptions } from '../../src/cluster/server/control.ts';
import { startCluster } from '../../src/cluster/server/startCluster.ts';
import type { MemoryFileStore } from '../../src/cluster/server/storage/memoryFileStore.ts';
import { RawClient } from './rawClient.ts';

export interface StoredCluster {
  readonly wire: RawClient;
  readonly port: number;
  /** The log lines so far. */
  readonly lines: readonly string[];
  readonly registryUrl: string | undefined;
  close(): Promise<void>;
}

/** @param source a data directory, or the file of a saved in-memory cluster */
export async function startStoredCluster(
  source: string | MemoryFileStore,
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
    ...(typeof source === 'string' && { storage: { directory: source, flush: 'os' as const } }),
  };
  const server = await startCluster(
    { ...defaults, ...options },
    {
      onFailure: (error) => {
        throw error;
      },
      log: (line) => lines.push(line),
      memoryChanged: () => {},
      disks: typeof source === 'string' ? undefined : source.disks,
    },
  );
  const port = server.listening[0]?.port ?? 0;
  return {
    wire: new RawClient(port),
    port,
    lines,
    registryUrl: server.schemaRegistry?.url,
    close: async () => void (await server.close()),
  };
}
