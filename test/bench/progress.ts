/**
 * Measures the CPU time of a cluster that tracks the progress of groups, under load and idle. To compare it
 * with another build, pass that build's `dist/cli.cjs` as an argument.
 */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectClient, createGroups, joinGroups } from './idleGroups.ts';
import { options } from './options.ts';
import { preciseCpuSeconds, type ServerProcess, startProcess, threadCpuSeconds } from './processes.ts';
import { replay } from './replay.ts';
import { fetchRequest, findLeaderPort, produceRequest, topic } from './requests.ts';
import { microseconds, printHeading, printRow } from './resultTable.ts';

const builds = [join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs'), ...options.positionals.slice(0, 1)];
const columns = ['this build', 'other build'].slice(0, builds.length);
const turns = options.rounds ?? 100;
const warmUpTurns = 30;
const groupCount = 1_000;
const idleMs = 12_000;
/** The interval of the side bar. */
const pollIntervalMs = 2_000;
const loads = [
  { label: 'Fetch of 16 KB', frame: fetchRequest(17 * 1_024), requests: 300 },
  { label: 'Produce of 1 KB', frame: produceRequest(1), requests: 300 },
  { label: 'Produce of 16 KB', frame: produceRequest(16), requests: 100 },
];

await measureLoad();
await measureIdle();

function startClusters(): Promise<readonly ServerProcess[]> {
  const args = ['broker', '--no-file', '--port', '0', '--topic', `${topic}:1`, '--memory-limit', '1024'];
  return Promise.all(
    builds.map((cli) => startProcess(cli, ...args, '--set', 'group.initial.rebalance.delay.ms=0')),
  );
}

/** Adds up short turns, because a median would omit the updates of the model, which run once per second. */
async function measureLoad(): Promise<void> {
  printHeading(
    'CPU time per request, with 10 groups on the topic',
    ...columns,
    builds.length > 1 ? 'cost' : '',
  );
  const peers = [];
  for (const cluster of await startClusters()) {
    const port = await findLeaderPort(cluster.ready);
    await createGroups(cluster.ready, 10);
    await replay({ port, frame: produceRequest(16), requests: 100, maxInFlight: 5 });
    peers.push({ cluster, port, startSeconds: 0 });
  }
  for (const { label, frame, requests } of loads) {
    for (let turn = -warmUpTurns; turn < turns; turn += 1) {
      if (turn === 0) for (const peer of peers) peer.startSeconds = readBrokerSeconds(peer.cluster);
      for (const { port } of turn % 2 === 0 ? peers : peers.toReversed())
        await replay({ port, frame, requests, maxInFlight: 5 });
    }
    const seconds = peers.map(
      ({ cluster, startSeconds }) => (readBrokerSeconds(cluster) - startSeconds) / (turns * requests),
    );
    const [own = 0, other] = seconds;
    printRow(label, ...seconds.map(microseconds), other === undefined ? '' : percent(own / other - 1));
  }
  for (const { cluster } of peers) await cluster.end();
}

async function measureIdle(): Promise<void> {
  printHeading(`Share of a core, idle with ${groupCount} groups`, ...columns);
  const clusters = await startClusters();
  const [groupIds = []] = await Promise.all(clusters.map(({ ready }) => createGroups(ready, groupCount)));
  const clients = clusters.map(({ ready }) => connectClient(ready));
  const measure = async (label: string, poll?: (index: number) => Promise<unknown>): Promise<void> => {
    const wait = async (durationMs: number): Promise<void> => {
      for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += pollIntervalMs)
        await Promise.all([sleep(pollIntervalMs), ...clusters.map((_, index) => poll?.(index))]);
    };
    await wait(idleMs / 2);
    const readTimes = () => clusters.map(({ processIds }) => preciseCpuSeconds(processIds));
    const [before, startMs] = [readTimes(), performance.now()];
    await wait(idleMs);
    const seconds = (performance.now() - startMs) / 1_000;
    printRow(label, ...readTimes().map((after, index) => percent((after - (before[index] ?? 0)) / seconds)));
  };
  const pollProgress = async (index: number): Promise<void> => {
    const control = await clients[index]?.eddy();
    await control?.request({ type: 'diagnose' }, 'diagnosis');
    // An older build rejects this request.
    const progress = control?.request({ type: 'readProgress', groupId: undefined }, 'progress');
    await (index === 0 ? progress : progress?.catch(() => undefined));
  };
  await measure('stopped groups');
  await measure('stopped groups, progress and findings polled', pollProgress);
  const stop = new AbortController();
  await Promise.all(clusters.map(({ ready }) => joinGroups(ready, groupIds, stop.signal)));
  await measure('members that send heartbeats');
  await measure('members, progress and findings polled', pollProgress);
  stop.abort();
  await Promise.all([
    ...clients.map((client) => client.close()),
    ...clusters.map((cluster) => cluster.end()),
  ]);
}

/** The brokers run on the main thread, which limits the throughput. */
function readBrokerSeconds({ processIds: [processId = 0] }: ServerProcess): number {
  return threadCpuSeconds(processId);
}

function percent(share: number): string {
  return `${(share * 100).toFixed(1)} %`;
}
