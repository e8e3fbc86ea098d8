/** Tests the notes of `eddy doctor` that are no findings, but need the user's attention. */
// @slow

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Kafka, logLevel } from 'kafkajs';
import { eventually } from '../conformance/support.ts';
import { useFolderFixture } from '../integration/cli/ui/folderFixture.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const listener = `import org.springframework.kafka.annotation.KafkaListener;
class Desk {
  @KafkaListener(topics = "orders", groupId = "billing")
  void on(String order, Acknowledgment ack) { save(order); }
}`;

describe('The notes of doctor', () => {
  const { startEddy, open, folder, defer } = useFolderFixture();

  /** Returns standard error, followed by the summary. Rejects unless the exit code is 0. */
  async function runDoctor(port: number): Promise<string> {
    const args = [cli, 'doctor', '--bootstrap-servers', `127.0.0.1:${port}`];
    const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { cwd: folder.root });
    return stderr + stdout;
  }

  it('need attention only while the cluster is full', async () => {
    const { client, port } = await startEddy({ diskLimitMebibytes: 0 });
    assert.doesNotMatch(await runDoctor(port), /attention/);
    const value = Buffer.alloc(900_000);
    await assert.rejects(async () => {
      for (let count = 0; count < 80; count++) await client.produce([{ topic: 'orders', value }]);
    }, /The cluster is full/);
    assert.match(await runDoctor(port), /largest topic is orders\. .*attention: storage limits\.\n$/s);
  });

  it('name a listener that never acknowledges, as Groups does', async () => {
    folder.write({ 'pom.xml': '', 'src/main/java/Desk.java': listener });
    const { client, port, profile } = await startEddy();
    await client.produce([{ topic: 'orders', value: Buffer.from('a') }]);
    // With this client ID, Eddy takes the consumer for a Java client.
    const clientId = 'consumer-billing-1';
    const kafka = new Kafka({ clientId, brokers: profile.bootstrapServers, logLevel: logLevel.NOTHING });
    const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
    defer(() => consumer.disconnect());
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    await consumer.run({ autoCommit: false, eachMessage: async () => {} });

    const { session, last } = (await open(profile)).openTab();
    await session.receive({ type: 'ready', view: 'groups' });
    await session.receive({ type: 'watch', watch: { group: 'billing', topic: 'orders' } });
    const pollHint = async (): Promise<string | undefined> => {
      await session.poll();
      return last('group')?.group?.commitHint ?? undefined;
    };
    const hint = await eventually('the hint', pollHint, 60_000);
    assert.match(hint, /Desk\.java:3 never calls acknowledge/);
    assert.match(
      await runDoctor(port),
      /"billing": The listener at Desk\.java:3 never.*attention: consumer groups\.\n$/s,
    );
  });
});
