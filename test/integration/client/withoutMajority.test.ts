/** Tests publishing while two of three embedded brokers are down, and cancelling a pending send. */
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { SendCancellation } from '../../../src/client/produce/send/sendCancellation.ts';
import type { SendError } from '../../../src/client/produce/send/sendError.ts';
import type { KafkaServer } from '../../../src/cluster/server/server.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import { hasRunningMajority } from '../../../src/services/clusters/embedded/majority.ts';
import { FakeBroker, handleApi } from '../../unit/client/fakeBroker.ts';
import { useFakeClock } from '../../unit/fakeClock.ts';

const value = Buffer.from('x');
const acknowledged = { index: 0, errorCode: 0, baseOffset: 5, logAppendTimeMs: -1, logStartOffset: 0 };

async function expectSendError(sending: Promise<unknown>): Promise<SendError> {
  return await sending.then(
    () => assert.fail('it was acknowledged'),
    (error: SendError) => error,
  );
}

describe('publishing without a majority', () => {
  let server: KafkaServer;
  let client: ClusterClient;

  beforeEach(async () => {
    const onFailure = (error: unknown): never => {
      throw error;
    };
    server = await startCluster(
      {
        ports: [0, 0, 0],
        autoCreateTopics: true,
        defaultPartitions: 3,
        defaultReplicationFactor: 3,
        memoryLimitMebibytes: 64,
        topics: [{ name: 't', partitions: 3 }],
      },
      { onFailure, log: () => {}, memoryChanged: () => {} },
    );
    const bootstrapServers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
    client = new ClusterClient({
      profile: { id: 'x', name: 'x', bootstrapServers },
      hasMajority: () => hasRunningMajority(server.nodes),
    });
  });

  afterEach(async () => {
    await client.close();
    await server.close();
  });

  for (const [when, hasPublished, isSameProcess] of [
    ['for the first message', false, true],
    ['after earlier messages', true, true],
    ['for the first message from another process', false, false],
    ['after earlier messages from another process', true, false],
  ] as const) {
    it(`fails with NO_MAJORITY on every partition, ${when}`, async () => {
      if (!isSameProcess) client = new ClusterClient({ profile: client.profile });
      const record = (partition: number) => ({ topic: 't', partition, value });
      if (hasPublished) await client.produce([0, 1, 2].map(record));
      server.killNode(2);
      server.killNode(3);
      for (const partition of [0, 1, 2]) {
        const { name, message } = await expectSendError(client.produce([record(partition)]));
        assert.equal(name, 'NO_MAJORITY');
        assert.match(message, /^No majority: /);
      }
      await server.startNode(2);
      const [sent] = await client.produce([record(1)]);
      assert.equal(sent?.partition, 1);
    });
  }

  it('accepts acks=1 for a partition whose leader is still running', async () => {
    await client.produce([0, 1, 2].map((partition) => ({ topic: 't', partition, value })));
    const { topics } = await client.metadata();
    const partition = topics.find(({ name }) => name === 't')?.partitions.find(({ leader }) => leader === 1);
    server.killNode(2);
    server.killNode(3);
    const records = [{ topic: 't', partition: partition?.partition, value }];
    assert.equal((await client.produce(records, { acks: '1' })).length, 1);
  });
});

describe('SendCancellation', () => {
  const clock = useFakeClock();

  it('cancels after 1.5 s without a majority, and resets the timer when the majority returns', async () => {
    let hasMajority = false;
    const send = new SendCancellation({
      signal: undefined,
      hasMajority: () => hasMajority,
      onCancel: () => {},
    });
    await clock.advance(1_250);
    hasMajority = true;
    await clock.advance(250);
    hasMajority = false;
    await clock.advance(1_499);
    send.throwIfCancelled();
    await clock.advance(1);
    assert.throws(() => send.throwIfCancelled(), { name: 'NO_MAJORITY' });
  });
});

describe('cancelling a send', () => {
  let broker: FakeBroker;
  let client: ClusterClient;
  let isSilent = true;
  const requests = new EventEmitter();

  beforeEach(async () => {
    isSilent = true;
    broker = await FakeBroker.start(
      handleApi(initProducerIdApi, 1, () => ({ errorCode: 0, producerId: 7, producerEpoch: 0 })),
      handleApi(produceApi, 7, () => {
        requests.emit('produce');
        return isSilent
          ? undefined
          : { responses: [{ name: 't', topicId: '', partitionResponses: [acknowledged] }] };
      }),
    );
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
  });

  afterEach(async () => {
    await client.close();
    broker.close();
  });

  it('cancels in-flight and queued sends immediately, and allows the next send', async () => {
    const [first, second] = [new AbortController(), new AbortController()];
    const records = [{ topic: 't', value }];
    const firstError = expectSendError(client.produce(records, { signal: first.signal }));
    const secondError = expectSendError(client.produce(records, { signal: second.signal }));
    await once(requests, 'produce');
    second.abort();
    assert.equal((await Promise.race([secondError, nextTurn()]))?.name, 'CANCELLED');
    first.abort();
    assert.equal((await Promise.race([firstError, nextTurn()]))?.name, 'CANCELLED');
    isSilent = false;
    assert.equal((await client.produce(records))[0]?.offset, 5);
  });

  it('does not start a send whose signal is already aborted', async () => {
    const error = await expectSendError(
      client.produce([{ topic: 't', value }], { signal: AbortSignal.abort() }),
    );
    assert.deepEqual([error.name, error.retriable], ['CANCELLED', false]);
  });
});
