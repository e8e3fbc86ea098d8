import assert from 'node:assert/strict';
import type { Rejected } from '../../../src/diagnosis/events.ts';
import { producerPerMessage } from '../../../src/diagnosis/rules/producerPerMessage.ts';
import { rejectedRequests } from '../../../src/diagnosis/rules/rejectedRequests.ts';
import { unknownTopic } from '../../../src/diagnosis/rules/unknownTopic.ts';
import { unsupportedRequest } from '../../../src/diagnosis/rules/unsupportedRequest.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from './fakeCluster.ts';

const batch = {
  type: 'batchSent',
  topic: 'orders',
  partition: 0,
  messageCount: 1,
  sizeBytes: 80,
  acks: -1,
  producerId: -1,
} as const;
const shop = fakeClient('shop', 'kafkajs');

function reject<Evidence>(cluster: FakeCluster<Evidence>, times: number, fields: Partial<Rejected>): void {
  for (let count = 0; count < times; count++) {
    cluster.observe({
      type: 'rejected',
      client: shop,
      api: 'Metadata',
      error: 'UNKNOWN_TOPIC_OR_PARTITION',
      ...fields,
    });
    cluster.run(2);
  }
}

describe('unknown-topic', () => {
  /** Creates both topics automatically, one for a producer and then one for a consumer. */
  function connect(written: string, read: string) {
    const cluster = new FakeCluster(unknownTopic);
    for (const topic of new Set([written, read])) {
      cluster.createTopic(topic);
      cluster.observe({ type: 'topicAutoCreated', topic, clientId: 'shop' });
    }
    cluster.observe({ ...batch, topic: written, client: shop });
    cluster.groups = [fakeGroup('billing', [fakeMember('rdkafka', { topic: read, partition: 0 })])];
    return cluster;
  }

  it('reports a client that created a misspelt topic and exited, until it uses the correct one', () => {
    const cluster = new FakeCluster(unknownTopic);
    const client = fakeClient('notify');
    for (const topic of ['refunds', 'refnuds']) cluster.createTopic(topic);
    cluster.observe({ type: 'topicAutoCreated', topic: 'refnuds', clientId: 'notify' });
    assert.deepEqual(cluster.run(15), []);
    cluster.observe({ type: 'disconnected', client });
    assert.match(
      cluster.run()[0]?.message ?? '',
      /refnuds .* notify .* disconnected .* Topic refunds has a similar name/,
    );
    cluster.observe({ type: 'fetched', client, topic: 'refunds', partition: 0, offset: 0 });
    assert.deepEqual(cluster.run(), []);
  });

  function failFirstRequest(fields: Partial<Rejected> = {}) {
    const cluster = new FakeCluster(unknownTopic);
    cluster.observe({ type: 'topicAutoCreated', topic: 'orders', clientId: 'shop' });
    reject(cluster, 1, { topic: 'orders', allowsTopicCreation: true, ...fields });
    cluster.createTopic('orders');
    return cluster;
  }

  it('reports a KafkaJS client that created a topic, until it requests the topic again', () => {
    const cluster = failFirstRequest();
    const request = { type: 'requestSent', api: 'Metadata', topics: ['orders'] } as const;
    assert.deepEqual(cluster.run(5), []);
    cluster.observe({ ...request, client: fakeClient('other') });
    cluster.observe({ ...request, client: shop, topics: ['refunds'] });
    assert.match(cluster.run(120)[0]?.fix ?? '', /eddy\.zookeeper\.topic\.creation/);
    cluster.observe({ ...request, client: shop });
    assert.deepEqual(cluster.run(), []);
  });

  it('ignores a failed first request that is old, or that the library retries', () => {
    assert.deepEqual(failFirstRequest().run(300), []);
    assert.deepEqual(failFirstRequest({ client: fakeClient('shop', 'java') }).run(15), []);
    assert.deepEqual(failFirstRequest({ error: 'LEADER_NOT_AVAILABLE' }).run(15), []);
  });

  for (const name of ['ordres', 'order', 'Orders']) {
    it(`reports ${name} and orders once, until the consumer is fixed`, () => {
      const cluster = connect('orders', name);
      assert.deepEqual(cluster.run(5), []);
      const [problem, ...others] = cluster.run(10);
      assert.deepEqual([problem?.subject.topic, problem?.subject.groupId, others], [name, 'billing', []]);
      assert.match(
        `${problem?.message} ${problem?.fix}`,
        /no producer\. Topic orders has a similar.*subscribe\(\)/,
      );
      cluster.groups = [fakeGroup('billing', [fakeMember('rdkafka', { topic: 'orders', partition: 0 })])];
      assert.deepEqual(cluster.run(1), []);
    });
  }

  for (const [written, read] of [
    ['orders', 'orders'],
    ['orders.v1', 'orders.v2'],
    ['orders', 'orders-retry-0'],
    ['order-created', 'order-updated'],
  ] as const) {
    it(`accepts a producer of ${written} and a consumer of ${read}`, () => {
      assert.deepEqual(connect(written, read).run(30), []);
    });
  }

  it('reports a producer that keeps requesting a missing topic, until the topic exists', () => {
    const cluster = new FakeCluster(unknownTopic);
    reject(cluster, 6, { topic: 'orders', allowsTopicCreation: true });
    assert.match(cluster.run()[0]?.message ?? '', /shop requested topic orders 6 times/);
    cluster.createTopic('orders');
    assert.deepEqual(cluster.run(), []);
  });

  it('reports a waiting consumer only if a similar topic exists', () => {
    const cluster = new FakeCluster(unknownTopic);
    cluster.groups = [fakeGroup('billing', [fakeMember('shop', { topic: 'payments', partition: 0 })])];
    reject(cluster, 10, { topic: 'payments', allowsTopicCreation: true });
    reject(cluster, 10, { topic: 'ordres', allowsTopicCreation: false });
    assert.deepEqual(cluster.run(), []);
    cluster.createTopic('orders');
    assert.deepEqual(
      cluster.run(10).map(({ key }) => key),
      ['ordres'],
    );
    assert.deepEqual(cluster.run(60), []);
  });

  it('ignores a topic that was deleted', () => {
    const cluster = new FakeCluster(unknownTopic);
    cluster.observe({ ...batch, client: shop });
    reject(cluster, 10, { topic: 'orders', allowsTopicCreation: true });
    assert.deepEqual(cluster.run(), []);
  });

  it('tracks a bounded number of names', () => {
    const cluster = new FakeCluster(unknownTopic);
    for (let index = 0; index < 150; index++) {
      for (let retry = 0; retry < 5; retry++) {
        const topic = `topic-${index}`;
        cluster.now += retry === 4 ? 6_000 : 0;
        cluster.observe({
          type: 'rejected',
          client: shop,
          api: 'Metadata',
          error: 'UNKNOWN_TOPIC_OR_PARTITION',
          topic,
          allowsTopicCreation: true,
        });
      }
      cluster.now -= 6_000;
    }
    assert.equal(cluster.run(10).length, 100);
  });
});

describe('unsupported-request', () => {
  const api = { name: 'OffsetCommit', minVersion: 2, maxVersion: 10 };

  it('ignores a version that no Kafka client sends', () => {
    const cluster = new FakeCluster(unsupportedRequest);
    for (const version of [-1, 5_679])
      cluster.observe({ type: 'requestUnsupported', client: shop, apiKey: 8, version, api });
    assert.deepEqual(cluster.run(), []);
  });

  for (const [clientId, version, fix] of [
    ['shop', 1, /^Kafka 4 .*Upgrade the client library/],
    ['sarama', 1, /Config\.Version/],
    ['shop', 11, /^Update Eddy/],
  ] as const) {
    it(`reports v${version} of ${clientId} for five minutes, although other requests succeed`, () => {
      const cluster = new FakeCluster(unsupportedRequest);
      const client = fakeClient(clientId);
      cluster.observe({ type: 'requestUnsupported', client, apiKey: 8, version, api });
      cluster.observe({ type: 'requestSent', client, api: 'Metadata', topics: [] });
      cluster.observe({ type: 'requestSent', client: fakeClient('other'), api: api.name, topics: [] });
      assert.match(cluster.run(299)[0]?.fix ?? '', fix);
      assert.deepEqual(cluster.run(1), []);
    });
  }
});

describe('rejected-requests', () => {
  const tooLarge = { api: 'Produce', error: 'MESSAGE_TOO_LARGE', topic: 'orders' } as const;

  it('reports a repeated error until it stops', () => {
    const cluster = new FakeCluster(rejectedRequests);
    reject(cluster, 2, tooLarge);
    assert.deepEqual(cluster.run(), []);
    reject(cluster, 1, tooLarge);
    const [problem] = cluster.run();
    assert.match(
      `${problem?.message} ${problem?.fix}`,
      /MESSAGE_TOO_LARGE 3 times.*orders.*set compression in/,
    );
    assert.deepEqual(cluster.run(30), []);
  });

  it('reports both errors of a fenced producer as one problem', () => {
    const cluster = new FakeCluster(rejectedRequests);
    reject(cluster, 3, { api: 'Produce', error: 'INVALID_PRODUCER_EPOCH', topic: 'orders' });
    reject(cluster, 3, { api: 'EndTxn', error: 'PRODUCER_FENCED' });
    assert.deepEqual(
      cluster.run().map(({ fix }) => fix.includes('transactionalId')),
      [true],
    );
  });

  for (const [api, error] of [
    ['JoinGroup', 'MEMBER_ID_REQUIRED'],
    ['CreateTopics', 'TOPIC_ALREADY_EXISTS'],
    ['PushTelemetry', 'UNKNOWN_SUBSCRIPTION_ID'],
    ['OffsetCommit', 'UNKNOWN_MEMBER_ID'],
    ['Produce', 'NOT_LEADER_OR_FOLLOWER'],
    ['DescribeConfigs', 'TOPIC_AUTHORIZATION_FAILED'],
  ] as const) {
    it(`ignores ${error} for ${api}`, () => {
      const cluster = new FakeCluster(rejectedRequests);
      reject(cluster, 10, { api, error });
      assert.deepEqual(cluster.run(), []);
    });
  }

  it('ignores a batch that Java will split', () => {
    const cluster = new FakeCluster(rejectedRequests);
    const client = fakeClient('producer-1');
    cluster.observe({ ...batch, client, messageCount: 20 });
    reject(cluster, 5, { ...tooLarge, client });
    assert.deepEqual(cluster.run(), []);
  });
});

describe('producer-per-message', () => {
  function publish(
    count: number,
    intervalMs: number,
    options: { messageCount?: number; producerId?: number; isOpen?: boolean; hasConsumer?: boolean } = {},
  ) {
    const { isOpen, hasConsumer, ...fields } = options;
    const cluster = new FakeCluster(producerPerMessage);
    for (let index = 0; index < count; index++) {
      const client = fakeClient(`producer-${index}`, 'java', index);
      cluster.now += intervalMs;
      cluster.observe({ ...batch, ...fields, client });
      if (!isOpen) cluster.observe({ type: 'disconnected', client });
      if (hasConsumer)
        cluster.observe({
          type: 'fetched',
          client: fakeClient('test', 'java', count + index),
          topic: 'orders',
          partition: 0,
          offset: 0,
        });
    }
    return cluster;
  }

  it('reports numbered producers as one problem, until they stop', () => {
    const cluster = publish(40, 500);
    const [problem, ...others] = cluster.run();
    assert.match(`${problem?.message} ${problem?.fix}`, /40 producers in 20 s.*one KafkaProducer/);
    assert.deepEqual([others, cluster.run(30)], [[], []]);
  });

  it('reports producers that are never closed', () => {
    assert.equal(publish(200, 100, { isOpen: true }).run().length, 1);
  });

  it('tracks a bounded number of connections', () => {
    assert.equal(publish(20_000, 1).run()[0]?.evidence.producerCount, 2_000);
  });

  for (const [title, cluster] of [
    ['a shell loop', () => publish(20, 1_000)],
    ['a short burst', () => publish(100, 30)],
    ['a test suite with consumers', () => publish(60, 500, { hasConsumer: true })],
    ['producers that publish several messages', () => publish(60, 500, { messageCount: 5 })],
    ['many producers that stay connected', () => publish(60, 500, { isOpen: true })],
    ['a producer that reconnects', () => publish(60, 500, { producerId: 7 })],
  ] as const) {
    it(`accepts ${title}`, () => assert.deepEqual(cluster().run(), []));
  }
});
