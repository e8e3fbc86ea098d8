/**
 * Leader election and data loss when the last in-sync replica fails (KIP-966). These tests only run if the
 * test run controls the brokers. They rely on the fact that no broker is fenced while two of three are down,
 * because there is no majority.
 */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { createTopicsApi } from '../../src/formats/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../src/formats/protocol/messages/deleteTopics.ts';
import { describeTopicPartitionsApi } from '../../src/formats/protocol/messages/describeTopicPartitions.ts';
import { offsetForLeaderEpochApi } from '../../src/formats/protocol/messages/offsetForLeaderEpoch.ts';
import {
  bootstrapServers,
  canStopBrokers,
  crashBrokers,
  killBroker,
  startBroker,
  startBrokers,
  stopBroker,
} from './cluster.ts';
import { connectRaw, connectTo } from './raw/connection.ts';
import { fetchAll } from './raw/fetching.ts';
import { batchOf, decodeValues, describeTopic, produce, type RawTopic } from './raw/topics.ts';
import { restoreCluster, restoreTimeoutMs } from './restoreCluster.ts';
import { cleanUp, eventually, unique } from './support.ts';

/** The leader, ISR, eligible leader replicas (ELR) and last known ELR of a partition. */
interface LeadershipState {
  readonly leader: number;
  readonly isr: readonly number[];
  readonly elr: readonly number[];
  readonly lastKnown: readonly number[];
}

describe('when the last in-sync replica fails', function () {
  this.timeout(300_000);
  const clean = cleanUp();
  const createdTopics: string[] = [];

  before(function skipUnlessBrokersCanBeStopped() {
    if (!canStopBrokers()) this.skip();
  });

  afterEach(async function restoreAfterTest() {
    this.timeout(restoreTimeoutMs);
    await restoreCluster();
    await removeTopics();
  });

  for (const [how, takeDown] of [
    ['is killed', killBroker],
    ['is stopped', stopBroker],
  ] as const) {
    it(`has no leader while the only replica ${how}, and elects it again without data loss`, async () => {
      const topic = await createAssignedTopic([2]);
      await write(topic, 'a');
      await takeDown(2);
      await waitForState(topic, { leader: -1, isr: [], elr: [2], lastKnown: [2] });
      await startBroker(2);
      await waitForState(topic, { leader: 2, isr: [2], elr: [], lastKnown: [] });
      await write(topic, 'b');
      await assertValues(topic, ['a', 'b']);
      assert.equal(
        (await describePartition(topic)).leaderEpoch,
        2,
        'an epoch without a leader, and one with',
      );
    });
  }

  it('keeps a replica in the ELR while the ISR is below min.insync.replicas', async () => {
    const topic = await createAssignedTopic([1, 2], { 'min.insync.replicas': '2' });
    await stopBroker(2);
    await waitForState(topic, { leader: 1, isr: [1], elr: [2], lastKnown: [] });
    await startBroker(2);
    await waitForState(topic, { leader: 1, isr: [1, 2], elr: [], lastKnown: [] });
  });

  it('elects a cleanly stopped ELR member when the last ISR member crashes, and loses no committed record', async () => {
    const topic = await createAssignedTopic([2, 3], { 'min.insync.replicas': '2' });
    await write(topic, 'committed');
    await stopBroker(3);
    await waitForState(topic, { leader: 2, isr: [2], elr: [3], lastKnown: [] });
    await write(topic, 'only here', 1);
    await crashBrokers(2);
    await startBroker(3);
    await waitForState(topic, { leader: 3, isr: [3], elr: [2], lastKnown: [] });
    await startBroker(2);
    await waitForBothInSync(topic);
    await assertValues(topic, ['committed']);
  });

  it('removes a crashed replica from the ELR when it restarts, and waits for the last leader', async () => {
    const topic = await createAssignedTopic([2, 3], { 'min.insync.replicas': '2' });
    await write(topic, 'committed');
    await killBroker(3);
    await waitForState(topic, { leader: 2, isr: [2], elr: [3], lastKnown: [] });
    await write(topic, 'only here', 1);
    await crashBrokers(2);
    await startBroker(3);
    await waitForState(topic, { leader: -1, isr: [], elr: [2], lastKnown: [2] });
    await startBroker(2);
    await waitForState(topic, { leader: 2, isr: [2, 3], elr: [], lastKnown: [] });
    await assertValues(topic, ['committed', 'only here']);
  });

  it('survives a simultaneous crash of all brokers', async () => {
    const topic = await createAssignedTopic([1, 2, 3]);
    await write(topic, 'a');
    await crashBrokers(1, 2, 3);
    await startBrokers(1, 2, 3);
    await waitUntil(topic, ({ leader, isr, elr }) => leader !== -1 && isr.length === 3 && elr.length === 0);
    await write(topic, 'b');
    await assertValues(topic, ['a', 'b']);
  });

  it('loses unreplicated records in an unclean election, and truncates them on the former leader', async () => {
    const topic = await createAssignedTopic([2, 3], { 'unclean.leader.election.enable': 'true' });
    await write(topic, 'on both');
    // A stopped broker leaves the ISR before its last fetch completes, and could replicate the records that
    // the test must lose.
    await killBroker(3);
    await waitForState(topic, { leader: 2, isr: [2], elr: [], lastKnown: [] });
    await write(topic, 'lost');
    await write(topic, 'lost too');
    await crashBrokers(2);
    await startBroker(3);
    await waitForState(topic, { leader: 3, isr: [3], elr: [], lastKnown: [] });
    const unclean = await describePartition(topic);
    await write(topic, 'since');
    assert.deepEqual(await fetchEpochEnd(topic, unclean.leaderEpoch - 1), [0, 1]);
    await startBroker(2);
    await waitForBothInSync(topic);
    await assertValues(topic, ['on both', 'since']);
    await killBroker(3);
    await waitForState(topic, { leader: 2, isr: [2], elr: [], lastKnown: [] });
    await assertValues(topic, ['on both', 'since']);
    assert.deepEqual(await fetchEpochEnd(topic, 0), [0, 1]);
    assert.deepEqual(await fetchEpochEnd(topic, unclean.leaderEpoch), [unclean.leaderEpoch, 2]);
  });

  async function createAssignedTopic(
    replicas: readonly number[],
    configs: Record<string, string> = {},
  ): Promise<string> {
    const name = unique('conformance.last');
    const connection = await connectRaw(clean);
    const { topics } = await connection.request(createTopicsApi, 7, {
      topics: [
        {
          name,
          numPartitions: -1,
          replicationFactor: -1,
          assignments: [{ partitionIndex: 0, brokerIds: replicas }],
          configs: Object.entries(configs).map(([config, value]) => ({ name: config, value })),
        },
      ],
    });
    assert.equal(topics[0]?.errorCode, 0);
    createdTopics.push(name);
    return name;
  }

  /**
   * Deletes the test's topics. A partition with a single replica would disturb the next test that stops its
   * broker.
   */
  async function removeTopics(): Promise<void> {
    const connection = await connectAny();
    const topics = createdTopics.splice(0).map((name) => ({ name, topicId: zeroUuid }));
    await connection.request(deleteTopicsApi, 6, { topics, timeoutMs: 10_000 });
    connection.socket.destroy();
  }

  async function waitForState(topic: string, expected: LeadershipState): Promise<void> {
    let last: unknown;
    await waitUntil(topic, (state) => {
      last = state;
      return JSON.stringify(state) === JSON.stringify(expected);
    }).catch((error: unknown) => assert.deepEqual(last, expected, String(error)));
  }

  /**
   * Either broker may be the leader. Once broker 2 is in sync, the periodic preferred leader election can
   * choose it.
   */
  async function waitForBothInSync(topic: string): Promise<void> {
    await waitUntil(
      topic,
      ({ leader, isr, elr, lastKnown }) =>
        isr.includes(leader) && isr.join() === '2,3' && elr.length + lastKnown.length === 0,
    );
  }

  async function waitUntil(topic: string, isReached: (expected: LeadershipState) => boolean): Promise<void> {
    const check = async () =>
      isReached(toLeadershipState(await describePartition(topic))) ? true : undefined;
    await eventually(`the expected state of ${topic}`, check, 60_000);
  }

  async function describePartition(topic: string) {
    const connection = await connectAny();
    const topics = [{ name: topic }];
    const described = await connection.request(describeTopicPartitionsApi, 0, { topics });
    connection.socket.destroy();
    const [partition] = described.topics[0]?.partitions ?? [];
    assert.ok(partition !== undefined);
    return partition;
  }

  async function write(topic: string, value: string, acks = -1): Promise<void> {
    await eventually(`${value} in ${topic}`, async () => {
      const { connection, found } = await connectToLeader(topic);
      const { errorCode } = await produce(connection, found, batchOf([value]), acks);
      connection.socket.destroy();
      return errorCode === 0 ? true : undefined;
    });
  }

  /** Waits until the leader returns enough records, and asserts their values. */
  async function assertValues(topic: string, values: readonly string[]): Promise<void> {
    const fetched = await eventually(`${values.length} records`, async () => {
      // The preferred replica may take over at any time, so each attempt looks the leader up.
      const { connection, found } = await connectToLeader(topic);
      const all = decodeValues(await fetchAll(connection, found));
      connection.socket.destroy();
      return all.length >= values.length ? all : undefined;
    });
    assert.deepEqual(fetched, values);
  }

  /** Returns the leader epoch and end offset from OffsetForLeaderEpoch. */
  async function fetchEpochEnd(topic: string, leaderEpoch: number) {
    const { connection } = await connectToLeader(topic);
    const topics = [{ topic, partitions: [{ partition: 0, leaderEpoch, currentLeaderEpoch: -1 }] }];
    const response = await connection.request(offsetForLeaderEpochApi, 4, { replicaId: -1, topics });
    const [partition] = response.topics[0]?.partitions ?? [];
    return [partition?.leaderEpoch, partition?.endOffset];
  }

  async function connectToLeader(topic: string) {
    const found = await eventually(`a leader of ${topic}`, async (): Promise<RawTopic | undefined> => {
      const connection = await connectAny();
      const described = await describeTopic(connection, topic, 1);
      connection.socket.destroy();
      return described;
    });
    return { connection: await connectTo(clean, found.partitions[0]?.leader ?? ''), found };
  }

  /** Connects to the first broker that is reachable. */
  async function connectAny() {
    for (const address of bootstrapServers()) {
      const connection = await connectTo(clean, address).catch(() => undefined);
      if (connection !== undefined) return connection;
    }
    throw new Error('no broker is reachable');
  }
});

function toLeadershipState(partition: {
  readonly leaderId: number;
  readonly isrNodes: readonly number[];
  readonly eligibleLeaderReplicas: readonly number[] | null;
  readonly lastKnownElr: readonly number[] | null;
}): LeadershipState {
  return {
    leader: partition.leaderId,
    isr: [...partition.isrNodes].sort(),
    elr: [...(partition.eligibleLeaderReplicas ?? [])].sort(),
    lastKnown: partition.lastKnownElr ?? [],
  };
}
