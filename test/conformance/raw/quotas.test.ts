/** Quota enforcement. Responses contain the throttle time, and throttled fetches return no records. */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../../src/formats/protocol/bytes.ts';
import { alterClientQuotasApi } from '../../../src/formats/protocol/messages/alterClientQuotas.ts';
import { createTopicsApi } from '../../../src/formats/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../../src/formats/protocol/messages/deleteTopics.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { connectRaw, type RawConnection } from './connection.ts';
import { fetchRequest, fetchVersion } from './fetching.ts';
import { createShareGroup, ShareMember } from './shareMember.ts';
import { batchOf, connectLeader, createRawTopic, produce } from './topics.ts';

const invalidRequest = 42;
const quotaExceeded = 89;
/** The quota entity that matches the client ID of all raw connections. */
const thisClient = ['client-id', 'conformance'] as const;

describe('quotas', () => {
  const clean = cleanUp();

  async function setQuota(entity: readonly [string, string], key: string, value: number): Promise<void> {
    const connection = await connectRaw(clean);
    const alter = async (remove: boolean): Promise<void> => {
      const [entityType, entityName] = entity;
      const entries = [{ entity: [{ entityType, entityName }], ops: [{ key, value, remove }] }];
      const response = await connection.request(alterClientQuotasApi, 1, { entries, validateOnly: false });
      assert.equal(response.entries[0]?.errorCode, 0);
    };
    await alter(false);
    clean.defer(() => alter(true));
  }

  it('must fit the type of their key', async () => {
    const connection = await connectRaw(clean);
    const validate = async (entityType: string, key: string, value: number) => {
      const entries = [{ entity: [{ entityType, entityName: null }], ops: [{ key, value, remove: false }] }];
      const response = await connection.request(alterClientQuotasApi, 1, { entries, validateOnly: true });
      return response.entries[0]?.errorCode;
    };
    assert.equal(await validate('user', 'producer_byte_rate', 2 ** 63), 0);
    assert.equal(await validate('user', 'producer_byte_rate', 1e19), invalidRequest);
    assert.equal(await validate('user', 'consumer_byte_rate', 1e19), invalidRequest);
    assert.equal(await validate('user', 'request_percentage', 1e19), 0);
    assert.equal(await validate('user', 'controller_mutation_rate', 0.5), 0);
    assert.equal(await validate('ip', 'connection_creation_rate', 2 ** 31 - 1), 0);
    assert.equal(await validate('ip', 'connection_creation_rate', 2 ** 31), invalidRequest);
  });

  it('reject topic creation above the mutation quota, and only throttle it in older versions (KIP-599)', async () => {
    const connection = await connectRaw(clean);
    const names: string[] = [];
    // When all topics are deleted, the controller has applied the removal of the quota.
    clean.defer(() =>
      eventually('topics are deleted', async () => {
        const topics = names.map((name) => ({ name, topicId: zeroUuid }));
        const { responses } = await connection.request(deleteTopicsApi, 6, { topics, timeoutMs: 10_000 });
        for (const { name, errorCode } of responses)
          if (errorCode === 0) names.splice(names.indexOf(name ?? ''), 1);
        return names.length === 0 ? true : undefined;
      }),
    );
    await setQuota(thisClient, 'controller_mutation_rate', 10);
    const create = async (version: number) => {
      const name = unique('conformance.quota');
      const topics = [{ name, numPartitions: 60, replicationFactor: 1, assignments: [], configs: [] }];
      const response = await connection.request(createTopicsApi, version, { topics, timeoutMs: 10_000 });
      const { errorCode } = response.topics[0] ?? {};
      if (errorCode === 0) names.push(name);
      return { errorCode, throttleTimeMs: response.throttleTimeMs };
    };
    const rejected = await eventually('a rejection', async () => {
      const response = await create(7);
      return response.errorCode === 0 ? undefined : response;
    });
    assert.equal(rejected.errorCode, quotaExceeded);
    assert.ok(rejected.throttleTimeMs > 0);
    const older = await create(5);
    assert.equal(older.errorCode, 0);
    assert.ok(older.throttleTimeMs > 0);
  });

  it('return an empty fetch response while the consumer is throttled', async () => {
    const topic = await createRawTopic(clean);
    const connection = await connectLeader(clean, topic);
    for (let batch = 0; batch < 3; batch += 1)
      await produce(connection, topic, batchOf(['x'.repeat(70_000)]));
    await setQuota(thisClient, 'consumer_byte_rate', 20_000);
    const fetch = async () => {
      const request = fetchRequest(topic, { maxBytes: 100_000, minBytes: 1, maxWaitMs: 1_000 });
      return connection.request(fetchApi, fetchVersion, request);
    };
    const throttled = await eventually('a throttled response', async () => {
      const response = await fetch();
      return response.throttleTimeMs > 0 ? response : undefined;
    });
    assert.deepEqual([throttled.errorCode, throttled.responses], [0, []]);
    await setQuota(thisClient, 'consumer_byte_rate', 1e9);
    await eventually('messages', async () => ((await fetch()).responses.length > 0 ? true : undefined));
  });

  it('throttle share fetches too', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const member = await ShareMember.join(clean, await createShareGroup(leader), topic);
    await setQuota(thisClient, 'consumer_byte_rate', 20_000);
    await eventually('a throttled response', async () => {
      await produce(leader, topic, batchOf(['x'.repeat(70_000)]));
      const { errorCode, throttleTimeMs, values } = await member.fetch();
      assert.equal(errorCode, 0);
      if (throttleTimeMs === 0) return undefined;
      assert.deepEqual(values, []);
      return true;
    });
    await setQuota(thisClient, 'consumer_byte_rate', 1e9);
    await member.leave();
  });

  it('throttle requests above request_percentage by at most one second each', async () => {
    const connection = await connectRaw(clean);
    await setQuota(thisClient, 'request_percentage', 0.001);
    const { throttleTimeMs } = await eventually('a throttled response', async () => {
      const response = await connection.request(metadataApi, 12, { topics: [] });
      return response.throttleTimeMs > 0 ? response : undefined;
    });
    assert.ok(throttleTimeMs <= 1_000, `${throttleTimeMs} ms`);
  });

  it('close connections above the creation rate of an IP address (KIP-612)', async () => {
    const first = await connectRaw(clean);
    await setQuota(['ip', '127.0.0.1'], 'connection_creation_rate', 1);
    const opened: RawConnection[] = [];
    await eventually('a connection that is closed', async () => {
      const connection = await connectRaw(clean);
      opened.push(connection);
      const closed = connection.closed.then(() => true);
      const served = connection.request(metadataApi, 12, { topics: [] }).then(
        () => undefined,
        () => closed,
      );
      return served;
    });
    assert.ok(opened.length > 1);
    assert.equal((await first.request(metadataApi, 12, { topics: [] })).throttleTimeMs, 0);
  });
});
