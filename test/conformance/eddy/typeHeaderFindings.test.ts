/** Tests that the package reads a stalled service's settings. A stall takes 15 s, so the cases run together. */
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import type { Cluster, startCluster as StartCluster } from '../../../src/package/index.d.cts';
import { TestFolder } from '../../unit/analysis/workspace/testFolder.ts';
import { eventually } from '../support.ts';

const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  join(import.meta.dirname, '..', '..', '..', 'dist', 'package', 'index.cjs'),
);
const deserializer =
  'spring.kafka.consumer.value-deserializer=org.springframework.kafka.support.serializer.JsonDeserializer';
const listener = `import org.springframework.kafka.annotation.KafkaListener;
  class Listener { @KafkaListener(topics = "orders", groupId = "billing") void read(Order order) {} }`;

describe("the package's findings for a message without a type header", () => {
  const cleanUps: (() => unknown)[] = [];

  after(async () => {
    for (const cleanUp of cleanUps.reverse()) await cleanUp();
  });

  async function startStalled(setting: string, disabledRules: readonly string[] = []): Promise<Cluster> {
    const folder = new TestFolder();
    folder.create();
    cleanUps.push(() => folder.remove());
    folder.write({
      '.eddy/cluster.json': JSON.stringify({ disabledRules }),
      'payments/pom.xml': '',
      'payments/src/main/java/Listener.java': listener,
      'payments/src/main/resources/application.properties': `${deserializer}\n${setting}`,
    });
    const file = join(folder.root, '.eddy', 'cluster.json');
    const cluster = await startCluster({ file, brokers: 1, topics: { orders: { partitions: 1 } } });
    cleanUps.push(() => cluster.stop());
    const kafka = new Kafka({
      clientId: 'consumer-billing-1',
      brokers: cluster.brokers,
      logLevel: logLevel.NOTHING,
    });
    const [producer, consumer] = [
      kafka.producer(),
      kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 }),
    ];
    cleanUps.push(() => Promise.all([producer.disconnect(), consumer.disconnect()]));
    const typed = Object.fromEntries([['__TypeId__', 'order']]);
    await producer.connect();
    await producer.send({
      topic: 'orders',
      messages: [{}, typed, typed].map((headers) => ({ value: '{}', headers })),
    });
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    await consumer.run({ autoCommit: false, eachMessage: async () => {} });
    return cluster;
  }

  async function findStuck(cluster: Cluster) {
    return (await cluster.findings()).find(({ rule }) => rule === 'stuck-consumer');
  }

  it('name the header only if the service requires it, and the rule is on', async () => {
    const others = await Promise.all([
      startStalled('spring.kafka.consumer.properties.spring.json.value.default.type=a.Order'),
      startStalled('', ['stuck-consumer']),
    ]);
    const cluster = await startStalled('');
    const finding = await eventually('the finding', () => findStuck(cluster), 45_000);
    assert.match(finding.message, /offset 0.* no __TypeId__ header, while 2 other .* payments cannot read/);
    await assert.rejects(cluster.waitForGroup('billing', { lag: 0, timeoutMs: 100 }), /no __TypeId__ header/);
    assert.deepEqual(await Promise.all(others.map(findStuck)), [undefined, undefined]);
  });
});
