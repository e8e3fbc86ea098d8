/** Tests how the client handles broker and network failures during an operation. */
// @slow

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { mock } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { BrokerConnection } from '../../../src/client/connection/brokerConnection.ts';
import { inBackground } from '../../../src/client/connection/inBackground.ts';
import { GroupReader } from '../../../src/client/consume/groupReader.ts';
import { toKafkaError } from '../../../src/client/errors.ts';
import { encodeAssignment } from '../../../src/client/groups/consumerProtocol.ts';
import type { SendError } from '../../../src/client/produce/send/sendError.ts';
import { zeroUuid } from '../../../src/formats/protocol/bytes.ts';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { alterPartitionReassignmentsApi } from '../../../src/formats/protocol/messages/alterPartitionReassignments.ts';
import { createPartitionsApi } from '../../../src/formats/protocol/messages/createPartitions.ts';
import { createTopicsApi } from '../../../src/formats/protocol/messages/createTopics.ts';
import { deleteGroupsApi } from '../../../src/formats/protocol/messages/deleteGroups.ts';
import { deleteTopicsApi } from '../../../src/formats/protocol/messages/deleteTopics.ts';
import { describeGroupsApi } from '../../../src/formats/protocol/messages/describeGroups.ts';
import { describeQuorumApi } from '../../../src/formats/protocol/messages/describeQuorum.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { heartbeatApi } from '../../../src/formats/protocol/messages/heartbeat.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { joinGroupApi } from '../../../src/formats/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../../src/formats/protocol/messages/leaveGroup.ts';
import { listGroupsApi } from '../../../src/formats/protocol/messages/listGroups.ts';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import { metadataApi } from '../../../src/formats/protocol/messages/metadata.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../../src/formats/protocol/messages/offsetFetch.ts';
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import { syncGroupApi } from '../../../src/formats/protocol/messages/syncGroup.ts';
import { readBaseSequence, readProducerId } from '../../../src/formats/protocol/recordBatch.ts';
import { encodeBatch } from '../../../src/formats/protocol/records.ts';
import type { Api, Encodable } from '../../../src/formats/protocol/schema.ts';
import { type ApiHandler, FakeBroker, handleApi } from './fakeBroker.ts';

describe('ClusterClient failure handling', () => {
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

  it('returns metadata while the quorum does not respond, with an unknown controller', async () => {
    await connect(handleApi(describeQuorumApi, 0, () => undefined));
    const quorumRequest = client.admin.describeQuorum().catch(() => undefined);
    assert.equal((await client.metadata()).topics.length, 1);
    const { now } = Date;
    Date.now = () => now() + 6_000;
    try {
      const { controllerId, topics } = await client.metadata();
      assert.deepEqual([controllerId, topics.length], [-1, 1]);
    } finally {
      Date.now = now;
    }
    await client.close();
    await quorumRequest;
  });

  it('completes a topic deletion even if another client recreates the topic immediately', async () => {
    const [before, after] = ['AAAAAAAAAAAAAAAAAAAABw', 'AAAAAAAAAAAAAAAAAAAACA'];
    let topicId = before;
    let pollsAfterDeletion = 0;
    await connect(
      handleApi(metadataApi, 12, () => {
        if (topicId === after) pollsAfterDeletion++;
        const metadata = broker.metadata('t');
        return { ...metadata, topics: metadata.topics.map((topic) => ({ ...topic, topicId })) };
      }),
      handleApi(deleteTopicsApi, 5, () => {
        topicId = after;
        return { responses: [{ name: 't', topicId: zeroUuid, errorCode: 0, errorMessage: null }] };
      }),
    );
    await client.deleteTopics(['t']);
    assert.equal(pollsAfterDeletion, 1);
  });

  it('keeps working when the clock is set back', async () => {
    await connect(handleApi(listGroupsApi, 2, () => ({ errorCode: 0, groups: [] })));
    await client.groups();
    const { now } = Date;
    Date.now = () => now() - 3_600_000;
    try {
      assert.deepEqual(await client.groups(), []);
    } finally {
      Date.now = now;
    }
  });

  it('rejects reads after it is closed', async () => {
    await connect();
    await client.close();
    const handlers = { onRecords: () => undefined, onRecord: () => undefined, onError: () => undefined };
    await assert.rejects(client.read({ ranges: [] }, handlers), { name: 'CLOSED' });
    await assert.rejects(client.consume({ topics: ['t'], from: 'latest' }, handlers), { name: 'CLOSED' });
  });

  it('falls back to the listed state of a group that cannot be described', async () => {
    const listed = ['classic', 'secret', 'share', 'gone'].map((groupId) => ({
      groupId,
      protocolType: 'consumer',
      groupState: 'Stable',
      groupType: groupId === 'share' ? groupId : 'classic',
    }));
    const group = {
      errorCode: 0,
      groupState: 'Empty',
      protocolType: 'consumer',
      protocolData: '',
      members: [],
    };
    await connect(
      handleApi(listGroupsApi, 5, () => ({ errorCode: 0, groups: listed })),
      handleApi(offsetFetchApi, 9, () => ({ groups: [] })),
      handleApi(describeGroupsApi, 5, () => ({
        groups: [
          { ...group, groupId: 'classic' },
          { ...group, groupId: 'secret', errorCode: errorCodes.GROUP_AUTHORIZATION_FAILED, groupState: '' },
          { ...group, groupId: 'gone', errorCode: errorCodes.GROUP_ID_NOT_FOUND, groupState: '' },
        ],
      })),
    );
    assert.deepEqual(
      (await client.describeGroups()).map(({ groupId, state, failure }) => [groupId, state, failure?.name]),
      [
        ['classic', 'Empty', undefined],
        ['secret', 'Stable', 'GROUP_AUTHORIZATION_FAILED'],
        ['share', 'Stable', 'UNSUPPORTED'],
      ],
    );
  });

  it('reads every partition even if the first one fills the fetch response', async () => {
    const record = { key: null, value: Buffer.from('v') };
    await connect(
      handleApi(metadataApi, 7, () => broker.metadata('t', 3)),
      handleApi(fetchApi, 11, ({ topics }) => {
        const [first, ...others] = topics[0]?.partitions ?? [];
        const partitionDefaults = { errorCode: 0, highWatermark: 99, abortedTransactions: null };
        const full = encodeBatch({ baseOffset: first?.fetchOffset ?? 0, records: [record] });
        const partitions = [
          { ...partitionDefaults, partitionIndex: first?.partition ?? 0, records: full },
          ...others.map(({ partition }) => ({
            ...partitionDefaults,
            partitionIndex: partition,
            records: null,
          })),
        ];
        return { errorCode: 0, responses: [{ topic: 't', topicId: zeroUuid, partitions }] };
      }),
    );
    const read = new Set<number>();
    const ranges = [0, 1, 2].map((partition) => ({ topic: 't', partition, offset: 0, until: 5 }));
    const reader = await client.read(
      { ranges },
      {
        onRecords: async (records) => {
          for (const { partition } of records) read.add(partition);
          if (read.size === 3 || records.some(({ offset }) => offset === 4)) void reader.close();
        },
        onError: () => undefined,
      },
    );
    await reader.done;
    assert.deepEqual([...read].sort(), [0, 1, 2]);
  });

  it('retries the same offset if the leader does not have it yet', async () => {
    const fetchOffsets: number[] = [];
    const partition = { partitionIndex: 0, highWatermark: 10, abortedTransactions: null, records: null };
    const timestamps: Readonly<Record<string, number>> = { '-2': 0, '-1': 10 };
    await connect(
      handleApi(listOffsetsApi, 5, ({ topics }) => {
        const offset = timestamps[`${topics[0]?.partitions[0]?.timestamp}`] as number;
        return { topics: [{ name: 't', partitions: [{ partitionIndex: 0, errorCode: 0, offset }] }] };
      }),
      handleApi(fetchApi, 11, ({ topics }) => {
        fetchOffsets.push(topics[0]?.partitions[0]?.fetchOffset ?? -1);
        const errorCode = fetchOffsets.length === 1 ? errorCodes.OFFSET_OUT_OF_RANGE : 0;
        return {
          errorCode: 0,
          responses: [{ topic: 't', topicId: zeroUuid, partitions: [{ ...partition, errorCode }] }],
        };
      }),
    );
    const reader = await client.read(
      { ranges: [{ topic: 't', partition: 0, offset: 7 }] },
      { onRecords: () => undefined, onError: () => undefined },
    );
    while (fetchOffsets.length < 2) await new Promise(setImmediate);
    await reader.close();
    assert.deepEqual(fetchOffsets.slice(0, 2), [7, 7]);
  });

  it('reports which records were written when others in the same call were rejected', async () => {
    await connect(
      handleApi(metadataApi, 7, () => broker.metadata('t', 2)),
      handleApi(initProducerIdApi, 1, () => ({ errorCode: 0, producerId: 1, producerEpoch: 0 })),
      handleApi(produceApi, 8, ({ topicData }) => {
        const partitionResponses = (topicData[0]?.partitionData ?? []).map(({ index }) => {
          return { index, errorCode: index === 0 ? 0 : errorCodes.TOPIC_AUTHORIZATION_FAILED, baseOffset: 5 };
        });
        return { responses: [{ name: 't', topicId: '', partitionResponses }] };
      }),
    );
    const records = [0, 1].map((partition) => ({ topic: 't', partition, value: Buffer.from('v') }));
    await assert.rejects(client.produce(records), (error: SendError) => {
      const { name, acknowledged } = error;
      const written = acknowledged.flatMap((result) => (result ? [[result.partition, result.offset]] : []));
      assert.deepEqual([name, written], ['TOPIC_AUTHORIZATION_FAILED', [[0, 5]]]);
      return true;
    });
  });

  it('does not duplicate a record when another partition returns UNKNOWN_PRODUCER_ID', async () => {
    const written: string[] = [];
    let ids = 0;
    await connect(
      handleApi(metadataApi, 7, () => broker.metadata('t', 2)),
      handleApi(initProducerIdApi, 1, () => ({ errorCode: 0, producerId: ++ids, producerEpoch: 0 })),
      handleApi(produceApi, 8, ({ topicData }) => {
        const isFirst = written.length === 0;
        const partitionResponses = (topicData[0]?.partitionData ?? []).map(({ index, records }) => {
          const batch = records as Buffer;
          written.push(`${index}: producer ${readProducerId(batch, 0)}, ${readBaseSequence(batch, 0)}`);
          // Partition 0 has appended the batch but cannot acknowledge it yet.
          const errorsByPartition = [
            errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            errorCodes.UNKNOWN_PRODUCER_ID,
          ];
          return { index, errorCode: isFirst ? (errorsByPartition[index] as number) : 0, baseOffset: 0 };
        });
        return { responses: [{ name: 't', topicId: '', partitionResponses }] };
      }),
    );
    await client.produce([0, 1].map((partition) => ({ topic: 't', partition, value: Buffer.from('v') })));
    assert.deepEqual(written, [
      '0: producer 1, 0',
      '1: producer 1, 0',
      '0: producer 1, 0',
      '1: producer 2, 0',
    ]);
  });

  it('retries describing a group until a coordinator is available', async () => {
    let lookups = 0;
    await connect(
      handleApi(findCoordinatorApi, 2, () => {
        lookups++;
        return lookups === 1
          ? { errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE, nodeId: -1, host: '', port: -1 }
          : coordinator();
      }),
      handleApi(listGroupsApi, 5, () => ({ errorCode: 0, groups: [] })),
      handleApi(describeGroupsApi, 5, () => ({ groups: [] })),
      handleApi(offsetFetchApi, 9, () => ({ groups: [] })),
    );
    assert.deepEqual([(await client.describeGroup('g')).state, lookups], ['Dead', 2]);
  });

  it('finds the coordinator again if it moves while a group is described', async () => {
    let lookups = 0;
    await connect(
      handleApi(findCoordinatorApi, 2, () => {
        lookups++;
        return coordinator();
      }),
      handleApi(listGroupsApi, 5, () => ({ errorCode: 0, groups: [] })),
      handleApi(describeGroupsApi, 5, () => ({ groups: [] })),
      handleApi(offsetFetchApi, 9, () => {
        const errorCode = lookups === 1 ? errorCodes.NOT_COORDINATOR : 0;
        return { groups: [{ groupId: 'g', topics: [], errorCode }] };
      }),
    );
    assert.deepEqual([(await client.describeGroup('g')).state, lookups], ['Dead', 2]);
  });

  it("waits longer for a starting coordinator in a user's request than in a poll", async () => {
    let fetches = 0;
    await connect(
      handleApi(findCoordinatorApi, 2, coordinator),
      handleApi(listGroupsApi, 5, () => ({ errorCode: 0, groups: [] })),
      handleApi(describeGroupsApi, 5, () => ({ groups: [] })),
      handleApi(offsetFetchApi, 9, () => {
        const errorCode = ++fetches <= 16 ? errorCodes.NOT_COORDINATOR : 0;
        return { groups: [{ groupId: 'g', topics: [], errorCode }] };
      }),
    );
    await assert.rejects(
      inBackground(() => client.describeGroup('g')),
      { name: 'NOT_COORDINATOR' },
    );
    assert.equal((await client.describeGroup('g')).state, 'Dead');
  });

  it('does not describe a group again if the connection to its coordinator fails', async () => {
    let attempts = 0;
    await connect(
      handleApi(findCoordinatorApi, 2, coordinator),
      handleApi(listGroupsApi, 5, () => {
        attempts++;
        throw new Error('hangs up');
      }),
    );
    await assert.rejects(client.describeGroup('g'), { name: 'NETWORK' });
    assert.equal(attempts, 1);
  });

  it('finds the coordinator again if it moves during an offset reset', async () => {
    let lookups = 0;
    await connect(
      handleApi(findCoordinatorApi, 2, () => {
        lookups++;
        return coordinator();
      }),
      handleApi(offsetCommitApi, 6, () => {
        const errorCode = lookups === 1 ? errorCodes.NOT_COORDINATOR : 0;
        return { topics: [{ name: 't', topicId: zeroUuid, partitions: [{ partitionIndex: 0, errorCode }] }] };
      }),
    );
    const { failures } = await client.admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 1 }]);
    assert.deepEqual([lookups, failures], [2, []]);
  });

  describe('when the broker applies a request but disconnects before responding', () => {
    /** Returns a handler that closes the connection on the first call and responds to later calls. */
    function disconnectOnce<Response>(respond: () => Response): () => Response {
      let calls = 0;
      return () => {
        calls++;
        if (calls === 1) throw new Error('hangs up');
        return respond();
      };
    }

    it('completes createPartitions', async () => {
      const errorCode = errorCodes.INVALID_PARTITIONS;
      await connect(
        handleApi(metadataApi, 7, () => broker.metadata('t', 3)),
        handleApi(
          createPartitionsApi,
          1,
          disconnectOnce(() => ({
            results: [{ name: 't', errorCode, errorMessage: 'Topic already has 3.' }],
          })),
        ),
      );
      await client.admin.createPartitions('t', 3);
    });

    it('completes cancelReassignments', async () => {
      const partitions = [
        { partitionIndex: 0, errorCode: errorCodes.NO_REASSIGNMENT_IN_PROGRESS, errorMessage: null },
      ];
      await connect(
        handleApi(
          alterPartitionReassignmentsApi,
          0,
          disconnectOnce(() => ({
            errorCode: 0,
            errorMessage: null,
            responses: [{ name: 't', partitions }],
          })),
        ),
      );
      const { failures } = await client.admin.cancelReassignments([{ topic: 't', partition: 0 }]);
      assert.deepEqual(failures, []);
    });

    it('completes removeMembers', async () => {
      const member = { memberId: 'm', groupInstanceId: null };
      await connect(
        handleApi(findCoordinatorApi, 2, () => coordinator()),
        handleApi(
          leaveGroupApi,
          4,
          disconnectOnce(() => ({
            errorCode: 0,
            members: [{ ...member, errorCode: errorCodes.UNKNOWN_MEMBER_ID }],
          })),
        ),
      );
      assert.deepEqual(await client.admin.removeMembers('g', [{ memberId: 'm' }]), []);
    });

    it('completes deleteGroups', async () => {
      const errorCode = errorCodes.GROUP_ID_NOT_FOUND;
      await connect(
        handleApi(findCoordinatorApi, 2, () => coordinator()),
        handleApi(
          deleteGroupsApi,
          1,
          disconnectOnce(() => ({ results: [{ groupId: 'g', errorCode }] })),
        ),
      );
      assert.deepEqual([...(await client.admin.deleteGroups(['g']))], []);
    });

    it('completes createTopic even if the next metadata request fails', async () => {
      let name = 't';
      const describeNewTopic = disconnectOnce(() => broker.metadata('new'));
      await connect(
        handleApi(metadataApi, 7, () => (name === 'new' ? describeNewTopic() : broker.metadata(name))),
        handleApi(createTopicsApi, 4, () => {
          name = 'new';
          return { topics: [{ name, topicId: zeroUuid, errorCode: 0, errorMessage: null }] };
        }),
      );
      await client.createTopic({ name: 'new', partitions: 1, replicationFactor: 1 });
    });
  });

  function coordinator() {
    const [host = '', port = ''] = broker.address.split(':');
    return { errorCode: 0, nodeId: 1, host, port: Number(port) };
  }
});

describe('GroupReader with an unresponsive coordinator', () => {
  const requestedApis: string[] = [];
  let broker: FakeBroker;
  let reader: GroupReader;

  /** Joins a group on a broker that responds to every API except `silentApi`. */
  async function join(silentApi: Api, sessionTimeoutMs: number): Promise<void> {
    requestedApis.length = 0;
    const serveUnlessSilent = <A extends Api>(
      api: A,
      maxVersion: number,
      respond: () => Encodable<A['response']>,
    ): ApiHandler =>
      handleApi(api, maxVersion, () => {
        requestedApis.push(api.name);
        return api === silentApi ? undefined : respond();
      });
    const assignment = encodeAssignment([{ topic: 't', partitions: [0] }]);
    const member = { memberId: 'm', leader: '', protocolName: 'range', members: [] };
    const partitionResult = { partitionIndex: 0, errorCode: 0 };
    const batch = encodeBatch({ records: [{ timestamp: 0, key: null, value: null, headers: [] }] });
    broker = await FakeBroker.start(
      serveUnlessSilent(findCoordinatorApi, 2, () => {
        const [host = '', port = ''] = broker.address.split(':');
        return { errorCode: 0, nodeId: 1, host, port: Number(port) };
      }),
      serveUnlessSilent(joinGroupApi, 5, () => ({ errorCode: 0, generationId: 1, ...member })),
      serveUnlessSilent(syncGroupApi, 3, () => ({ errorCode: 0, assignment })),
      serveUnlessSilent(heartbeatApi, 3, () => ({ errorCode: 0 })),
      serveUnlessSilent(leaveGroupApi, 2, () => ({ errorCode: 0, members: [] })),
      serveUnlessSilent(offsetCommitApi, 7, () => ({
        topics: [{ name: 't', topicId: zeroUuid, partitions: [partitionResult] }],
      })),
      handleApi(offsetFetchApi, 5, () => ({
        errorCode: 0,
        topics: [{ name: 't', partitions: [{ ...partitionResult, committedOffset: 0, metadata: null }] }],
      })),
      handleApi(fetchApi, 11, ({ topics }) => {
        const records = topics[0]?.partitions[0]?.fetchOffset === 0 ? batch : null;
        const partitions = [{ ...partitionResult, highWatermark: 1, abortedTransactions: null, records }];
        return { errorCode: 0, responses: [{ topic: 't', topicId: zeroUuid, partitions }] };
      }),
    );
    const profile = { id: 'x', name: 'x', bootstrapServers: [broker.address] };
    reader = new GroupReader(
      { profile, groupId: 'g', topics: ['t'], clientId: 'c', from: 'earliest', sessionTimeoutMs },
      { onRecord: () => undefined, onError: () => undefined },
    );
  }

  async function until(name: string, count: number): Promise<void> {
    for (
      let attempt = 0;
      attempt < 500 && requestedApis.filter((apiName) => apiName === name).length < count;
      attempt++
    )
      await sleep(10);
    assert.equal(requestedApis.filter((apiName) => apiName === name).length, count);
  }

  afterEach(async () => {
    await reader.close();
    broker.close();
  });

  it('rejoins after the session timeout', async () => {
    await join(heartbeatApi, 300);
    await until('JoinGroup', 2);
  });

  it('retries FindCoordinator without waiting for the longer join timeout', async () => {
    await join(findCoordinatorApi, 300);
    await until('FindCoordinator', 2);
  });

  it('does not delay closing with queued commits', async () => {
    await join(offsetCommitApi, 1_200);
    await until('OffsetCommit', 3);
    await reader.close();
    // Only the commit in flight and the final commit are sent.
    assert.equal(requestedApis.filter((name) => name === 'OffsetCommit').length, 4);
  });
});

describe('ClusterClient with a broker that accepts connections but never responds', () => {
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket.on('error', () => undefined));
  });
  let client: ClusterClient;

  before((done) => {
    server.listen(0, '127.0.0.1', done);
  });

  beforeEach(() => {
    const { port } = server.address() as AddressInfo;
    const profile = { id: 'x', name: 'x', bootstrapServers: [`127.0.0.1:${port}`] };
    client = new ClusterClient({ profile });
  });

  after(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });

  it('times out the handshake after 10 s even if the request timeout is longer', async () => {
    const [host = '', port = ''] = client.profile.bootstrapServers[0]?.split(':') ?? [];
    mock.timers.enable({ apis: ['setTimeout'] });
    try {
      const options = { clientId: 'c', security: undefined, requestTimeoutMs: 60_000 };
      const { opened } = new BrokerConnection({ host, port: Number(port) }, options);
      await once(server, 'connection');
      const firstRequest = await once(sockets.at(-1) as Socket, 'data');
      assert.equal(firstRequest.length, 1);
      mock.timers.tick(10_000);
      const waiting = new Promise((resolve) => setImmediate(resolve, 'still waits'));
      await assert.rejects(Promise.race([opened, waiting]), {
        name: 'NETWORK',
        message: 'The broker did not respond to ApiVersions within 10 s.',
      });
    } finally {
      mock.timers.reset();
    }
  });

  it('can be closed while it reads', async () => {
    const handlers = { onRecords: () => undefined, onError: () => undefined };
    await client.read({ ranges: [{ topic: 't', partition: 0, offset: 0 }] }, handlers);
    await client.close();
  });

  it('can be closed while it joins a group', async () => {
    const handlers = { onRecord: () => undefined, onError: () => undefined };
    await client.consume({ groupId: 'g', topics: ['t'], from: 'latest' }, handlers);
    await client.close();
  });
});

describe('network errors', () => {
  it('maps various system error codes to NETWORK', () => {
    for (const code of ['ENETDOWN', 'EHOSTDOWN', 'EADDRNOTAVAIL', 'EAI_FAIL']) {
      assert.equal(toKafkaError(Object.assign(new Error('x'), { code })).name, 'NETWORK', code);
    }
  });

  it('lists the error of each address if a host has several', () => {
    const reasons = ['::1', '127.0.0.1'].map((host) => new Error(`connect ECONNREFUSED ${host}:9092`));
    const error = Object.assign(new AggregateError(reasons), { code: 'ECONNREFUSED' });
    const { name, message } = toKafkaError(error);
    assert.deepEqual(
      [name, message],
      ['NETWORK', 'connect ECONNREFUSED ::1:9092, connect ECONNREFUSED 127.0.0.1:9092'],
    );
  });
});
