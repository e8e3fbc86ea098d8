/**
 * Quotas are obeyed: how long a client waits stands in the answers, and what it may not have yet it does not
 * get.
 */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../../src/protocol/bytes.ts';
import { alterClientQuotasApi } from '../../../src/protocol/messages/alterClientQuotas.ts';
import { createTopicsApi } from '../../../src/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../../src/protocol/messages/deleteTopics.ts';
import { fetchApi } from '../../../src/protocol/messages/fetch.ts';
import { metadataApi } from '../../../src/protocol/messages/metadata.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { connectRaw, type RawConnection } from './connection.ts';
import { fetchRequest, fetchVersion } from './fetching.ts';
import { ShareMember, shareGroup } from './shareMember.ts';
import { batchOf, connectLeader, createRawTopic, produce } from './topics.ts';

const quotaExceeded = 89;
/** What every connection of these tests calls itself. */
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

  it('a client that has used up its changes of topics is told so; an older one waits afterwards (KIP-599)', async () => {
    const connection = await connectRaw(clean);
    const names: string[] = [];
    // Once all are deleted, the controller has heard that there is no quota any more.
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

  it('a fetch beyond its quota brings nothing before its wait is over', async () => {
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

  it('what a share group takes beyond its quota waits as well', async () => {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    const member = await ShareMember.join(clean, await shareGroup(leader), topic);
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

  it('requests wait when they keep the broker busy for too long, at most a second each', async () => {
    const connection = await connectRaw(clean);
    await setQuota(thisClient, 'request_percentage', 0.001);
    const { throttleTimeMs } = await eventually('a throttled response', async () => {
      const response = await connection.request(metadataApi, 12, { topics: [] });
      return response.throttleTimeMs > 0 ? response : undefined;
    });
    assert.ok(throttleTimeMs <= 1_000, `${throttleTimeMs} ms`);
  });

  it('connections that are too many from an address are closed (KIP-612)', async () => {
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
