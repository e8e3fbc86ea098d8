/** Finds a running Eddy cluster that `eddy mcp` uses instead of starting one. */

import { ClusterClient } from '../../client/clusterClient.ts';
import { findOwnRegistry } from '../../services/clusters/embedded/probe.ts';
import type { ClusterFile } from '../../services/project/clusterFile.ts';
import { serversVariable, windowVariable } from '../../services/project/clusterVariables.ts';
import { readDeclarations } from '../../services/project/readDeclarations.ts';
import { getProcessContext, resolveCluster } from '../common/resolveCluster.ts';
import type { RunCluster } from '../launch/runCluster.ts';

/**
 * Returns the cluster of Eddy's variables, or the one on the port of the cluster file. Agents can delete its
 * messages, so the default port is not tried, and no other kind of cluster is accepted.
 * @throws {Error} if the variables do not name a running Eddy cluster
 */
export async function joinCluster(
  path: string | undefined,
): Promise<
  | (Pick<RunCluster, 'servers' | 'registryUrl' | 'security' | 'close'> & { readonly isJoined: true })
  | undefined
> {
  const project = (await readDeclarations(path))?.content ?? {};
  // An agent inherits the variable of its terminal, but can work in a folder outside that window's workspace.
  const environment = { ...process.env, [windowVariable]: undefined };
  const { profile, source } = await resolveCluster({ project }, { ...getProcessContext(), environment });
  if (source === 'default') return undefined;
  const servers = profile.bootstrapServers.join(',');
  const client = new ClusterClient({ profile });
  const isUsable = await canServeProject(client, source === serversVariable ? {} : project).catch(
    () => false,
  );
  let registry = profile.schemaRegistry;
  try {
    if (isUsable) registry ??= await findOwnRegistry(client);
  } finally {
    await client.close();
  }
  if (registry?.problem !== undefined) throw new Error(`The schema registry is unknown. ${registry.problem}`);
  if (isUsable)
    return {
      servers,
      registryUrl: registry?.url,
      security: {},
      isJoined: true,
      close: async () => {},
    };
  if (source !== serversVariable) return undefined;
  throw new Error(
    `${serversVariable} is ${servers}, but no Eddy cluster without a login runs there. Ask the user to start it, or to remove the variable.`,
  );
}

/** Projects can share a cluster that has their topics. The topics do not identify its owner. */
async function canServeProject(client: ClusterClient, { topics = {} }: ClusterFile): Promise<boolean> {
  const existing = new Set((await client.metadata()).topics.map(({ name }) => name));
  return Object.keys(topics).every((name) => existing.has(name)) && (await client.eddy()) !== undefined;
}
