/** Starts clusters with a registry, and writes projects, for the tests that save a cluster. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { planClusterFile } from '../../../../src/services/project/applyClusterFile.ts';
import { type ClusterFile, clusterFilePath } from '../../../../src/services/project/clusterFile.ts';
import { type LoadedClusterFile, loadClusterFile } from '../../../../src/services/project/loadClusterFile.ts';
import { provisionCluster } from '../../../../src/services/project/provisionCluster.ts';
import * as project from '../../../../src/services/threads/projectBundle.ts';

export interface Cluster {
  readonly service: ClusterClient;
  readonly registry: RegistryClient;
}

const cleanups: (() => Promise<unknown>)[] = [];

export async function cleanUp(): Promise<void> {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
}

export async function start(): Promise<Cluster> {
  const server = await startCluster(
    {
      ports: [0],
      schemaRegistryPort: 0,
      autoCreateTopics: false,
      defaultPartitions: 1,
      defaultReplicationFactor: 1,
      memoryLimitMebibytes: 64,
      topics: [],
    },
    { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
  );
  const bootstrapServers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
  const service = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers } });
  cleanups.push(
    () => server.close(),
    () => service.close(),
  );
  return { service, registry: new RegistryClient({ url: server.schemaRegistry?.url ?? assert.fail() }) };
}

export async function write(
  content: ClusterFile,
  files: Iterable<readonly [string, string]>,
  folder?: string,
) {
  const root = folder ?? (await mkdtemp(join(tmpdir(), 'eddy-saved-')));
  cleanups.push(() => rm(root, { recursive: true, force: true }));
  project.writeProjectFiles(root, new Map([...files, [clusterFilePath, project.formatClusterFile(content)]]));
  return await loadClusterFile(join(root, clusterFilePath));
}

export async function startFrom(file: LoadedClusterFile): Promise<Cluster> {
  const copy = await start();
  await provisionCluster(file, { ...copy, seeds: false });
  assert.deepEqual(await planClusterFile(file, copy), { changes: [], notes: [] });
  return copy;
}
