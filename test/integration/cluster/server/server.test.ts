import assert from 'node:assert/strict';
import { access } from 'node:fs/promises';
import { join } from 'node:path';
import { type Consumer, Kafka, logLevel } from 'kafkajs';
import type { ServerOptions } from '../../../../src/cluster/server/control.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { temporaryDirectory } from '../../../unit/cluster/server/storage/temporaryDirectory.ts';

const host = {
  onFailure: (error: unknown) => {
    throw error;
  },
  log: () => {},
  memoryChanged: () => {},
};

function start(options: Partial<ServerOptions> = {}): Promise<KafkaServer> {
  const brokers = {
    ports: [0, 0, 0],
    autoCreateTopics: true,
    defaultPartitions: 1,
    defaultReplicationFactor: 3,
    memoryLimitMebibytes: 64,
    topics: [],
  };
  return startCluster({ ...brokers, ...options }, host);
}

function nodeState(server: KafkaServer, nodeId: number): string | undefined {
  return server.nodes.find((node) => node.nodeId === nodeId)?.state;
}

describe('KafkaServer', () => {
  it('resolves all pending stop calls when the node is killed during its shutdown', async () => {
    const server = await start();
    // An isolated node cannot hand over its leadership, so its shutdown would take a long time.
    server.isolateNode(2);
    const stops = [server.stopNode(2), server.stopNode(2)];
    assert.equal(nodeState(server, 2), 'running');
    server.killNode(2);
    await Promise.all(stops);
    assert.equal(nodeState(server, 2), 'killed');
    await server.close();
  });

  it('starts a stopping node only after it has stopped', async () => {
    const server = await start();
    const order: string[] = [];
    const stop = server.stopNode(2).then(() => order.push('stopped'));
    const restart = server.startNode(2).then(() => order.push('started'));
    await Promise.all([stop, restart]);
    assert.deepEqual(order, ['stopped', 'started']);
    assert.equal(nodeState(server, 2), 'running');
    await server.close();
  });
});

describe('a cluster that restarts with its data', () => {
  const directory = temporaryDirectory();
  let server: KafkaServer;
  afterEach(() => server.close());

  async function startStored(): Promise<Kafka> {
    server = await start({
      storage: { directory: directory(), flush: 'os' },
      topics: [{ name: 'orders', partitions: 6 }],
      fastRejoin: true,
      configs: { 'offsets.topic.num.partitions': '1', 'leader.imbalance.check.interval.seconds': '3600' },
    });
    const brokers = server.listening.map(({ host, port }) => `${host}:${port}`);
    return new Kafka({ brokers, logLevel: logLevel.NOTHING, retry: { initialRetryTime: 20 } });
  }

  async function joinGroup(kafka: Kafka): Promise<Consumer> {
    const consumer = kafka.consumer({
      groupId: 'billing',
      sessionTimeout: 600_000,
      rebalanceTimeout: 600_000,
      maxWaitTimeInMs: 50,
      retry: { retries: 3, initialRetryTime: 50, restartOnFailure: async () => false },
    });
    await consumer.subscribe({ topic: 'orders' });
    await consumer.run({ eachMessage: async () => {} });
    return consumer;
  }

  it('has its preferred leaders when it is ready', async () => {
    await startStored();
    await server.close();
    const admin = (await startStored()).admin();
    await admin.connect();
    const { topics } = await admin.fetchTopicMetadata({ topics: ['orders'] });
    await admin.disconnect();
    const arePreferred = topics[0]?.partitions.map(({ leader, replicas }) => leader === replicas[0]);
    assert.deepEqual(arePreferred, new Array(6).fill(true));
  });

  it('replaces a restored member that has not reconnected', async () => {
    const previous = await joinGroup(await startStored());
    await server.close();
    await previous.disconnect();
    const kafka = await startStored();
    server.advance(20_000);
    const successor = await joinGroup(kafka);
    const { members } = await successor.describeGroup();
    await successor.disconnect();
    assert.equal(members.length, 1);
  });
});

describe('a cluster with an invalid initial topic', () => {
  const directory = temporaryDirectory();

  it('fails to start, and releases the directory lock', async () => {
    const topics = [{ name: 'not a name', partitions: 1 }];
    const storage = { directory: directory(), flush: 'os' as const };
    await assert.rejects(start({ topics, storage }), /not a name/);
    await assert.rejects(access(join(directory(), '.lock')), { code: 'ENOENT' });
  });
});
