/** The `mcp` command: reads the options and the client configs, and runs the MCP server. */
import { realpath, stat } from 'node:fs/promises';
import { UsageError } from '../../base/errors.ts';
import { parseOptions } from '../../base/process/parseOptions.ts';
import type { ClusterProfile } from '../../client/model.ts';
import { readClientConfig } from '../common/clientConfig.ts';
import { printError } from '../common/output.ts';
import { findReadOnlyReason } from '../common/readOnlyOption.ts';
import { mcpDefinition } from '../definitions/toolDefinitions.ts';
import { startRunCluster } from '../launch/runCluster.ts';
import { joinCluster } from './joinCluster.ts';

export async function mcpCommand(args: readonly string[]): Promise<number> {
  const { values } = parseOptions({ args: [...args], options: mcpDefinition.options });
  const { workspace, cluster = [], 'allow-writes': writableNames = [] } = values;
  if (!(await stat(workspace).catch(() => undefined))?.isDirectory())
    throw new UsageError(`--workspace ${workspace}: expected an existing folder`);
  const remoteClusters = await readRemoteClusters(cluster, writableNames);
  const { serveMcp } = await import('../../mcp/serveMcp.ts');
  await serveMcp({
    version: process.env.EDDY_VERSION ?? '0.0.0',
    root: await realpath(workspace),
    remoteClusters,
    readOnlyReason: findReadOnlyReason(values),
    startCluster: async (file) =>
      (await joinCluster(file)) ??
      // An agent restarts the application often, as a developer does in the editor.
      startRunCluster({ 'fast-rejoin': true, ...(file === undefined ? { 'no-file': true } : { file }) }),
  });
  // Cancelled tool calls may still have timers and threads.
  return process.exit(0);
}

async function readRemoteClusters(
  assignments: readonly string[],
  writableNames: readonly string[],
): Promise<readonly ClusterProfile[]> {
  const profiles = new Map<string, ClusterProfile>();
  for (const assignment of assignments) {
    const [, name, path] = /^([\w.-]{1,64})=(.+)$/.exec(assignment) ?? [];
    if (name === undefined || path === undefined)
      throw new UsageError('--cluster: expected NAME=FILE, such as staging=client.properties');
    if (name.toLowerCase() === 'embedded' || profiles.has(name))
      throw new UsageError(`--cluster: the name ${name} is already in use. Choose another name`);
    const profile = await readClientConfig(path, undefined, printError);
    profiles.set(name, { ...profile, id: name, name, readOnly: !writableNames.includes(name) });
  }
  const unknownName = writableNames.find((name) => !profiles.has(name));
  if (unknownName !== undefined)
    throw new UsageError(`--allow-writes ${unknownName}: no --cluster option has this name`);
  return [...profiles.values()];
}
