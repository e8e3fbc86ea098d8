/**
 * Injected faults from an application's point of view. KafkaJS retries retriable errors, and an idempotent
 * producer writes no duplicates.
 */
import assert from 'node:assert/strict';
import type { KafkaError } from '../../../src/client/errors.ts';
import { bootstrapServers, healAll, injectFault, isEddy } from '../cluster.ts';
import {
  connectAdmin,
  connectConsumer,
  connectProducer,
  createTopic,
  readAll,
  texts,
} from '../kafkajs/clients.ts';
import { cleanUp, errorNames, eventually, expectFailure, unique } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';

describe('injected request faults', () => {
  const clean = cleanUp();
  const injectOnAllBrokers = async (fault: string): Promise<void> => {
    for (const [index] of bootstrapServers().entries()) await injectFault(index + 1, fault);
  };

  before(function skipUnlessEddy() {
    if (!isEddy()) this.skip();
  });

  afterEach(healAll);

  it('cause no duplicate when an idempotent producer retries after a lost response', async () => {
    const topic = await createTopic(clean);
    const producer = await connectProducer(clean, { idempotent: true });
    await injectOnAllBrokers('Produce drop-response 1');
    await producer.send({ topic, messages: [{ value: 'once' }] });
    await producer.send({ topic, messages: [{ value: 'last' }] });
    assert.deepEqual(texts(await readAll(clean, topic, 2)), ['once', 'last']);
  });

  it('cause a duplicate when a non-idempotent producer retries after a lost response', async () => {
    const topic = await createTopic(clean);
    const producer = await connectProducer(clean);
    await injectOnAllBrokers('Produce drop-response 1');
    await producer.send({ topic, messages: [{ value: 'twice' }] });
    assert.deepEqual(texts(await readAll(clean, topic, 2)), ['twice', 'twice']);
  });

  it('are retried if the error is retriable, and otherwise reach the application', async () => {
    const topic = await createTopic(clean);
    const producer = await connectProducer(clean);
    await injectOnAllBrokers('Produce NOT_ENOUGH_REPLICAS 1');
    await producer.send({ topic, messages: [{ value: 'at last' }] });
    await injectOnAllBrokers('Produce TOPIC_AUTHORIZATION_FAILED');
    const failure = await expectFailure(producer.send({ topic, messages: [{ value: 'never' }] }));
    assert.ok(errorNames(failure).includes('TOPIC_AUTHORIZATION_FAILED'), String(failure));
    await healAll();
    await producer.send({ topic, messages: [{ value: 'healed' }] });
    assert.deepEqual(texts(await readAll(clean, topic, 2)), ['at last', 'healed']);
  });

  it("make Eddy's producer report each retriable error and retry", async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const reasons: string[] = [];
    const onRetry = ({ name }: KafkaError) => void reasons.push(name);
    await injectOnAllBrokers('Produce NOT_ENOUGH_REPLICAS 1');
    for (const [offset, acks] of (['1', 'all'] as const).entries()) {
      const [sent] = await client.produce([{ topic, value: bytes(acks) }], { acks, onRetry });
      assert.deepEqual([sent?.offset, sent?.inSync, sent?.replicas], [offset, 3, 3]);
    }
    assert.deepEqual(reasons, ['NOT_ENOUGH_REPLICAS']);
  });

  it("do not fail topic creation or deletion in Eddy's client if only the response was lost", async () => {
    const client = openClient(clean);
    const topic = { name: unique('eddy.client.event.tested'), partitions: 1, replicationFactor: 1 };
    await injectOnAllBrokers('CreateTopics drop-response 1');
    await client.createTopic(topic);
    assert.match(String(await expectFailure(client.createTopic(topic))), /exists/);
    await injectOnAllBrokers('DeleteTopics drop-response 1');
    await client.deleteTopics([topic.name]);
  });

  it("make Eddy's producer fall back to non-idempotent writes if InitProducerId is not authorized", async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    await injectOnAllBrokers('InitProducerId CLUSTER_AUTHORIZATION_FAILED');
    for (const offset of [0, 1]) {
      assert.equal((await client.produce([{ topic, value: bytes('x') }]))[0]?.offset, offset);
    }
    const { items } = await client.admin.describeProducers([{ topic, partition: 0 }]);
    assert.deepEqual(items[0]?.producers, []);
  });

  it('make a member rejoin when its heartbeat is rejected', async () => {
    const topic = await createTopic(clean);
    const groupId = unique('faulty');
    const consumer = await connectConsumer(clean, { groupId, heartbeatInterval: 100, sessionTimeout: 6_000 });
    let joins = 0;
    consumer.on('consumer.group_join', () => {
      joins += 1;
    });
    await consumer.subscribe({ topic });
    await consumer.run({ eachMessage: async () => {} });
    await eventually('the first join', async () => (joins >= 1 ? true : undefined));
    await injectOnAllBrokers('Heartbeat REBALANCE_IN_PROGRESS 1');
    await eventually('another join', async () => (joins >= 2 ? true : undefined));
  });

  it('delay responses until the fault is removed', async () => {
    const topic = await createTopic(clean);
    const admin = await connectAdmin(clean);
    const measureMs = async (): Promise<number> => {
      const before = performance.now();
      await admin.fetchTopicOffsets(topic);
      return performance.now() - before;
    };
    await injectOnAllBrokers('ListOffsets delay=3000');
    assert.ok((await measureMs()) >= 2_990);
    await healAll();
    assert.ok((await measureMs()) < 2_990);
  });
});
