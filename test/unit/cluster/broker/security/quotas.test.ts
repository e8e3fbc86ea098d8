/** Tests quota resolution, throttle times and the muting of throttled connections. */
import assert from 'node:assert/strict';
import { BrokerConfigs } from '../../../../../src/cluster/broker/config/configs.ts';
import { alterQuotas } from '../../../../../src/cluster/broker/security/alterQuotas.ts';
import { ClientQuotaManager } from '../../../../../src/cluster/broker/security/clientQuotaManager.ts';
import {
  MutationQuotas,
  noMutationQuota,
} from '../../../../../src/cluster/broker/security/mutationQuotas.ts';
import { type QuotaEntity, Quotas } from '../../../../../src/cluster/broker/security/quotas.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { alterClientQuotasApi } from '../../../../../src/formats/protocol/messages/alterClientQuotas.ts';
import { createTopicsApi } from '../../../../../src/formats/protocol/messages/createTopics.ts';
import { fetchApi } from '../../../../../src/formats/protocol/messages/fetch.ts';
import { metadataApi } from '../../../../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../../../../src/formats/protocol/messages/produce.ts';
import { zeroUuid } from '../../../../../src/formats/protocol/schema.ts';
import { TestState } from '../controller/controllerState.ts';
import { createBatch, TestCluster } from '../testCluster.ts';

const key = 'producer_byte_rate';
const anna = { user: 'anna', clientId: 'app' };
const configs = new BrokerConfigs({});

/** Parses an entity such as `user=anna client-id=*`, where `*` is the default entity. */
function entity(text: string): QuotaEntity {
  return text.split(' ').map((part) => {
    const [entityType = '', name = ''] = part.split('=');
    return { entityType, entityName: name === '*' ? null : name };
  });
}

function quotas(values: Readonly<Record<string, number>>, rate: string = key): Quotas {
  const quotaStore = new Quotas();
  for (const [text, value] of Object.entries(values)) {
    quotaStore.replay({ entity: entity(text), key: rate, value, remove: false });
  }
  return quotaStore;
}

describe('quotas', () => {
  it('resolves from the most specific entity to the default', () => {
    const order = [
      'user=anna client-id=app',
      'client-id=* user=anna',
      'user=anna',
      'user=* client-id=app',
      'user=* client-id=*',
      'user=*',
      'client-id=app',
      'client-id=*',
    ];
    const all = quotas(Object.fromEntries(order.map((text, index) => [text, index + 1])));
    order.forEach((text, index) => {
      assert.equal(all.findLimit(key, anna)?.perSecond, index + 1, text);
      all.replay({ entity: entity(text), key, value: 0, remove: true });
    });
    assert.equal(all.findLimit(key, anna), undefined);
  });

  it('throttles a client until its rate is within the quota', () => {
    const manager = new ClientQuotaManager(quotas({ 'user=anna': 1_000 }), configs);
    const record = (bytes: number, now: number, clientId = 'a') =>
      manager.recordProduce({ user: 'anna', clientId }, bytes, now);
    assert.equal(record(10_000, 0), 0, 'a burst of ten seconds is allowed');
    assert.equal(record(2_000, 500), 1_500);
    assert.equal(record(0, 2_500, 'b'), 1_500, 'clients of a user share it');
    assert.equal(record(1_000, 20_000), 0, 'old samples expire');
    assert.equal(manager.recordProduce({ user: 'bert', clientId: 'a' }, 1e9, 0), 0);
  });

  it('caps the throttle time at the int32 maximum', () => {
    const test = TestCluster.started({ nodes: 1 });
    const client = test.client(1);
    test.createTopic('orders', [[1]], { 'max.message.bytes': '10000000' });
    const ops = [{ key, value: 1, remove: false }];
    client.request(alterClientQuotasApi, {
      entries: [{ entity: entity('client-id=test'), ops }],
      validateOnly: false,
    });
    test.advance(100);
    const partitionData = [{ index: 0, records: createBatch(['x'.repeat(3_000_000)], test.now) }];
    const topicData = [{ name: 'orders', topicId: zeroUuid, partitionData }];
    const body = { transactionalId: null, acks: 1, timeoutMs: 1000, topicData };
    assert.equal(client.request(produceApi, body, 12).throttleTimeMs, 2 ** 31 - 1);
  });

  it('stops tracking inactive clients', () => {
    const manager = new ClientQuotaManager(quotas({ 'client-id=*': 1_000 }), configs);
    for (let second = 0; second < 100; second += 1) {
      manager.recordProduce({ user: 'anna', clientId: `client-${second}` }, 1, second * 1_000);
      manager.recordProduce({ user: 'anna', clientId: 'stays' }, 1, second * 1_000);
    }
    assert.equal(manager.trackedKeyCount, 12);
  });

  for (const [what, text, op, errorCode] of [
    ['a rate of a user', 'user=anna', { key, value: 5 }, 0],
    ['a rate of an address', 'ip=127.0.0.1', { key: 'connection_creation_rate', value: 5 }, 0],
    ['an address with a user', 'ip=127.0.0.1 user=anna', { key, value: 5 }, 42],
    ['an unknown entity', 'group=a', { key, value: 5 }, 42],
    ['a user without a name', 'user=', { key, value: 5 }, 42],
    ['an unknown key', 'user=anna', { key: 'x', value: 5 }, 42],
    ['a fractional byte rate', 'user=anna', { key, value: 0.5 }, 42],
    ['the largest byte rate', 'user=anna', { key, value: 2 ** 63 }, 0],
    ['a byte rate beyond 64 bits', 'user=anna', { key, value: 1e19 }, 42],
    ['a fractional percentage', 'user=anna', { key: 'request_percentage', value: 0.5 }, 0],
    [
      'a connection rate beyond 32 bits',
      'ip=127.0.0.1',
      { key: 'connection_creation_rate', value: 2 ** 31 },
      42,
    ],
    ['a rate of zero', 'user=anna', { key, value: 0 }, 42],
  ] as const) {
    it(`${errorCode === 0 ? 'accepts' : 'rejects'} ${what}`, () => {
      const entries = [{ entity: entity(text), ops: [{ ...op, remove: false }] }];
      const { records, response } = alterQuotas(new TestState(), { entries, validateOnly: false });
      assert.deepEqual(
        [response.entries[0]?.errorCode, records.length],
        [errorCode, errorCode === 0 ? 1 : 0],
      );
    });
  }

  it('reports the throttle time and mutes the connection for that long', () => {
    const test = TestCluster.started({ nodes: 1 });
    test.createTopic('orders', [[1]]);
    const client = test.client(1);
    const ops = ['producer_byte_rate', 'consumer_byte_rate'].map((quotaKey) => ({
      key: quotaKey,
      value: 100,
      remove: false,
    }));
    const entries = [{ entity: entity('client-id=test'), ops }];
    assert.equal(
      client.request(alterClientQuotasApi, { entries, validateOnly: false }).entries[0]?.errorCode,
      0,
    );
    test.advance(100);
    const partitionData = [{ index: 0, records: createBatch(['x'.repeat(2_000)], test.now) }];
    const topicData = [{ name: 'orders', topicId: zeroUuid, partitionData }];
    const body = { transactionalId: null, acks: 1, timeoutMs: 1000, topicData };
    const before = test.now;
    const { throttleTimeMs, responses } = client.request(produceApi, body, 12);
    assert.equal(responses[0]?.partitionResponses[0]?.errorCode, 0);
    assert.ok(throttleTimeMs > 10_000 && test.now - before < 100, `${throttleTimeMs} ms`);
    const next = client.sendRequest(metadataApi, { topics: null });
    test.advance(throttleTimeMs - 200);
    assert.equal(next.response, undefined);
    test.advance(300);
    assert.notEqual(next.response, undefined);
  });

  it('returns empty Fetch responses while the client is throttled', () => {
    const test = TestCluster.started({ nodes: 1 });
    test.createTopic('orders', [[1]]);
    for (let batch = 0; batch < 2; batch += 1) test.produce(1, 'orders', ['x'.repeat(6_000)]);
    const client = test.client(1);
    setQuota(test, client, 'client-id=test', 'consumer_byte_rate', 1_000);
    const fetch = (fetchOffset: number, sessionEpoch = 0) => {
      const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 7_000 }];
      const topics = [{ topic: 'orders', topicId: zeroUuid, partitions }];
      return client.request(
        fetchApi,
        { maxWaitMs: 0, minBytes: 1, isolationLevel: 0, sessionEpoch, topics, forgottenTopicsData: [] },
        12,
      );
    };
    const first = fetch(0);
    assert.deepEqual([first.throttleTimeMs, first.responses.length], [0, 1]);
    assert.notEqual(first.sessionId, 0);
    const second = fetch(1);
    assert.deepEqual([second.responses, second.sessionId], [[], 0]);
    assert.ok(second.throttleTimeMs > 1_000 && second.throttleTimeMs < 4_000, `${second.throttleTimeMs} ms`);
    // As in Kafka, the first records count for eleven seconds, so the client can be throttled more than once.
    let next = second;
    for (const startMs = test.now; next.throttleTimeMs > 0; next = fetch(1)) {
      test.advance(next.throttleTimeMs);
      assert.ok(test.now - startMs < 14_000);
    }
    assert.equal(next.responses.length, 1);
  });

  it('allows a batch that is larger than the maximum burst', () => {
    const manager = new ClientQuotaManager(quotas({ 'user=anna': 10 }, 'consumer_byte_rate'), configs);
    assert.equal(manager.maxBurstBytes(anna), 100);
    assert.equal(manager.recordFetch(anna, 1_000, 0), 0);
    assert.equal(manager.recordFetch(anna, 1, 0), 90_100);
  });

  it('measures request quotas in percent of a thread, and throttles for at most one sample window', () => {
    const manager = new ClientQuotaManager(quotas({ 'user=anna': 1 }, 'request_percentage'), configs);
    assert.equal(manager.recordRequestTime(anna, 100, 0), 0, 'a burst of ten seconds is allowed');
    assert.equal(manager.recordRequestTime(anna, 5, 0), 500);
    assert.equal(manager.recordRequestTime(anna, 500, 2), 1_000);
  });

  it('counts the processing time of each request', () => {
    const test = TestCluster.started({ nodes: 1, processingClockMs: steppingClock(30) });
    const client = test.client(1);
    setQuota(test, client, 'client-id=test', 'request_percentage', 1);
    const throttleTimes = Array.from({ length: 5 }, () => {
      const { throttleTimeMs } = client.request(metadataApi, { topics: [] });
      test.advance(throttleTimeMs);
      return throttleTimeMs;
    });
    assert.equal(throttleTimes[0], 0);
    assert.equal(throttleTimes.at(-1), 1_000);
  });

  it('limits the connection rate per IP address', () => {
    const quotaStore = new Quotas();
    const [ip, baseRecord] = ['connection_creation_rate', { key: 'connection_creation_rate', remove: false }];
    quotaStore.replay({ ...baseRecord, entity: entity('ip=*'), value: 1 });
    quotaStore.replay({ ...baseRecord, entity: entity('ip=10.0.0.1'), value: 2 });
    assert.equal(quotaStore.findConnectionLimit('10.0.0.1')?.perSecond, 2, ip);
    const manager = new ClientQuotaManager(quotaStore, configs);
    const throttleTimes = Array.from({ length: 12 }, () => manager.recordConnection('127.0.0.1', 0));
    assert.deepEqual(throttleTimes, [...Array(10).fill(0), 1_000, 1_000]);
    assert.equal(manager.recordConnection('127.0.0.1', 11_000), 0);
  });

  it('admits a whole mutation while tokens remain, and then throttles (KIP-599)', () => {
    const quota = new MutationQuotas(quotas({ 'user=anna': 1 }, 'controller_mutation_rate'), configs);
    quota.forRequest(anna, true, 0).take(21);
    const throttled = quota.forRequest(anna, true, 5_000);
    assert.throws(() => throttled.take(1), { code: errorCodes.THROTTLING_QUOTA_EXCEEDED });
    assert.equal(throttled.throttleTimeMs, 5_000);
    const older = quota.forRequest(anna, false, 5_000);
    older.take(1);
    assert.equal(older.throttleTimeMs, 6_000, 'an older client is throttled without an error');
    quota.forRequest(anna, true, 11_000).take(1);
    assert.equal(quota.forRequest({ user: 'bert', clientId: 'app' }, true, 0), noMutationQuota);
  });

  it('applies mutation quotas to forwarded requests', () => {
    const test = TestCluster.started({ nodes: 3 });
    const client = test.client(1 + (test.controllerId % 3));
    setQuota(test, client, 'client-id=test', 'controller_mutation_rate', 1);
    const create = (name: string, version: number) => {
      const topics = [{ name, numPartitions: 12, replicationFactor: 1, assignments: [], configs: [] }];
      const response = client.request(createTopicsApi, { topics, timeoutMs: 1_000 }, version);
      test.advance(response.throttleTimeMs);
      return [response.topics[0]?.errorCode, response.throttleTimeMs > 0];
    };
    assert.deepEqual(create('a', 7), [0, false]);
    assert.deepEqual(create('b', 7), [errorCodes.THROTTLING_QUOTA_EXCEEDED, true]);
    assert.deepEqual(create('b', 5), [0, true]);
  });
});

function setQuota(
  test: TestCluster,
  client: ReturnType<TestCluster['client']>,
  entityText: string,
  rate: string,
  value: number,
): void {
  const entries = [{ entity: entity(entityText), ops: [{ key: rate, value, remove: false }] }];
  assert.equal(
    client.request(alterClientQuotasApi, { entries, validateOnly: false }).entries[0]?.errorCode,
    0,
  );
  test.advance(100);
}

/** Returns a clock that advances by `ms` on every read. */
function steppingClock(ms: number): () => number {
  let now = 0;
  return () => {
    now += ms;
    return now;
  };
}
