import assert from 'node:assert/strict';
import { producerPerMessage } from '../../../../../src/cluster/diagnosis/rules/producerPerMessage.ts';
import { rejectedRequests } from '../../../../../src/cluster/diagnosis/rules/rejectedRequests.ts';
import { unsupportedRequest } from '../../../../../src/cluster/diagnosis/rules/unsupportedRequest.ts';
import { FakeCluster, fakeClient } from '../fakeCluster.ts';
import { batch, reject, shop } from '../producerSteps.ts';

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

  it('ends when the client sends a supported version', () => {
    const cluster = new FakeCluster(unsupportedRequest);
    cluster.observe({ type: 'requestUnsupported', client: shop, apiKey: 8, version: 0, api });
    assert.deepEqual(cluster.run()[0]?.evidence, { apiKey: 8, version: 0, api });
    cluster.observe({ type: 'requestSent', client: shop, api: api.name, topics: [] });
    assert.deepEqual(cluster.run(), []);
  });

  it('reports each unknown API, unless its key is negative', () => {
    const cluster = new FakeCluster(unsupportedRequest);
    for (const apiKey of [-1, 0, 200])
      cluster.observe({ type: 'requestUnsupported', client: shop, apiKey, version: 1, api: undefined });
    assert.deepEqual(
      cluster.run().map(({ evidence }) => evidence.apiKey),
      [0, 200],
    );
  });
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

  it('reports a single message of Java that is too large, and the other errors of any batch', () => {
    for (const [messageCount, error] of [
      [1, 'MESSAGE_TOO_LARGE'],
      [20, 'INVALID_RECORD'],
    ] as const) {
      const cluster = new FakeCluster(rejectedRequests);
      const client = fakeClient('producer-1');
      cluster.observe({ ...batch, client, messageCount });
      reject(cluster, 3, { ...tooLarge, client, error });
      assert.equal(cluster.run().length, 1);
    }
  });

  it('counts a response once, and needs 20 responses in a short burst', () => {
    const cluster = new FakeCluster(rejectedRequests);
    for (let response = 0; response < 20; response++) {
      assert.deepEqual(cluster.run(), []);
      cluster.now += 10;
      for (let partition = 0; partition < 3; partition++)
        cluster.observe({ type: 'rejected', client: shop, ...tooLarge });
    }
    assert.equal(cluster.run()[0]?.evidence.count, 20);
  });

  it('counts again after 30 s without an error', () => {
    const cluster = new FakeCluster(rejectedRequests);
    reject(cluster, 3, tooLarge);
    cluster.run(28);
    reject(cluster, 2, tooLarge);
    assert.deepEqual(cluster.run(), []);
  });

  it('reports each denied resource once, with the role of the code that uses it', () => {
    const cluster = new FakeCluster(rejectedRequests);
    reject(cluster, 3, { api: 'Produce', error: 'TOPIC_AUTHORIZATION_FAILED', topic: 'orders' });
    reject(cluster, 3, { api: 'Fetch', error: 'TOPIC_AUTHORIZATION_FAILED', topic: 'refunds' });
    reject(cluster, 2, { api: 'OffsetCommit', error: 'GROUP_AUTHORIZATION_FAILED', topic: 'refunds' });
    reject(cluster, 2, { api: 'JoinGroup', error: 'GROUP_AUTHORIZATION_FAILED' });
    reject(cluster, 3, { api: 'FindCoordinator', error: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED' });
    assert.deepEqual(
      cluster.run().map(({ subject, evidence }) => `${subject.role} ${evidence.api} ${evidence.count}`),
      ['producer Produce 3', 'consumer Fetch 3', 'consumer JoinGroup 4', 'producer FindCoordinator 3'],
    );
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
    ['one producer every 3 s', () => publish(60, 3_000)],
    ['the start of many producers', () => publish(200, 10, { isOpen: true })],
    ['a producer with ID 0 that reconnects', () => publish(60, 500, { producerId: 0 })],
    ['a short burst', () => publish(100, 30)],
    ['a test suite with consumers', () => publish(60, 500, { hasConsumer: true })],
    ['producers that publish several messages', () => publish(60, 500, { messageCount: 5 })],
    ['many producers that stay connected', () => publish(60, 500, { isOpen: true })],
    ['a producer that reconnects', () => publish(60, 500, { producerId: 7 })],
  ] as const) {
    it(`accepts ${title}`, () => assert.deepEqual(cluster().run(), []));
  }

  it('is not hidden by a few consumers, earlier consumers, or consumers of other topics', () => {
    const cluster = publish(30, 500);
    const { now } = cluster;
    let connectionId = 100;
    for (const [topic, count, agoMs] of [
      ['orders', 20, 20_000],
      ['orders', 7, 0],
      ['refunds', 20, 0],
    ] as const) {
      cluster.now = now - agoMs;
      for (let index = 0; index < count; index++) {
        const client = fakeClient('reader', 'java', connectionId++);
        cluster.observe({ type: 'fetched', client, topic, partition: 0, offset: 0 });
        cluster.observe({ type: 'disconnected', client });
      }
    }
    assert.equal(cluster.run().length, 1);
  });

  it('accepts an application if more than a tenth of its producers publish again', () => {
    const cluster = publish(300, 100, { isOpen: true });
    for (let index = 0; index <= 30; index++) {
      assert.equal(cluster.run().length, 1);
      cluster.observe({ ...batch, client: fakeClient(`producer-${index}`, 'java', index) });
    }
    assert.deepEqual(cluster.run(), []);
  });
});
