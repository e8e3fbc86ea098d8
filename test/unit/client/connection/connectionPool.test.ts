/** Tests broken connections, API version negotiation and throttling. */
import assert from 'node:assert/strict';
import { type AddressInfo, createServer, Socket } from 'node:net';
import { mock } from 'node:test';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { BrokerConnection } from '../../../../src/client/connection/brokerConnection.ts';
import { parseBrokerAddress } from '../../../../src/client/connection/connectionPool.ts';
import { KafkaError } from '../../../../src/client/errors.ts';
import { zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { describeQuorumApi } from '../../../../src/formats/protocol/messages/describeQuorum.ts';
import { listGroupsApi } from '../../../../src/formats/protocol/messages/listGroups.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { offsetFetchApi } from '../../../../src/formats/protocol/messages/offsetFetch.ts';
import { produceApi } from '../../../../src/formats/protocol/messages/produce.ts';
import { shareGroupDescribeApi } from '../../../../src/formats/protocol/messages/shareGroupDescribe.ts';
import { streamsGroupDescribeApi } from '../../../../src/formats/protocol/messages/streamsGroupDescribe.ts';
import { decodeRecords } from '../../../../src/formats/protocol/records.ts';
import { type ApiHandler, FakeBroker, handleApi } from '../fakeBroker.ts';

describe('broker connection', () => {
  it('fails only the request if the connection is reset during authentication', async () => {
    const server = createServer((socket) => {
      socket.on('error', () => undefined);
      socket.once('data', () => socket.resetAndDestroy());
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    const sasl = { mechanism: 'PLAIN', username: 'me', password: 'secret' } as const;
    const profile = { id: 'x', name: 'x', bootstrapServers: [`127.0.0.1:${port}`], security: { sasl } };
    const client = new ClusterClient({ profile });
    // An unhandled socket error would crash the process. The test runner reports that as a failure.
    try {
      await assert.rejects(client.metadata(), KafkaError);
    } finally {
      await client.close();
      server.close();
    }
  });

  it('is not usable after the broker has ended it, even before the socket closes', async () => {
    const broker = await FakeBroker.start();
    const connect = mock.method(Socket.prototype, 'connect');
    const options = { clientId: 'x', security: undefined, requestTimeoutMs: 60_000 };
    const connection = new BrokerConnection(parseBrokerAddress(broker.address), options);
    const socket = connect.mock.calls[0]?.this as Socket;
    connect.mock.restore();
    await connection.opened;
    assert.equal(connection.isUsable, true);
    const isUsableAtEnd = new Promise((resolve) => {
      // Windows can report a reset instead of the end.
      for (const event of ['end', 'error']) socket.once(event, () => resolve(connection.isUsable));
    });
    broker.close();
    assert.equal(await isUsableAtEnd, false);
  });
});

describe('ClusterClient with different broker versions', () => {
  let broker: FakeBroker;
  let client: ClusterClient;

  async function connect(...apis: readonly ApiHandler[]): Promise<void> {
    broker = await FakeBroker.start(...apis);
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers: [broker.address] } });
  }

  afterEach(async () => {
    await client.close();
    broker.close();
  });

  it('uses the highest API version that both sides support', async () => {
    const versions: number[] = [];
    await connect(
      handleApi(listGroupsApi, 2, (_, version) => {
        versions.push(version);
        return {
          errorCode: 0,
          groups: [{ groupId: 'g', protocolType: 'consumer', groupState: '', groupType: '' }],
        };
      }),
    );
    assert.deepEqual(
      (await client.groups()).map(({ groupId }) => groupId),
      ['g'],
    );
    assert.deepEqual(versions, [2]);
  });

  it('marks a listed broker as unreachable until it responds again', async () => {
    const stoppedBroker = await FakeBroker.start();
    const groups = handleApi(listGroupsApi, 2, () => ({ errorCode: 0, groups: [] }));
    const port = Number(stoppedBroker.address.split(':')[1]);
    stoppedBroker.close();
    await connect(
      groups,
      handleApi(metadataApi, 7, () => {
        const response = broker.metadata('t');
        return { ...response, brokers: [...response.brokers, { nodeId: 2, host: '127.0.0.1', port }] };
      }),
    );
    const reachability = async () => {
      await client.groups();
      return (await client.metadata()).brokers.map(({ id, unreachable }) => [id, unreachable]);
    };
    assert.deepEqual(await reachability(), [
      [1, undefined],
      [2, true],
    ]);
    const restartedBroker = await FakeBroker.startAt(port, groups);
    try {
      assert.deepEqual(await reachability(), [
        [1, undefined],
        [2, undefined],
      ]);
    } finally {
      restartedBroker.close();
    }
  });

  for (const [age, oldVersion, newVersion] of [
    ['a newer', 2, 5],
    ['an older', 5, 2],
  ] as const) {
    it(`renegotiates versions when ${age} broker starts at the same address`, async () => {
      const versions: number[] = [];
      const listGroupsUpTo = (maxVersion: number): ApiHandler =>
        handleApi(listGroupsApi, maxVersion, (_, version) => {
          versions.push(version);
          return { errorCode: 0, groups: [] };
        });
      await connect(listGroupsUpTo(oldVersion));
      await client.groups();
      const port = Number(broker.address.split(':')[1]);
      broker.close();
      await assert.rejects(client.metadata(), { name: 'NETWORK' });
      broker = await FakeBroker.startAt(port, listGroupsUpTo(newVersion));
      assert.equal((await client.metadata()).topics.length, 1);
      await client.groups();
      assert.deepEqual(versions, [oldVersion, newVersion]);
    });
  }

  it('takes the controller from DescribeQuorum whenever the broker supports it', async () => {
    const noError = { errorCode: 0, errorMessage: null };
    const leader = { leaderId: 7, leaderEpoch: 3, highWatermark: 0, currentVoters: [], observers: [] };
    const topic = {
      topicName: '__cluster_metadata',
      partitions: [{ ...noError, ...leader, partitionIndex: 0 }],
    };
    const quorum = handleApi(describeQuorumApi, 0, () => {
      // Blocks the thread, as a busy machine does, for longer than a refresh waits for a known controller.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 400);
      return { ...noError, topics: [topic] };
    });
    await connect();
    const seen = [(await client.metadata()).controllerId];
    const port = Number(broker.address.split(':')[1]);
    for (const apis of [[quorum], []]) {
      broker.close();
      await assert.rejects(client.metadata(), { name: 'NETWORK' });
      broker = await FakeBroker.startAt(port, ...apis);
      seen.push((await client.metadata()).controllerId);
    }
    assert.deepEqual(seen, [1, 7, 1]);
  });

  it('waits for the throttle time before the next request', async () => {
    const times: number[] = [];
    await connect(
      handleApi(listGroupsApi, 2, () => {
        times.push(Date.now());
        return { throttleTimeMs: 120, errorCode: 0, groups: [] };
      }),
    );
    await client.groups();
    await client.groups();
    assert.ok((times[1] ?? 0) - (times[0] ?? 0) >= 100);
  });

  it('splits a batch that is too large in half and keeps the order', async () => {
    const appended: string[] = [];
    await connect(
      handleApi(produceApi, 8, ({ topicData }) => {
        const [partition] = topicData[0]?.partitionData ?? [];
        const values = Array.from(
          decodeRecords(partition?.records ?? Buffer.alloc(0)),
          ({ value }) => `${value}`,
        );
        const errorCode = values.length > 2 ? errorCodes.MESSAGE_TOO_LARGE : 0;
        const baseOffset = errorCode === 0 ? appended.push(...values) - values.length : -1;
        return {
          responses: [{ name: 't', topicId: '', partitionResponses: [{ index: 0, errorCode, baseOffset }] }],
        };
      }),
    );
    const records = ['a', 'b', 'c', 'd', 'e'].map((value) => ({ topic: 't', value: Buffer.from(value) }));
    const sent = await client.produce(records, { acks: '1' });
    assert.deepEqual([appended.join(''), sent.map(({ offset }) => offset)], ['abcde', [0, 1, 2, 3, 4]]);
  });

  it('reports once that the broker does not support Fetch, and stops', async () => {
    await connect();
    const errorNames: string[] = [];
    const reader = await client.read(
      { ranges: [{ topic: 't', partition: 0, offset: 0 }] },
      { onRecords: async () => undefined, onError: ({ name }) => errorNames.push(name) },
    );
    await reader.done;
    assert.deepEqual(errorNames, ['UNSUPPORTED']);
  });

  it('describes share groups and streams groups with their own APIs', async () => {
    const listed = ['share', 'streams'].map((groupType) => ({
      groupId: groupType,
      protocolType: groupType,
      groupState: 'Stable',
      groupType,
    }));
    const groupDefaults = { errorCode: 0, groupState: 'Stable', groupEpoch: 3, assignmentEpoch: 3 };
    const memberDefaults = { memberId: 'm', memberEpoch: 3, clientId: 'c', clientHost: '/127.0.0.1' };
    const tasks = (activeTasks: readonly { subtopologyId: string; partitions: readonly number[] }[]) => ({
      activeTasks,
      standbyTasks: [],
      warmupTasks: [],
    });
    const subtopologyDefaults = {
      repartitionSinkTopics: [],
      stateChangelogTopics: [],
      repartitionSourceTopics: [],
    };
    await connect(
      handleApi(listGroupsApi, 5, () => ({ errorCode: 0, groups: listed })),
      handleApi(offsetFetchApi, 9, () => ({ groups: [] })),
      handleApi(shareGroupDescribeApi, 1, () => {
        const topicPartitions = [{ topicId: zeroUuid, topicName: 't', partitions: [0] }];
        const member = { ...memberDefaults, subscribedTopicNames: ['t'], assignment: { topicPartitions } };
        const group = { ...groupDefaults, groupId: 'share', assignorName: 'simple', members: [member] };
        return { throttleTimeMs: 0, groups: [group] };
      }),
      handleApi(streamsGroupDescribeApi, 0, () => {
        const topology = {
          epoch: 1,
          subtopologies: [{ ...subtopologyDefaults, subtopologyId: '0', sourceTopics: ['t'] }],
        };
        const assignment = tasks([{ subtopologyId: '0', partitions: [0] }]);
        const streamsFields = {
          topologyEpoch: 1,
          processId: 'p',
          clientTags: [],
          taskOffsets: [],
          taskEndOffsets: [],
        };
        const member = {
          ...memberDefaults,
          ...streamsFields,
          assignment,
          targetAssignment: assignment,
          isClassic: false,
        };
        return {
          throttleTimeMs: 0,
          groups: [{ ...groupDefaults, groupId: 'streams', topology, members: [member] }],
        };
      }),
    );
    const groups = await client.describeGroups();
    assert.deepEqual(
      groups.map(({ groupId, type, state, members }) => [groupId, type, state, members[0]?.assignment]),
      ['share', 'streams'].map((kind) => [kind, kind, 'Stable', [{ topic: 't', partitions: [0] }]]),
    );
  });
});
