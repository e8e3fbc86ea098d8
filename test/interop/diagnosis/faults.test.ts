/**
 * The duplicate fault with real clients, the manual's test for idempotent consumers, and the registry fault.
 */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import type { Cluster, startCluster as StartCluster } from '../../../src/package/index.d.cts';
import { run } from '../clients/command.ts';
import { compileJava, runJava } from '../javaPrograms.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  join(root, 'dist', 'package', 'index.cjs'),
);
const topics = { orders: { partitions: 1 }, payments: { partitions: 1 } };

/** Starts a service that publishes a payment for each order. */
async function startPaymentService(cluster: Cluster, isIdempotent: boolean): Promise<AsyncDisposable> {
  const kafka = new Kafka({ brokers: cluster.brokers, logLevel: logLevel.NOTHING });
  const producer = kafka.producer();
  const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
  const paid = new Set<string>();
  await producer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => {
      const { id } = JSON.parse(String(message.value)) as { id: string };
      if (isIdempotent && paid.has(id)) return;
      await producer.send({ topic: 'payments', messages: [{ value: JSON.stringify({ orderId: id }) }] });
      paid.add(id);
    },
  });
  return { [Symbol.asyncDispose]: () => consumer.disconnect().then(() => producer.disconnect()) };
}

/** Runs the `.kafka` example of the manual, and returns the output. */
function runManualExample({ bootstrapServers }: Cluster): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'eddy-faults-'));
  const example =
    /```kafka\n(.*?)```/s.exec(readFileSync(join(root, 'docs', 'reference', 'faults.md'), 'utf8'))?.[1] ?? '';
  writeFileSync(join(folder, 'idempotent.kafka'), example);
  const args = [
    join(root, 'dist', 'cli.cjs'),
    'run',
    'idempotent.kafka',
    '--bootstrap-servers',
    bootstrapServers,
  ];
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd: folder }, (_error, stdout, stderr) => {
      rmSync(folder, { recursive: true });
      resolve(stdout + stderr);
    });
  });
}

describe('faults with real clients', function () {
  this.timeout(180_000);

  it('delivers committed messages twice to Java and librdkafka, and aborted messages never', async () => {
    const classPath = await compileJava('java-client');
    await using cluster = await startCluster({ topics });
    await cluster.fault({ api: 'Produce', duplicate: true, topic: 'orders' });
    await cluster.fault({ api: 'Fetch', error: 'NOT_LEADER_OR_FOLLOWER', topic: 'orders', times: 2 });
    assert.equal(await runJava(classPath, 'DuplicateFault', [cluster.bootstrapServers]), 'aabbccdd');
    const args = [
      '-b',
      cluster.bootstrapServers,
      '-X',
      'check.crcs=true',
      '-Ceq',
      '-t',
      'orders',
      '-f',
      '%s',
    ];
    assert.equal(await run('kcat', args), 'aabbccdd');
  });

  it("passes the manual's test only if the KafkaJS service is idempotent", async () => {
    const [idempotent = '', naive = ''] = await Promise.all(
      [true, false].map(async (isIdempotent) => {
        await using cluster = await startCluster({ topics });
        await using _service = await startPaymentService(cluster, isIdempotent);
        return await runManualExample(cluster);
      }),
    );
    assert.match(idempotent, /^2 passed$/m);
    assert.match(naive, /paid only once.*matching: 2.*1 failed/s);
  });

  it('responds with 503 until the registry or the cluster is healed', async () => {
    await using cluster = await startCluster({ brokers: 1, schemaRegistry: true });
    const status = async () => (await fetch(`${cluster.schemaRegistryUrl}/subjects`)).status;
    for (const target of ['registry', undefined] as const) {
      await cluster.fault({ registry: true });
      await cluster.heal(1);
      assert.equal(await status(), 503);
      await cluster.heal(target);
      assert.equal(await status(), 200);
    }
  });
});
