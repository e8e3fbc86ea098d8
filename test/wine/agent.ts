/**
 * A program for Windows that announces a cluster as an editor window does. It then starts the MCP server,
 * whose path is its argument, and prints the results of three tool calls as JSON lines.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { announceEditorCluster } from '../../src/services/project/editorCluster.ts';

async function main(cliPath: string): Promise<void> {
  const env = { EDDY_STATE_DIR: process.cwd() };
  Object.assign(process.env, env);
  const broker = spawn(process.execPath, [cliPath, 'broker', '--port', '0', '--stop-with-stdin']);
  const [ready] = await once(createInterface(broker.stdout), 'line');
  const address = { bootstrapServers: ready.slice('ready '.length).split(','), security: {} };
  const probe = new ClusterClient({ profile: { id: 'a', name: 'a', ...address }, clientId: 'editor' });
  const { clusterId = '' } = await probe.metadata().finally(() => probe.close());
  const cluster = { ...address, clusterId, registryUrl: undefined, clusterFile: undefined };
  // VS Code reports folders with a lower-case drive letter.
  await announceEditorCluster([process.cwd().replace(/^./, (drive) => drive.toLowerCase())], cluster);

  const client = new Client({ name: 'test', version: '1.0.0' });
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [cliPath, 'mcp'], env }));
  for (const [name, input] of Object.entries({
    cluster: { action: 'start' },
    publish: { topic: 'orders', messages: [{ value: '서울' }] },
    read: { topic: 'orders' },
  })) {
    const { content } = await client.callTool({ name, arguments: input });
    console.log(content.map((block) => (block.type === 'text' ? block.text : '')).join(''));
  }
  await client.close();
  broker.stdin.end();
}

void main(process.argv[2] ?? '');
