/** Takes correct services through a developer's ordinary actions. They mostly wait, so they run together. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isInstalled } from '../clients/command.ts';
import { AlarmWatcher } from './alarmWatcher.ts';
import { ServiceRun } from './serviceRun.ts';
import { buildSorter, buildSpringSorter, type Service } from './sorters.ts';

const builders = new Map<string, (folder: string) => Promise<Service>>([
  [
    'Spring listeners and Kafka Streams',
    (folder) => buildSpringSorter(['records', 'batches', 'streams'], folder),
  ],
  ['KafkaJS', (folder) => buildSorter('kafkajs', folder)],
  ['librdkafka', (folder) => buildSorter('librdkafka', folder)],
]);
const hasGo = await isInstalled('go', 'version');
if (hasGo) builders.set('Sarama', (folder) => buildSorter('sarama', folder));

async function play(run: ServiceRun, watcher: AlarmWatcher): Promise<void> {
  await run.publish(20, 150);
  await run.startInstance({ publishes: true });
  await run.waitForHandled(2);

  watcher.phase = 'restart within a batch';
  await run.stopOldestInstance();
  await run.publish(2, 0);
  await run.startInstance({ publishes: true });
  await run.waitForHandled();

  watcher.phase = 'backlog';
  await run.publish(60, 400);
  // 45 messages take 18 s, so a commit after the whole batch is overdue.
  await run.waitForHandled(22 + 45);

  watcher.phase = 'scaling up within the backlog';
  await run.startInstance({ publishes: true });
  await run.waitForAssignment();
  await run.waitForHandled();

  watcher.phase = 'broker restart';
  await run.restartBroker();
  await run.publish(4, 0);
  await run.waitForHandled();

  watcher.phase = 'scaling down';
  await run.stopOldestInstance();
  await run.publish(4, 0);
  await run.waitForHandled();
  await run.stopOldestInstance();
}

async function listFalseAlarms(service: Service): Promise<readonly string[]> {
  const run = await ServiceRun.create(service, 2);
  const watcher = new AlarmWatcher(run);
  try {
    await play(run, watcher);
    return watcher.listAlarms();
  } catch (cause) {
    throw new Error(`The phase "${watcher.phase}" failed.`, { cause });
  } finally {
    watcher.close();
    await run.close();
  }
}

describe('healthy services in restarts, scaling, a backlog and a broker restart', function () {
  this.timeout(600_000);
  const results = new Map<string, Promise<readonly string[]>>();
  let folder: string;

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-lifecycle-'));
    const services = await Promise.all(
      Array.from(builders, async ([name, build]) => ({ name, service: await build(folder) })),
    );
    for (const { name, service } of services) results.set(name, listFalseAlarms(service));
    await Promise.allSettled(results.values());
  });
  after(() => rm(folder, { recursive: true, force: true, maxRetries: 3 }));

  if (!hasGo) it.skip('has no warning for Sarama');
  for (const name of builders.keys()) {
    it(`has no warning, and marks no message that was handled once, for ${name}`, async () => {
      assert.deepEqual(await results.get(name), []);
    });
  }
});
