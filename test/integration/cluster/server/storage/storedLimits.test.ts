/** Tests the disk limit at a start, and the memory after a deletion, with real files. */
// @slow

import assert from 'node:assert/strict';
import { Kafka, Partitioners } from 'kafkajs';
import { ClusterClient } from '../../../../../src/client/clusterClient.ts';
import type { ServerOptions } from '../../../../../src/cluster/server/control.ts';
import { formatStatus } from '../../../../../src/cluster/server/requests/formatStatus.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { NumberedTopic } from '../../../../bench/numberedTopic.ts';
import { eventually } from '../../../../conformance/support.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

const mebibyte = 2 ** 20;

describe('the limits of a running cluster', () => {
  let server: KafkaServer;
  afterEach(() => server.close());
  const directory = temporaryDirectory();
  const listAddresses = (): string[] => server.nodes.map(({ port }) => `127.0.0.1:${port}`);
  const stored = () => ({ storage: { directory: directory(), flush: 'os' } }) as const;

  async function start(options: Partial<ServerOptions>): Promise<void> {
    const defaults = { autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
    server = await startCluster(
      { ...defaults, ports: [0], memoryLimitMebibytes: 1024, topics: [], ...options },
      { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
    );
  }

  async function fill(mebibytes: number): Promise<NumberedTopic> {
    const topic = await NumberedTopic.create(listAddresses().join(), 1);
    await topic.fillTo(mebibytes * mebibyte);
    return topic;
  }

  async function deleteTopic({ name }: NumberedTopic): Promise<void> {
    const client = new ClusterClient({ profile: { id: '', name: '', bootstrapServers: listAddresses() } });
    await client.deleteTopics([name]).finally(() => client.close());
  }

  it('accepts no write after a start above the disk limit', async () => {
    await start(stored());
    const { name } = await fill(20);
    await server.close();
    await start({ ...stored(), diskLimitMebibytes: 16, startedBy: 'package' });
    const producer = new Kafka({ brokers: listAddresses(), logLevel: 0 }).producer({
      retry: { retries: 0 },
      createPartitioner: Partitioners.DefaultPartitioner,
    });
    assert.ok(server.memory.heldBytes >= 20 * mebibyte);
    await producer.connect();
    const sent = producer
      .send({ topic: name, messages: [{ value: 'a' }] })
      .finally(() => producer.disconnect());
    await assert.rejects(sent, { type: 'POLICY_VIOLATION' });
    assert.match(formatStatus(server), /Its disk limit is 16 MiB\. The largest .* Set diskLimit\./);
  });

  for (const kind of ['temporary', 'stored', 'stored and read again']) {
    for (const removal of ['a deletion', 'a reset']) {
      it(`returns the memory after ${removal}: ${kind}`, async () => {
        await start(kind === 'temporary' ? {} : stored());
        const topic = await fill(150);
        if (kind === 'stored and read again') {
          const ports = server.nodes.map(({ port }) => port);
          await server.close();
          await start({ ...stored(), ports });
          await topic.readAll();
        }
        const fullBytes = process.memoryUsage.rss();
        await (removal === 'a reset' ? server.resetMessages() : deleteTopic(topic));
        // The buffer pool retains up to 32 MiB.
        await eventually(
          'free memory',
          () => process.memoryUsage.rss() < fullBytes - 90 * mebibyte || undefined,
        );
      });
    }
  }
});
