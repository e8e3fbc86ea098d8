/**
 * `node test/storedData/write.ts format-1` writes the fixtures that later versions of Eddy must be able to
 * open. They are two packed files with a small cluster in the current data format: one after a clean shutdown
 * and one after a crash. `contents.ts` describes their contents.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { KafkaServer } from '../../src/cluster/server/server.ts';
import { accounts, committed, groupId, orders } from './contents.ts';
import { pack } from './packed.ts';
import { RawClient, until } from './rawClient.ts';

/** Few `__consumer_offsets` partitions and frequent snapshots keep the fixtures small but complete. */
const configs = {
  'offsets.topic.num.partitions': '2',
  'log.cleaner.backoff.ms': '100',
  'default.replication.factor': '3',
  'metadata.log.max.record.bytes.between.snapshots': '1000',
};

const [name = '', end, directory = ''] = process.argv.slice(2);
if (end === undefined) for (const mode of ['stopped', 'killed']) writeFixture(mode);
else await runCluster(directory, end);

function writeFixture(ending: string): void {
  const dataDirectory = mkdtempSync(join(tmpdir(), 'eddy-stored-'));
  spawnSync(process.execPath, [import.meta.filename, name, ending, dataDirectory], { stdio: 'inherit' });
  pack(dataDirectory, `${name}-${ending}`);
  rmSync(dataDirectory, { recursive: true });
}

async function runCluster(dataDirectory: string, ending: string): Promise<void> {
  const server = await KafkaServer.start([0, 0, 0], {
    configs,
    memoryLimitBytes: 2 ** 28,
    storage: { directory: dataDirectory, flush: 'os' },
    onFailure: (error) => {
      throw error;
    },
    log: () => {},
    memoryChanged: () => {},
  });
  const client = new RawClient(server.listening[0]?.port ?? 0);
  for (const { name: topic, configs: overrides, rounds } of [orders, accounts]) {
    await client.createTopic(topic, { ...overrides });
    for (const round of rounds) {
      await client.produce(topic, round);
      // Wait for `segment.ms`, so that the next message starts a new segment.
      await sleep(1_100);
    }
  }
  const before = accounts.rounds.flat().length;
  await until('compaction', async () => (await client.read(accounts.name)).length < before || undefined);
  await client.commit(groupId, orders.name, committed);
  if (ending === 'killed') process.kill(process.pid, 'SIGKILL');
  await server.close();
}
