/** Tests the list of clients: its counters, errors, retention and limits. */

import assert from 'node:assert/strict';
import { getClientFamily } from '../../../../../src/cluster/diagnosis/clientFamily.ts';
import type { ClientProcess } from '../../../../../src/cluster/diagnosis/connections/clientProcess.ts';
import type { BatchSent } from '../../../../../src/cluster/diagnosis/events.ts';
import { ClientRegistry } from '../../../../../src/cluster/server/monitor/clientRegistry.ts';
import type { ErrorName } from '../../../../../src/formats/protocol/errors.ts';

const hourMs = 3_600_000;

function createRegistry(processes: readonly ClientProcess[] = []) {
  const topics = ['orders'];
  const registry = new ClientRegistry({
    listFetchedTopics: ({ clientId }) => (clientId === 'reader' ? ['orders', 'deleted'] : []),
    listTopicNames: () => topics,
    findProcess: (id) => processes[id - 1],
  });
  let connectionId = 0;
  const connect = (clientId: string, name = '', at = 0) => {
    const client = { connectionId: ++connectionId, clientId, family: getClientFamily(clientId, name) };
    registry.addConnection(client, { clientId, software: { name, version: name && '1.0' } }, at);
    const batch = {
      topic: 'orders',
      partition: 0,
      messageCount: 10,
      sizeBytes: 500,
      acks: -1,
      producerId: 7,
    };
    return {
      send: (changes: Partial<BatchSent> = {}) =>
        registry.observe({ type: 'batchSent', at, client, ...batch, ...changes }),
      reject: (api: string, error: ErrorName, topic?: string) =>
        registry.observe({ type: 'rejected', at, client, api, error, topic }),
      fetch: (offset: number) => registry.observe({ type: 'fetched', at, client, ...batch, offset }),
      receive: () =>
        registry.observe({ type: 'fetchCompleted', at, client, delivered: [{ ...batch, until: 11 }] }),
      join: () => registry.observe({ type: 'memberActive', at, client, groupId: 'billing', memberId: 'a' }),
      close: () => registry.observe({ type: 'disconnected', at, client }),
    };
  };
  const list = (now = 0) => registry.list(now).clients;
  return { registry, topics, connect, list };
}

describe('ClientRegistry', () => {
  it('combines the connections of a client, and separates libraries with the same client ID', () => {
    const { connect, list } = createRegistry();
    connect('shop', 'librdkafka').send();
    connect('shop', 'librdkafka').send({ acks: 1, producerId: -1 });
    connect('shop', 'apache-kafka-java');
    const [first, second] = list();
    assert.deepEqual([first?.library, first?.version, first?.connectionCount], ['librdkafka', '1.0', 2]);
    const totals = { messageCount: 20, batchCount: 2, sizeBytes: 1_000, messagesPerSecond: 4 };
    assert.deepEqual(first?.writes, [
      { topic: 'orders', ...totals, acks: 1, isIdempotent: false, lastSentAt: 0, isConnected: true },
    ]);
    assert.deepEqual([second?.family, second?.writes], ['java', []]);
  });

  it('records that an application has connected, even after it has left the list', () => {
    const { registry, connect } = createRegistry();
    connect('eddy', 'eddy');
    assert.equal(registry.list(0).hasSeenApplication, false);
    connect('reader').close();
    assert.equal(registry.list(2 * hourMs).hasSeenApplication, true);
  });

  it('reports a consumer without a group that started late, until it receives a message', () => {
    const { connect, list } = createRegistry();
    const [late, member] = [connect('a-late'), connect('b-member')];
    member.join();
    for (const consumer of [late, member]) consumer.fetch(10);
    connect('c-early').fetch(0);
    const listOffsets = () => list().map(({ lateStart }) => lateStart?.offset);
    assert.deepEqual(listOffsets(), [10, undefined, undefined]);
    late.receive();
    assert.deepEqual(listOffsets(), [undefined, undefined, undefined]);
  });

  it('separates the processes that publish with one client ID', () => {
    const { registry, connect } = createRegistry([1, 2, 3].map((id) => ({ id, pid: id })));
    const [shop, billing] = [connect('sarama'), connect('sarama'), connect('sarama')];
    shop.send({ messageCount: 30 });
    billing.send();
    billing.close();
    assert.deepEqual(
      registry
        .listPublishers(0)
        .map(({ process, topic, rate, isConnected }) => [process?.pid, topic, rate, isConnected]),
      [
        [3, undefined, 0, true],
        [1, 'orders', 6, true],
        [2, 'orders', 2, false],
      ],
    );
  });

  it('reports for each topic whether its publisher is connected, although the client ID is shared', () => {
    const { registry, topics, connect } = createRegistry();
    topics.push('payments');
    const [shop, billing] = [connect('kafkajs'), connect('kafkajs')];
    shop.send({ transactionalId: 'shop-1' });
    shop.send({ topic: 'deleted' });
    billing.send({ topic: 'payments' });
    billing.close();
    const common = { clientId: 'kafkajs', rate: 2, lastSentAt: 0 };
    assert.deepEqual(registry.listPublishers(0), [
      { ...common, topic: 'orders', isConnected: true, transactionalId: 'shop-1' },
      { ...common, topic: 'payments', isConnected: false, transactionalId: undefined },
    ]);
  });

  it('lists a connected application that has not published, but no idle client of Eddy', () => {
    const { registry, connect } = createRegistry();
    connect('shop');
    connect('eddy');
    assert.deepEqual(registry.listPublishers(0), [
      { clientId: 'shop', topic: undefined, rate: 0, isConnected: true },
    ]);
  });

  it('lists more topics of a publisher than the list of clients does', () => {
    const { registry, topics, connect, list } = createRegistry();
    const shop = connect('shop');
    for (let index = 0; index < 600; index++) {
      topics.push(`topic-${index}`);
      shop.send({ topic: `topic-${index}` });
    }
    assert.deepEqual([registry.listPublishers(0).length, list()[0]?.writes.length], [500, 50]);
  });

  it('lists each existing topic that a client fetches once', () => {
    const { connect, list } = createRegistry();
    connect('reader');
    connect('reader');
    assert.deepEqual(list()[0]?.reads, ['orders']);
  });

  it('reports a steady rate, which falls to 0 when the client stops', () => {
    const { connect, list } = createRegistry();
    const producer = connect('shop');
    for (let at = 0; at < 12_000; at += 100) producer.send({ at });
    assert.equal(list(12_000)[0]?.writes[0]?.messagesPerSecond, 100);
    assert.equal(list(22_000)[0]?.writes[0]?.messagesPerSecond, 0);
  });

  it('retains a disconnected publisher for an hour, but not a disconnected consumer', () => {
    const { connect, list } = createRegistry();
    const producer = connect('shop');
    producer.send();
    producer.close();
    connect('reader').close();
    assert.deepEqual(
      list(hourMs - 1).map(({ clientId, connectionCount }) => [clientId, connectionCount]),
      [['shop', 0]],
    );
    assert.deepEqual(list(hourMs), []);
    connect('shop', '', hourMs);
    assert.deepEqual(list(hourMs)[0]?.writes, []);
  });

  it('reports the last error, but not routine errors or a topic that was created afterwards', () => {
    const { connect, list, topics } = createRegistry();
    const producer = connect('shop');
    producer.reject('Produce', 'MESSAGE_TOO_LARGE', 'orders');
    producer.reject('JoinGroup', 'MEMBER_ID_REQUIRED');
    producer.reject('Metadata', 'UNKNOWN_TOPIC_OR_PARTITION', 'payments');
    assert.equal(list()[0]?.lastError?.topic, 'payments');
    topics.push('payments');
    assert.equal(list()[0]?.lastError?.error, 'MESSAGE_TOO_LARGE');
  });

  it("lists connected applications first, and Eddy's own clients last", () => {
    const { connect, list } = createRegistry();
    connect('eddy');
    const producer = connect('batch');
    producer.send();
    producer.close();
    connect('shop');
    assert.deepEqual(
      list().map(({ clientId }) => clientId),
      ['shop', 'batch', 'eddy'],
    );
  });

  it('limits the clients, their topics and the length of names', () => {
    const { registry, connect, list } = createRegistry();
    for (let index = 0; index < 1_000; index++) {
      const producer = connect(`job-${index}`);
      producer.send();
      producer.close();
    }
    assert.equal(list().length, 200);
    const producer = connect('a'.repeat(30_000));
    for (let index = 0; index < 1_000; index++) producer.send({ topic: `topic-${index}` });
    assert.deepEqual([list()[0]?.clientId.length, list()[0]?.writes.length], [249, 50]);
    for (let index = 0; index < 400; index++) connect(`reader-${index}`);
    assert.deepEqual([list().length, registry.list(0).omittedCount], [500, 101]);
  });

  it('disconnects a publisher although another process has its client ID', () => {
    const { connect, list } = createRegistry();
    const exited = connect('producer-1');
    exited.send();
    connect('producer-1').send({ topic: 'payments' });
    exited.close();
    const states = list()[0]?.writes.map(({ topic, isConnected }) => `${topic} ${isConnected}`);
    assert.deepEqual(states, ['orders false', 'payments true']);
  });

  it("reports an application's failed SASL handshake, but not the one of Eddy's connection test", () => {
    const { connect, list } = createRegistry();
    for (const clientId of ['shop', 'eddy']) connect(clientId).reject('SaslHandshake', 'ILLEGAL_SASL_STATE');
    assert.deepEqual(
      list().map(({ lastError }) => lastError?.api),
      ['SaslHandshake', undefined],
    );
  });
});
