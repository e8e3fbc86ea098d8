/** Tests how `publish --wait` uses the code of the project. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { historyResolutionMs } from '../../src/cluster/diagnosis/history/deliveryLog.ts';
import { waitForResult } from '../conformance/eddy/waitForResult.ts';
import { eventually } from '../conformance/support.ts';
import { useFolderFixture } from '../integration/cli/ui/folderFixture.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const listener = `import org.springframework.kafka.annotation.KafkaListener;
class Shelf {
  @KafkaListener(topics = "orders", groupId = "stock")
  void on(String order) {}
}`;

describe('publish --wait in a project', () => {
  const { startEddy, folder, defer } = useFolderFixture();

  /** Starts a cluster, and a consumer of the group `tail`. */
  async function startReader(clientId: string) {
    const { client, port, profile } = await startEddy();
    const publish = (...options: readonly string[]) => {
      const args = [cli, 'publish', 'orders', '--wait', '--bootstrap-servers', `127.0.0.1:${port}`];
      const child = spawn(process.execPath, [...args, ...options], { cwd: folder.root });
      child.stdin.end('good\n');
      return waitForResult(child);
    };
    await client.produce([{ topic: 'orders', value: Buffer.from('a') }]);
    const kafka = new Kafka({ clientId, brokers: profile.bootstrapServers, logLevel: logLevel.NOTHING });
    const consumer = kafka.consumer({ groupId: 'tail', maxWaitTimeInMs: 100 });
    defer(() => consumer.disconnect());
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    await consumer.run({ eachMessage: async () => {} });
    return { client, kafka, publish };
  }

  it("fails if only another reader is running, and the listener's group has stopped", async () => {
    folder.write({ 'pom.xml': '', 'src/main/java/Shelf.java': listener });
    const { client, publish } = await startReader('tail');
    const addStopped = (groupId: string) =>
      client.admin.alterGroupOffsets(groupId, [{ topic: 'orders', partition: 0, offset: 0 }]);
    await addStopped('audit');
    const withoutGroup = await publish();
    await addStopped('stock');
    const stopped = await publish();
    const selected = await publish('--group', 'tail');
    assert.deepEqual([withoutGroup.code, stopped.code, selected.code], [0, 1, 0], stopped.stderr);
    assert.match(stopped.stderr, /listeners of orders are not running/);
  });

  it('watches a dead-letter topic that exists only in the code, after an early commit', async () => {
    const writeProducer = (topic: string) =>
      folder.write({
        'requirements.txt': '',
        'app.py': `from confluent_kafka import Producer\nProducer({}).produce("${topic}", b"")\n`,
      });
    // The cluster recognizes librdkafka by this default ID.
    const { client, kafka, publish } = await startReader('rdkafka');
    writeProducer('invoices');
    const unwatched = await publish('--timeout', '1h');
    assert.match(unwatched.stderr, /tail may have committed before .* create the dead-letter topic first/);

    writeProducer('orders-dlq');
    const watched = publish('--timeout', '1h');
    await eventually('the commit', async () => {
      const { partitions } = await client.describeGroup('tail');
      return partitions[0]?.committed === 3 || undefined;
    });
    // The history joins the times of events that are closer than this.
    await sleep(2 * historyResolutionMs);
    await client.createTopic({ name: 'orders-dlq', partitions: 1, replicationFactor: 1 });
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    defer(() => producer.disconnect());
    await producer.connect();
    await producer.send({ topic: 'orders-dlq', messages: [{ value: 'good' }] });
    const { code, stdout } = await watched;
    assert.match(stdout, /^tail failed/m);
    assert.deepEqual([unwatched.code, code], [0, 1]);
  });
});
