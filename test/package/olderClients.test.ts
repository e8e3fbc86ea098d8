/** Tests clients that were written for a Kafka before version 4. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { connect } from 'node:net';
import { Kafka, logLevel } from 'kafkajs';
import type { Cluster, startCluster as StartCluster } from '../../src/package/index.d.cts';

const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  '../../dist/package/index.cjs',
);

describe('older clients', () => {
  let cluster: Cluster;
  afterEach(() => cluster.stop());

  const createClient = (clientId: string) =>
    new Kafka({ brokers: cluster.brokers, clientId, logLevel: logLevel.NOTHING });

  /** Sends a request header, and waits until the broker closes the connection. */
  async function sendHeader(apiKey: number, version: number, clientId: string): Promise<void> {
    const { length } = clientId;
    const prefix = Buffer.from([0, 0, 0, 10 + length, 0, apiKey, 0, version, 0, 0, 0, 1, 0, length]);
    const socket = connect(Number(cluster.brokers[0]?.split(':').at(-1)), '127.0.0.1');
    socket.resume().write(Buffer.concat([prefix, Buffer.from(clientId)]));
    await once(socket, 'close');
  }

  it('subscribe to a new topic if it is created as with ZooKeeper', async () => {
    cluster = await startCluster({ brokers: 1, configs: { 'eddy.zookeeper.topic.creation': true } });
    const consumer = createClient('billing').consumer({ groupId: 'billing' });
    await assert.doesNotReject(consumer.subscribe({ topic: 'orders' }).finally(() => consumer.disconnect()));
  });

  it('are reported for a removed version, until they send a supported one', async () => {
    cluster = await startCluster({ brokers: 1 });
    await sendHeader(19, 1, 'faust-0.15.3');
    const [finding] = await cluster.findings();
    assert.match(finding?.message ?? '', /faust-0\.15\.3 sent CreateTopics v1.*v2 to v7/);
    assert.match(finding?.fix ?? '', /aiokafka/);
    const admin = createClient('faust-0.15.3').admin();
    await admin
      .createTopics({ topics: [{ topic: 'orders' }], waitForLeaders: false })
      .finally(() => admin.disconnect());
    assert.deepEqual(await cluster.findings(), []);
  });

  it('are reported for an unknown API', async () => {
    cluster = await startCluster({ brokers: 1 });
    await sendHeader(4, 0, 'tool');
    assert.match((await cluster.findings())[0]?.message ?? '', /tool sent v0 of the API with key 4/);
  });
});
