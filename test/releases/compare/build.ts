/** Starts the cluster, the MCP server and the dashboard of one built checkout, on free ports. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel, Partitioners, type Producer } from 'kafkajs';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import type { Cluster, startCluster } from '../../../src/package/index.d.cts';
import { connectMcp, type McpSession } from '../../package/mcpClient.ts';

export interface Build {
  readonly cli: string;
  /** The working directory of each command. */
  readonly folder: string;
  readonly cluster: Cluster;
  /** The front ends reach the registry through this proxy. */
  readonly registryProxy: RegistryProxy;
  /** The options and variables that select the cluster and its registry. */
  readonly clusterOptions: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** The cluster counts the messages of this client as Eddy's own. */
  readonly client: ClusterClient;
  readonly application: Producer;
  readonly mcp: McpSession;
  readonly dashboardLink: string;
}

interface RegistryProxy {
  readonly url: string;
  delayMs: number;
}

/** @param cleanups receives a function for each thing that must be stopped, in reverse order */
export async function startBuild(
  checkout: string,
  folder: string,
  cleanups: (() => unknown)[],
): Promise<Build> {
  const cli = resolve(checkout, 'dist/cli.cjs');
  const library: { startCluster: typeof startCluster } = createRequire(cli)('./package/index.cjs');
  const cluster = await library.startCluster({ brokers: 1, schemaRegistry: true, processLookup: false });
  cleanups.push(() => cluster.stop());
  const { brokers, bootstrapServers } = cluster;
  const registryProxy = await startRegistryProxy(cluster.schemaRegistryUrl, cleanups);
  const schemaRegistryUrl = registryProxy.url;
  const client = new ClusterClient({ profile: { id: 'terminal', name: '', bootstrapServers: brokers } });
  cleanups.push(() => client.close());
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
  const application = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await application.connect();
  cleanups.push(() => application.disconnect());

  mkdirSync(folder);
  writeFileSync(join(folder, 'seeded.json'), JSON.stringify({ seed: ['input.kafka'] }));
  const clusterOptions = ['--bootstrap-servers', bootstrapServers, '--schema-registry', schemaRegistryUrl];
  const variables = {
    EDDY_STATE_DIR: join(folder, '.state'),
    EDDY_BOOTSTRAP_SERVERS: bootstrapServers,
    EDDY_SCHEMA_REGISTRY_URL: schemaRegistryUrl,
  };
  const env = { ...process.env, ...variables, LC_ALL: 'C' };
  const mcp = await connectMcp(folder, { cli, env: variables });
  cleanups.push(() => mcp.close());
  const uiArguments = [cli, 'ui', '--port', '0', '--no-open', ...clusterOptions];
  const ui = spawn(process.execPath, uiArguments, { cwd: folder, env, stdio: ['ignore', 'pipe', 'ignore'] });
  const uiClosed = once(ui, 'close');
  cleanups.push(() => ui.kill() && uiClosed);
  for await (const line of createInterface(ui.stdout)) {
    const dashboardLink = /^ui +(\S+)/.exec(line)?.[1];
    if (dashboardLink !== undefined)
      return {
        cli,
        folder,
        cluster,
        registryProxy,
        clusterOptions,
        env,
        client,
        application,
        mcp,
        dashboardLink,
      };
  }
  throw new Error(`The dashboard of ${checkout} did not start.`);
}

async function startRegistryProxy(target: string, cleanups: (() => unknown)[]): Promise<RegistryProxy> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  cleanups.push(() => server.close().closeAllConnections());
  const proxy = { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, delayMs: 0 };
  server.on('request', async (incoming, outgoing) => {
    await sleep(proxy.delayMs);
    const { method, url, headers } = incoming;
    const forwarded = request(target + url, { method, headers }, (response) =>
      response.pipe(outgoing.writeHead(response.statusCode ?? 502, response.headers)),
    );
    incoming.pipe(forwarded.on('error', () => outgoing.destroy()));
  });
  return proxy;
}
