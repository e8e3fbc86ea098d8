/** Takes correct services through a developer's ordinary actions. They mostly wait, so they run together. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isInstalled, run } from '../clients/command.ts';
import { compileJava, javaFlags } from '../javaPrograms.ts';
import { pythonFolder, pythonWithClients } from '../pythonEnvironment.ts';
import { type Service, ServiceLifecycle } from './serviceLifecycle.ts';

const hasGo = await isInstalled('go', 'version');
const paths = { temporary: '', python: '', spring: '' };
const groupIds = ['sorter'];
const services: Service[] = [
  {
    name: 'Spring listeners and Kafka Streams',
    groupIds: ['records', 'batches', 'streams'],
    getCommand: (isFirstInstance) => {
      // Kafka Streams does not leave its group. The first session must outlast a slow restart of the JVM. The
      // others are short, because scaling down takes a whole session timeout.
      const sessionTimeoutMs = isFirstInstance ? '60000' : '20000';
      return ['java', ...javaFlags, '-cp', paths.spring, 'sorter.Sorter', paths.temporary, sessionTimeoutMs];
    },
  },
  { name: 'KafkaJS', groupIds, getCommand: () => [process.execPath, join(import.meta.dirname, 'sorter.ts')] },
  { name: 'librdkafka', groupIds, getCommand: () => [paths.python, join(pythonFolder, 'sorter.py')] },
];
if (hasGo) services.push({ name: 'Sarama', groupIds, getCommand: () => [join(paths.temporary, 'sorter')] });

async function play(lifecycle: ServiceLifecycle): Promise<void> {
  await lifecycle.publish(10, 150);
  lifecycle.startInstance();
  await lifecycle.waitForHandled(2);

  lifecycle.phase = 'restart within a batch';
  await lifecycle.stopOldestInstance();
  await lifecycle.publish(1, 0);
  lifecycle.startInstance();
  await lifecycle.waitForHandled();

  lifecycle.phase = 'backlog';
  await lifecycle.publish(30, 400);
  // 45 messages take 18 s, so a commit after the whole batch is overdue.
  await lifecycle.waitForHandled(22 + 45);

  lifecycle.phase = 'scaling up within the backlog';
  lifecycle.startInstance();
  await lifecycle.waitForAssignment();
  await lifecycle.waitForHandled();

  lifecycle.phase = 'broker restart';
  await lifecycle.restartBroker();
  await lifecycle.publish(2, 0);
  await lifecycle.waitForHandled();

  lifecycle.phase = 'scaling down';
  await lifecycle.stopOldestInstance();
  await lifecycle.publish(2, 0);
  await lifecycle.waitForHandled();
  await lifecycle.stopOldestInstance();
}

async function listFalseAlarms(service: Service): Promise<readonly string[]> {
  const lifecycle = await ServiceLifecycle.create(service);
  try {
    await play(lifecycle);
    return [...lifecycle.warnings, ...lifecycle.listFalseMarks()];
  } finally {
    await lifecycle.close();
  }
}

describe('healthy services in restarts, scaling, a backlog and a broker restart', function () {
  this.timeout(600_000);
  const results = new Map<Service, Promise<readonly string[]>>();

  before(async () => {
    paths.temporary = await mkdtemp(join(tmpdir(), 'eddy-lifecycle-'));
    const options = { cwd: join(import.meta.dirname, '../go'), timeoutMs: 290_000 };
    [paths.python, paths.spring] = await Promise.all([
      pythonWithClients(),
      compileJava('java-spring-progress'),
      hasGo && run('go', ['build', '-o', `${paths.temporary}/`, './sorter'], options),
    ]);
    for (const service of services) results.set(service, listFalseAlarms(service));
    await Promise.allSettled(results.values());
  });
  after(() => rm(paths.temporary, { recursive: true, force: true, maxRetries: 3 }));

  for (const service of services) {
    it(`has no warning, and marks no message that was handled once, for ${service.name}`, async () => {
      assert.deepEqual(await results.get(service), []);
    });
  }
});
