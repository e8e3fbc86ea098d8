/** Tests a failed Metadata request, an exhausted mutation quota, and a listed broker that is down. */
// @slow
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { probeConnection } from '../../../../src/client/probeConnection.ts';
import { zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { createTopicsApi } from '../../../../src/formats/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../../../src/formats/protocol/messages/deleteTopics.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { type ApiHandler, FakeBroker, handleApi } from '../fakeBroker.ts';

let broker: FakeBroker;
let client: ClusterClient;

async function start(...apis: readonly ApiHandler[]): Promise<void> {
  broker = await FakeBroker.start(...apis);
  client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
}

async function stop(): Promise<void> {
  await client.close();
  broker.close();
}

describe('a top-level error of Metadata', () => {
  afterEach(stop);

  const failWith = (...codes: number[]): ApiHandler =>
    handleApi(metadataApi, 13, () => {
      const errorCode = codes.shift();
      if (errorCode !== undefined) return { brokers: [], topics: [], errorCode };
      const metadata = broker.metadata('t');
      return { ...metadata, topics: metadata.topics.map((topic) => ({ ...topic, topicId: zeroUuid })) };
    });

  it('makes the client bootstrap again, if it requires that', async () => {
    await start(failWith(errorCodes.REBOOTSTRAP_REQUIRED));
    assert.deepEqual(
      (await client.metadata()).topics.map(({ name }) => name),
      ['t'],
    );
  });

  it('fails the call if it persists', async () => {
    await start(failWith(...Array<number>(10).fill(errorCodes.REBOOTSTRAP_REQUIRED)));
    await assert.rejects(client.metadata(), { name: 'REBOOTSTRAP_REQUIRED' });
  });

  it('fails the call if it is another error', async () => {
    await start(failWith(errorCodes.UNKNOWN_SERVER_ERROR));
    await assert.rejects(client.metadata(), { name: 'UNKNOWN_SERVER_ERROR' });
  });
});

describe('an exhausted mutation quota', () => {
  afterEach(stop);

  const topic = { name: 't', partitions: 1, replicationFactor: 1 };
  const throttled = errorCodes.THROTTLING_QUOTA_EXCEEDED;
  const createWith = (codes: number[]): ApiHandler =>
    handleApi(createTopicsApi, 6, () => ({
      throttleTimeMs: 1,
      topics: [{ name: 't', topicId: zeroUuid, errorCode: codes.shift() ?? -1, errorMessage: null }],
    }));

  it('delays the creation of a topic', async () => {
    const codes = [throttled, throttled, errorCodes.NONE];
    await start(createWith(codes));
    await client.createTopic(topic);
    assert.deepEqual(codes, []);
  });

  it('neither fails nor repeats a validation', async () => {
    const codes = [throttled, throttled];
    await start(createWith(codes));
    await client.createTopic(topic, { validateOnly: true });
    assert.equal(codes.length, 1);
  });

  it('repeats only the throttled deletions, and reports the errors of the others', async () => {
    const requests: (readonly string[])[] = [];
    const firstCodes = [errorCodes.NONE, errorCodes.TOPIC_DELETION_DISABLED, throttled];
    await start(
      handleApi(deleteTopicsApi, 5, ({ topicNames }) => {
        const codes = requests.push(topicNames) === 1 ? firstCodes : [];
        const responses = topicNames.map((name, index) => ({
          name,
          topicId: zeroUuid,
          errorCode: codes[index] ?? 0,
        }));
        return { throttleTimeMs: 1, responses };
      }),
    );
    await assert.rejects(client.deleteTopics(['a', 'b', 'c']), { name: 'TOPIC_DELETION_DISABLED' });
    assert.deepEqual(requests, [['a', 'b', 'c'], ['c']]);
  });
});

describe('a listed broker that refuses connections', () => {
  afterEach(stop);

  async function probe(listsOwnBroker: boolean, isBootstrapServer: boolean): Promise<readonly string[]> {
    const crashed = await FakeBroker.start();
    const { address } = crashed;
    const others = crashed.metadata('t').brokers.map((listed) => ({ ...listed, nodeId: 2 }));
    await start(
      handleApi(metadataApi, 7, () => {
        const metadata = broker.metadata('t');
        return { ...metadata, brokers: listsOwnBroker ? [...metadata.brokers, ...others] : others };
      }),
    );
    crashed.close();
    const bootstrapServers = isBootstrapServer ? [broker.address, address] : [broker.address];
    return (await probeConnection({ id: 'x', name: 'x', bootstrapServers })).map(({ kind }) => kind);
  }

  it('is down if the user has passed its address', async () => {
    assert.deepEqual(await probe(false, true), ['brokerDown']);
  });

  it('is down if another advertised address works', async () => {
    assert.deepEqual(await probe(true, false), ['brokerDown']);
  });

  it('advertises a wrong address if only the bootstrap server works', async () => {
    assert.deepEqual(await probe(false, false), ['advertised']);
  });
});
