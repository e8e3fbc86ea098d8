/** Tests `cluster.waitForGroup` with a real consumer. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import { pollUntil } from '../../src/base/async/retry.ts';
import type { startCluster as StartCluster } from '../../src/package/index.d.cts';

const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  join(import.meta.dirname, '..', '..', 'dist', 'package', 'index.cjs'),
);

describe('waitForGroup', () => {
  it('waits until each group receives new messages, and then until they are committed', async () => {
    const sasl = { mechanisms: ['PLAIN'], users: { alice: 'secret' } } as const;
    await using cluster = await startCluster({ brokers: 1, topics: { orders: { partitions: 1 } }, sasl });
    const login = { mechanism: 'plain', username: 'alice', password: 'secret' } as const;
    const kafka = new Kafka({ brokers: cluster.brokers, sasl: login, logLevel: logLevel.NOTHING });
    const producer = kafka.producer();
    const consumers = ['billing', 'shipping'].map((groupId) =>
      kafka.consumer({ groupId, maxWaitTimeInMs: 100 }),
    );
    const received: string[] = [];
    try {
      await producer.connect();
      const running = [];
      for (const [index, consumer] of consumers.entries()) {
        await consumer.subscribe({ topic: 'orders', fromBeginning: false });
        // Both consumers have the same client ID. The delay separates the second one's join from its fetch.
        await cluster.fault({ api: 'ListOffsets', delayMs: 300, times: 1 });
        const eachMessage = async (): Promise<void> => void received.push(String(index));
        running.push(consumer.run({ eachMessage, autoCommit: true }));
        await cluster.waitForGroup(index === 0 ? 'billing' : 'shipping');
      }
      await producer.send({ topic: 'orders', messages: [{ value: 'three apples' }] });
      for (const name of ['billing', 'shipping'])
        await cluster.waitForGroup(name, { lag: 0, timeoutMs: 10_000 });
      assert.deepEqual(received.sort(), ['0', '1']);
      await Promise.all(running);
      consumers[0]?.pause([{ topic: 'orders' }]);
      await cluster.fault({ api: 'OffsetCommit', error: 'COORDINATOR_LOAD_IN_PROGRESS' });
      await producer.send({ topic: 'orders', messages: [{ value: 'two pears' }] });
      await assert.rejects(
        cluster.waitForGroup('billing', { lag: 0, timeoutMs: 1000 }),
        /orders-0 \(lag 1\)/,
      );
      await cluster.heal();
    } finally {
      await Promise.all([producer, ...consumers].map((client) => client.disconnect()));
    }
  });

  it('does not time out on latest consumers that have nothing to read, also with one client ID', async () => {
    await using cluster = await startCluster({ brokers: 1, topics: { orders: { partitions: 2 } } });
    const kafka = new Kafka({ brokers: cluster.brokers, logLevel: logLevel.NOTHING });
    const producer = kafka.producer();
    const groupIds = ['billing', 'shipping'];
    const consumers = groupIds.map((groupId) => kafka.consumer({ groupId, maxWaitTimeInMs: 100 }));
    try {
      await producer.connect();
      await producer.send({ topic: 'orders', messages: [{ value: 'three apples', partition: 0 }] });
      for (const consumer of consumers) {
        await consumer.subscribe({ topic: 'orders', fromBeginning: false });
        await consumer.run({ eachMessage: async () => {} });
      }
      for (const name of groupIds) await cluster.waitForGroup(name, { lag: 0, timeoutMs: 10_000 });
    } finally {
      await Promise.all([producer, ...consumers].map((client) => client.disconnect()));
    }
  });

  it('does not accept a member whose process has ended without leaving the group', async () => {
    await using cluster = await startCluster({ brokers: 1, topics: { orders: { partitions: 1 } } });
    const program = `
      const kafka = new (require('kafkajs').Kafka)({ brokers: ${JSON.stringify(cluster.brokers)} });
      const consumer = kafka.consumer({ groupId: 'billing', sessionTimeout: 300000, rebalanceTimeout: 300000 });
      consumer.subscribe({ topic: 'orders' }).then(() => consumer.run({ eachMessage: async () => {} }));`;
    const child = spawn(process.execPath, ['-e', program], { cwd: import.meta.dirname, stdio: 'ignore' });
    const exited = once(child, 'exit');
    try {
      await cluster.waitForGroup('billing');
    } finally {
      child.kill('SIGKILL');
      await exited;
    }
    // The broker notices the closed connection a little later.
    const findObstacle = () => cluster.waitForGroup('billing', { timeoutMs: 100 }).catch(String);
    const isReported = async () => /kafkajs-\S+ has disconnected/.test((await findObstacle()) ?? '');
    const { signal } = new AbortController();
    await pollUntil(isReported, { timeoutMs: 5_000, delayMs: 20, signal });
    assert.ok(await isReported());
  });

  it('describes a group that does not exist, and rejects after the cluster has stopped', async () => {
    await using cluster = await startCluster({ brokers: 1 });
    await assert.rejects(
      cluster.waitForGroup('billing', { timeoutMs: 100 }),
      /"billing" was not ready within 100 ms\. It does not exist/,
    );
    await cluster.stop();
    await assert.rejects(cluster.waitForGroup('billing'), /stopped|not running/);
  });
});
