/** Tests how `publish --wait` uses the listeners of the project. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import { waitForResult } from '../conformance/eddy/waitForResult.ts';
import { useFolderFixture } from '../integration/cli/ui/folderFixture.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const listener = `import org.springframework.kafka.annotation.KafkaListener;
class Shelf {
  @KafkaListener(topics = "orders", groupId = "stock")
  void on(String order) {}
}`;

describe('publish --wait in a project', () => {
  const { startEddy, folder, defer } = useFolderFixture();

  it("fails if only another reader is running, and the listener's group has stopped", async () => {
    folder.write({ 'pom.xml': '', 'src/main/java/Shelf.java': listener });
    const { client, port, profile } = await startEddy();
    const publish = (...options: readonly string[]) => {
      const args = [cli, 'publish', 'orders', '--wait', '--bootstrap-servers', `127.0.0.1:${port}`];
      const child = spawn(process.execPath, [...args, ...options], { cwd: folder.root });
      child.stdin.end('good\n');
      return waitForResult(child);
    };
    const addStopped = (groupId: string) =>
      client.admin.alterGroupOffsets(groupId, [{ topic: 'orders', partition: 0, offset: 0 }]);
    await client.produce([{ topic: 'orders', value: Buffer.from('a') }]);
    const kafka = new Kafka({ brokers: profile.bootstrapServers, logLevel: logLevel.NOTHING });
    const consumer = kafka.consumer({ groupId: 'tail', maxWaitTimeInMs: 100 });
    defer(() => consumer.disconnect());
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    await consumer.run({ eachMessage: async () => {} });

    await addStopped('audit');
    const withoutGroup = await publish();
    await addStopped('stock');
    const stopped = await publish();
    const selected = await publish('--group', 'tail');
    assert.deepEqual([withoutGroup.code, stopped.code, selected.code], [0, 1, 0], stopped.stderr);
    assert.match(stopped.stderr, /listeners of orders are not running/);
  });
});
