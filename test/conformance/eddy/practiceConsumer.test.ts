/**
 * Practice consumers are real group members. Covers fewer, as many and more members than partitions, as well
 * as crashes, graceful leaves and static membership.
 */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import {
  type PracticeConsumer,
  type PracticeConsumerOptions,
  type PracticePhase,
  startPracticeConsumer,
} from '../../../src/client/consume/practiceConsumer.ts';
import type { GroupDetail } from '../../../src/client/model.ts';
import { isKafkaAtLeast } from '../cluster.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { bytes, createTestTopic, openClient, profile } from './clients.ts';

describe('practice consumers', () => {
  const clean = cleanUp();

  function start(
    overrides: Pick<PracticeConsumerOptions, 'groupId' | 'topics' | 'clientId'> &
      Partial<PracticeConsumerOptions>,
  ) {
    const consumer = startPracticeConsumer({
      profile: profile(),
      messagesPerSecond: 1_000,
      sessionTimeoutMs: 6_000,
      ...overrides,
    });
    clean.defer(() => consumer.close());
    return consumer;
  }

  function startGroup(
    size: number,
    groupId: string,
    topic: string,
    overrides: Partial<PracticeConsumerOptions> = {},
  ): readonly PracticeConsumer[] {
    return Array.from({ length: size }, (_, index) =>
      start({ groupId, topics: [topic], clientId: `practice-${index + 1}`, ...overrides }),
    );
  }

  /**
   * Waits until the group is stable with the given number of members. Returns each member's partition count,
   * sorted by client ID.
   */
  async function waitForPartitionCounts(
    client: ClusterService,
    groupId: string,
    members: number,
  ): Promise<readonly number[]> {
    const group = await eventually(
      `${members} members`,
      () => describeIfStable(client, groupId, members),
      30_000,
    );
    return group.members
      .toSorted((a, b) => (a.clientId < b.clientId ? -1 : 1))
      .map((member) => member.assignment.reduce((sum, { partitions }) => sum + partitions.length, 0));
  }

  async function describeIfStable(
    client: ClusterService,
    groupId: string,
    members: number,
  ): Promise<GroupDetail | undefined> {
    const group = await client.describeGroup(groupId);
    return group.state === 'Stable' && group.members.length === members ? group : undefined;
  }

  async function fill(
    client: ClusterService,
    topic: string,
    perPartition: number,
    partitions = 3,
  ): Promise<void> {
    const records = Array.from({ length: perPartition * partitions }, (_, index) => {
      return { topic, partition: index % partitions, value: bytes(`${index}`) };
    });
    await client.produce(records);
  }

  for (const [protocol, size, expected] of [
    ['classic', 1, [3]],
    ['classic', 3, [1, 1, 1]],
    ['classic', 5, [1, 1, 1, 0, 0]],
    ['consumer', 5, [1, 1, 1, 0, 0]],
  ] as const) {
    it(`share three partitions as ${expected.join(', ')} in a group of ${size} with the ${protocol} protocol`, async function () {
      if (protocol === 'consumer' && !isKafkaAtLeast(4)) this.skip();
      const client = openClient(clean);
      const topic = await createTestTopic(clean, client, 3);
      const groupId = unique('team');
      await fill(client, topic, 10);
      const consumers = startGroup(size, groupId, topic, { protocol });
      const counts = await waitForPartitionCounts(client, groupId, size);
      assert.deepEqual(
        counts.toSorted((a, b) => b - a),
        expected,
      );
      await eventually(
        'all processed',
        () => consumers.reduce((sum, { state }) => sum + state.processed, 0) >= 30 || undefined,
      );
      // The group is stable before its members have received their assignments.
      await eventually(
        'all assigned',
        () => consumers.every(({ state }) => state.phase !== 'joining') || undefined,
      );
      const phases = consumers.map(({ state }) => state.phase).toSorted();
      assert.deepEqual(phases, expected.map((share) => (share === 0 ? 'idle' : 'consuming')).toSorted());
      await eventually(
        'no lag',
        async () =>
          (await client.describeGroup(groupId)).partitions.every(({ lag }) => lag === 0) || undefined,
      );
    });
  }

  it('respect their rate limit, also after it changes', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 3);
    await fill(client, topic, 100);
    const [consumer] = startGroup(1, unique('paced'), topic, { messagesPerSecond: 0 });
    assert.ok(consumer);
    await eventually('consuming', () => consumer.state.phase === 'consuming' || undefined);
    // No event signals that nothing is processed.
    await sleep(500);
    assert.equal(consumer.state.processed, 0);
    const paced = Date.now();
    consumer.setMessagesPerSecond(50);
    await eventually('a hundred at 50/s', () => consumer.state.processed >= 100 || undefined, 60_000);
    assert.ok(Date.now() - paced > 1_800, `${consumer.state.processed} in ${Date.now() - paced} ms`);
    consumer.setMessagesPerSecond(5_000);
    await eventually('the rest', () => consumer.state.processed === 300 || undefined, 60_000);
  });

  it('are removed only after the session timeout when killed, and lose no messages', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 3);
    const groupId = unique('crash');
    const consumers = startGroup(3, groupId, topic, { messagesPerSecond: 40 });
    await waitForPartitionCounts(client, groupId, 3);
    await fill(client, topic, 200);
    await eventually('work', () => consumers.every(({ state }) => state.processed > 20) || undefined);
    const [victim, ...others] = consumers;
    assert.ok(victim);
    await victim.kill();
    const killed = Date.now();
    assert.equal(victim.state.phase, 'killed');
    assert.equal(
      (await client.describeGroup(groupId)).members.length,
      3,
      'the coordinator does not know yet',
    );
    assert.deepEqual((await waitForPartitionCounts(client, groupId, 2)).toSorted(), [1, 2]);
    assert.ok(Date.now() - killed > 4_000, `noticed after ${Date.now() - killed} ms`);
    for (const consumer of others) {
      consumer.setMessagesPerSecond(5_000);
    }
    await eventually(
      'no lag',
      async () => (await client.describeGroup(groupId)).partitions.every(({ lag }) => lag === 0) || undefined,
    );
    const processed = consumers.reduce((sum, { state }) => sum + state.processed, 0);
    assert.ok(processed >= 600, `${processed} of 600`);
  });

  for (const protocol of ['classic', 'consumer'] as const) {
    it(`commit their progress and leave the group immediately when closed (${protocol} protocol)`, async function () {
      if (protocol === 'consumer' && !isKafkaAtLeast(4)) this.skip();
      const client = openClient(clean);
      const topic = await createTestTopic(clean, client, 3);
      const groupId = unique('leave');
      const overrides = { protocol, messagesPerSecond: 100, sessionTimeoutMs: 60_000 };
      const [remaining] = startGroup(1, groupId, topic, overrides);
      assert.ok(remaining);
      await eventually(
        'all of it',
        () => remaining.state.assignment[0]?.partitions.length === 3 || undefined,
      );
      const phases = new Set<PracticePhase>();
      remaining.onChange(({ phase }) => phases.add(phase));
      const leaving = start({ groupId, topics: [topic], clientId: 'practice-2', ...overrides });
      await waitForPartitionCounts(client, groupId, 2);
      if (protocol === 'consumer')
        assert.deepEqual([...phases], ['consuming'], 'continues to consume the partitions that it retains');
      await fill(client, topic, 100);
      await eventually('work', () => leaving.state.processed > 20 || undefined);
      await leaving.close();
      assert.deepEqual(
        await waitForPartitionCounts(client, groupId, 1),
        [3],
        'long before its session would have ended',
      );
      await eventually(
        'no lag',
        async () =>
          (await client.describeGroup(groupId)).partitions.every(({ lag }) => lag === 0) || undefined,
      );
      assert.equal(remaining.state.processed + leaving.state.processed, 300, 'nothing twice');
    });
  }

  it('keep their partitions while stopped if they are static, and rejoin after removal (consumer protocol)', async function () {
    if (!isKafkaAtLeast(4)) this.skip();
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 2);
    const groupId = unique('static');
    const join = (instanceId: string): PracticeConsumer =>
      start({ groupId, topics: [topic], clientId: instanceId, protocol: 'consumer', instanceId });
    const partitionsOf = async (instanceId: string): Promise<readonly number[] | undefined> => {
      const group = await client.describeGroup(groupId);
      return group.members.find((member) => member.groupInstanceId === instanceId)?.assignment[0]?.partitions;
    };
    const [stopped] = [join('one'), join('two')];
    assert.deepEqual(await waitForPartitionCounts(client, groupId, 2), [1, 1]);
    const assigned = await partitionsOf('one');
    await stopped?.close();
    assert.deepEqual(await partitionsOf('one'), assigned);
    const restarted = join('one');
    await eventually('back', () => restarted.state.phase === 'consuming' || undefined);
    assert.deepEqual(restarted.state.assignment, [{ topic, partitions: assigned }]);

    const before = restarted.state.memberId;
    assert.deepEqual(await client.admin.removeMembers(groupId, [{ groupInstanceId: 'one' }]), []);
    const hasRejoined = async () => (await partitionsOf('one'))?.length === 1 || undefined;
    await eventually('a member again', hasRejoined, 30_000);
    await fill(client, topic, 5, 2);
    await eventually('it reads', () => restarted.state.processed === 5 || undefined);
    assert.equal(restarted.state.memberId, before);
  });

  it('wait for a topic that does not exist yet', async () => {
    const client = openClient(clean);
    const topic = unique('later');
    const [consumer] = startGroup(1, unique('early'), topic);
    assert.ok(consumer);
    await eventually('idle', () => consumer.state.phase === 'idle' || undefined);
    await client.createTopic({ name: topic, partitions: 3, replicationFactor: 1 });
    clean.defer(() => client.deleteTopics([topic]));
    await fill(client, topic, 5);
    await eventually('15 processed', () => consumer.state.processed === 15 || undefined, 20_000);
  });
});
