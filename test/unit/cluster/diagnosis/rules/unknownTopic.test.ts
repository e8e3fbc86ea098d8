import assert from 'node:assert/strict';
import type { Rejected } from '../../../../../src/cluster/diagnosis/events.ts';
import { unknownTopic } from '../../../../../src/cluster/diagnosis/rules/unknownTopic.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from '../fakeCluster.ts';
import { batch, reject, shop } from '../producerSteps.ts';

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
    assert.deepEqual(failFirstRequest({ allowsTopicCreation: false }).run(15), []);
    assert.deepEqual(failFirstRequest({ client: fakeClient('other', 'kafkajs') }).run(15), []);
    assert.deepEqual(failFirstRequest({ client: fakeClient('shop', 'java') }).run(15), []);
    assert.deepEqual(failFirstRequest({ error: 'LEADER_NOT_AVAILABLE' }).run(15), []);
  });

  for (const name of ['ordres', 'order', 'orderss', 'Orders']) {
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
    ['orders-retry', 'ordres-retry'],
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

describe('unknown-topic for a topic that was created automatically', () => {
  const fetch = { type: 'fetched', client: fakeClient('billing'), partition: 0, offset: 0 } as const;

  function misspell(topic = 'ordres', intended = 'orders') {
    const cluster = new FakeCluster(unknownTopic);
    for (const name of [intended, topic]) cluster.createTopic(name);
    cluster.observe({ type: 'topicAutoCreated', topic, clientId: 'shop' });
    return cluster;
  }

  for (const [topic, intended] of [
    ['jobs', 'job'],
    ['job', 'jobs'],
    ['paymnts', 'payments'],
    ['newOrderPaid', 'new-order-paid'],
  ] as const) {
    it(`reports a producer of ${topic} instead of ${intended}, for a minute after its last message`, () => {
      const cluster = misspell(topic, intended);
      cluster.observe({ ...batch, client: shop, topic });
      assert.deepEqual(cluster.run(9), []);
      assert.partialDeepStrictEqual(cluster.run(1), [
        { subject: { role: 'producer', topic }, evidence: { similarTopic: intended } },
      ]);
      assert.deepEqual([cluster.run(49).length, cluster.run(1).length], [1, 0]);
    });
  }

  it('ends immediately when one of the two topics is deleted', () => {
    for (const index of [0, 1]) {
      const cluster = misspell();
      cluster.observe({ ...fetch, topic: 'ordres' });
      assert.equal(cluster.run(10).length, 1);
      cluster.topics.splice(index, 1);
      assert.deepEqual(cluster.run(), []);
    }
  });

  it('accepts a topic that has a producer and a consumer, also after the producer has exited', () => {
    const cluster = misspell();
    cluster.observe({ ...batch, client: shop, topic: 'ordres' });
    cluster.observe({ ...fetch, topic: 'ordres' });
    cluster.observe({ type: 'disconnected', client: shop });
    assert.deepEqual(cluster.run(10), []);
  });

  it('does not suggest an unused topic that was also created automatically', () => {
    const cluster = misspell();
    cluster.observe({ type: 'topicAutoCreated', topic: 'orders', clientId: 'other' });
    cluster.observe({ type: 'disconnected', client: shop });
    assert.deepEqual(cluster.run(10), []);
    cluster.observe({ ...fetch, topic: 'ordres' });
    assert.deepEqual(cluster.run(), []);
  });

  it('reports an unused topic only after its creator has exited, and only in its first minute', () => {
    const cluster = misspell();
    cluster.observe({ ...fetch, topic: 'orders' });
    cluster.observe({ type: 'disconnected', client: fakeClient('other') });
    assert.deepEqual(cluster.run(10), []);
    cluster.observe({ type: 'disconnected', client: shop });
    assert.deepEqual([cluster.run(49).length, cluster.run(1).length], [1, 0]);
  });
});

describe('unknown-topic for a missing topic', () => {
  const request = { topic: 'ordres', allowsTopicCreation: true };

  it('needs two errors and 10 s if a similar topic exists, and names the group', () => {
    for (const [errorCount, expected] of [
      [1, []],
      [2, ['consumer billing']],
    ] as const) {
      const cluster = new FakeCluster(unknownTopic);
      cluster.createTopic('orders');
      cluster.groups = [fakeGroup('billing', [{ ...fakeMember('shop'), subscription: ['ordres'] }])];
      reject(cluster, errorCount, request);
      assert.deepEqual(cluster.run(5), []);
      assert.deepEqual(
        cluster.run(5).map(({ subject }) => `${subject.role} ${subject.groupId}`),
        expected,
      );
    }
  });

  it('needs five errors of a producer without a similar topic', () => {
    const cluster = new FakeCluster(unknownTopic);
    reject(cluster, 4, request);
    assert.deepEqual(cluster.run(10), []);
    reject(cluster, 1, request);
    assert.equal(cluster.run()[0]?.subject.role, 'producer');
  });

  it('ignores one burst of errors, and errors of other requests', () => {
    const cluster = new FakeCluster(unknownTopic);
    const error = 'UNKNOWN_TOPIC_OR_PARTITION';
    for (let count = 0; count < 9; count++)
      cluster.observe({ type: 'rejected', client: shop, api: 'Metadata', error, ...request });
    reject(cluster, 6, { ...request, api: 'DeleteTopics' });
    reject(cluster, 6, { ...request, topic: undefined });
    assert.deepEqual(cluster.run(), []);
  });
});
