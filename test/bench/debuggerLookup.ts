/**
 * Measures the process look-up alone, with 20 clients that each have over 100 threads. The clients are a copy
 * of Node with the name `java`, because the cost depends only on the threads. Linux only.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdtemp, rm } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { isOwnProcess } from '../../src/base/process/processState.ts';
import { ProcessTracker } from '../../src/cluster/server/processes/processTracker.ts';
import { procSource } from '../../src/cluster/server/processes/procSource.ts';
import { printHeading, printRow } from './resultTable.ts';

const clientCount = 20;
const durationMs = 30_000;
const folder = await mkdtemp(join(tmpdir(), 'eddy-lookup-'));
const server = createServer().listen(0, '127.0.0.1');
await once(server, 'listening');
const brokerPort = (server.address() as AddressInfo).port;
const clients = new Map<number, ChildProcess>();
try {
  await copyFile(process.execPath, join(folder, 'java'));
  const args = ['--v8-pool-size=100', '-e', `net.connect(${brokerPort}, '127.0.0.1')`];
  while (clients.size < clientCount) {
    const client = spawn(join(folder, 'java'), args, { stdio: 'ignore' });
    const [socket] = await once(server, 'connection');
    clients.set(socket.remotePort, client);
  }
  printHeading('Look-up of 20 clients: share of one core', 'first 30 s', 'next 30 s');
  for (const run of [1, 2, 3]) printRow(`run ${run}`, ...(await measureTracker()));
} finally {
  for (const client of clients.values()) client.kill();
  server.close();
  await rm(folder, { recursive: true });
}

async function measureTracker(): Promise<readonly string[]> {
  let foundCount = 0;
  const tracker = new ProcessTracker({
    needsDebuggers: () => true,
    source: procSource,
    isRunning: isOwnProcess,
    now: Date.now,
    emit: ({ type }) => {
      if (type === 'processFound') foundCount++;
    },
    log: (message) => process.stderr.write(`${message}\n`),
  });
  for (const clientPort of clients.keys())
    tracker.addConnection(
      { connectionId: clientPort, clientId: 'app', family: 'java' },
      { clientPort, brokerPort },
    );
  const shares = [await measureCpuShare(), await measureCpuShare()];
  tracker.close();
  if (foundCount !== clientCount) throw new Error(`The look-up found only ${foundCount} clients.`);
  return shares;
}

async function measureCpuShare(): Promise<string> {
  const before = process.cpuUsage();
  await delay(durationMs);
  const { user, system } = process.cpuUsage(before);
  const cpuMs = (user + system) / 1_000;
  return `${((cpuMs / durationMs) * 100).toFixed(2)} %`;
}
