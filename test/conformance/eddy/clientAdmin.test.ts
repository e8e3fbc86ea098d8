/** The admin API of Eddy's client: configs, partitions, records, offsets, the quorum and log directories. */
import assert from 'node:assert/strict';
import type { KafkaError } from '../../../src/client/errors.ts';
import type { PartitionInfo } from '../../../src/client/model.ts';
import { alterPartitionReassignmentsApi } from '../../../src/formats/protocol/messages/alterPartitionReassignments.ts';
import { isKafkaAtLeast, quorumVoters } from '../cluster.ts';
import { connectTo } from '../raw/connection.ts';
import { cleanUp, eventually, expectFailure, unique } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';

async function errorNameOf(action: Promise<unknown>): Promise<string> {
  return ((await expectFailure(action)) as KafkaError).name;
}

describe("Eddy's admin client", () => {
  const clean = cleanUp();

  it('describes topic configs with source, type, synonyms and documentation, and returns an error for an unknown topic', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const missing = unique('missing');
    await client.admin.alterTopicConfigs(topic, { set: { 'retention.ms': '60000' } });
    const { values, errors } = await client.admin.describeTopicConfigs([topic, missing], {
      documentation: true,
    });
    assert.deepEqual(
      [...errors].map(([name, error]) => [name, error.name]),
      [[missing, 'UNKNOWN_TOPIC_OR_PARTITION']],
    );
    const entries = values.get(topic) ?? [];
    const retention = entries.find(({ name }) => name === 'retention.ms');
    assert.equal(retention?.value, '60000');
    assert.equal(retention?.source, 'dynamic-topic');
    assert.equal(retention?.isDefault, false);
    assert.equal(retention?.type, 'long');
    assert.ok(
      retention?.synonyms.some(({ source, value }) => source === 'dynamic-topic' && value === '60000'),
    );
    assert.ok((retention?.documentation ?? '').length > 20);
    const policy = entries.find(({ name }) => name === 'cleanup.policy');
    assert.deepEqual([policy?.value, policy?.type, policy?.isDefault], ['delete', 'list', true]);
    const names = entries.map(({ name }) => name);
    assert.deepEqual(names, names.toSorted());
  });

  it('describes only the requested configs', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const { values } = await client.admin.describeTopicConfigs([topic], { names: ['retention.ms'] });
    assert.deepEqual(
      values.get(topic)?.map(({ name, documentation }) => [name, documentation]),
      [['retention.ms', undefined]],
    );
  });

  it('sets, deletes and validates topic configs', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const retention = async () => {
      const { values } = await client.admin.describeTopicConfigs([topic], { names: ['retention.ms'] });
      return values.get(topic)?.[0];
    };
    await client.admin.alterTopicConfigs(topic, { set: { 'retention.ms': '1000' } }, { validateOnly: true });
    assert.equal((await retention())?.isDefault, true);
    await client.admin.alterTopicConfigs(topic, { set: { 'retention.ms': '1000' } });
    assert.equal((await retention())?.value, '1000');
    await client.admin.alterTopicConfigs(topic, { delete: ['retention.ms'] });
    assert.equal((await retention())?.isDefault, true);
    assert.equal(
      await errorNameOf(client.admin.alterTopicConfigs(topic, { set: { 'retention.ms': 'soon' } })),
      isKafkaAtLeast(3) ? 'INVALID_CONFIG' : 'INVALID_REQUEST',
    );
  });

  it('elects the preferred leaders', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 3);
    const partitions = async () =>
      (await client.metadata()).topics.find(({ name }) => name === topic)?.partitions ?? [];
    const rotated = (await partitions()).map(({ partition, replicas: [first = 0, ...others] }) => ({
      partitionIndex: partition,
      replicas: [...others, first],
    }));
    assert.equal(rotated.length, 3);
    // With ZooKeeper, only the controller accepts this request, and any broker can be the controller.
    // A dedicated KRaft controller is not among the brokers, which forward the request to it.
    const { brokers, controllerId } = await client.metadata();
    const controller = brokers.find(({ id }) => id === controllerId) ?? brokers[0];
    const connection = await connectTo(clean, `${controller?.host}:${controller?.port}`);
    const topics = [{ name: topic, partitions: rotated }];
    const { errorCode } = await connection.request(alterPartitionReassignmentsApi, 0, { topics });
    assert.equal(errorCode, 0);
    const preferredLeaders = rotated.map(({ replicas }) => replicas[0]);
    // The brokers receive a change of the metadata after the controller has responded.
    const waitForMetadata = (description: string, select: (partition: PartitionInfo) => number | undefined) =>
      eventually(description, async () => {
        assert.deepEqual((await partitions()).map(select), preferredLeaders);
        return true;
      });
    await waitForMetadata('the new order of the replicas', ({ replicas }) => replicas[0]);
    const { items, failures } = await client.admin.electPreferredLeaders(topic);
    assert.deepEqual(failures, []);
    // The controller may have rebalanced the leaders in the meantime.
    assert.ok([0, 3].includes(items.length), `${items.length}`);
    await waitForMetadata('the preferred leaders', ({ leader }) => leader);
    assert.deepEqual(await client.admin.electPreferredLeaders(topic), { items: [], failures: [] });
  });

  it('describes broker configs, and returns an error for an unknown broker', async () => {
    const client = openClient(clean);
    const { values, errors } = await client.admin.describeBrokerConfigs([1, 2, 99]);
    assert.deepEqual([...values.keys()].toSorted(), [1, 2]);
    assert.deepEqual([...errors.keys()], [99]);
    assert.equal(values.get(2)?.find(({ name }) => name === 'broker.id' || name === 'node.id')?.value, '2');
  });

  it('alters cluster-wide and per-broker configs, and rejects invalid changes', async () => {
    const client = openClient(clean);
    const name = 'log.retention.ms';
    const value = async (): Promise<readonly (string | undefined)[]> => {
      const { values } = await client.admin.describeBrokerConfigs([1, 2], { names: [name] });
      return [1, 2]
        .flatMap((id) => values.get(id)?.[0])
        .map((entry) => entry && `${entry.source} ${entry.value}`);
    };
    const before = await value();
    clean.defer(() => client.admin.alterBrokerConfigs('all', { delete: [name] }));
    clean.defer(() => client.admin.alterBrokerConfigs(2, { delete: [name] }));
    const all = { set: { [name]: '700000000' } };
    await client.admin.alterBrokerConfigs('all', all, { validateOnly: true });
    assert.deepEqual(await value(), before);
    await client.admin.alterBrokerConfigs('all', all);
    await client.admin.alterBrokerConfigs(2, { set: { [name]: '800000000' } });
    await eventually('the new values', async () => {
      const [first, second] = await value();
      const reached = first === 'dynamic-default-broker 700000000' && second === 'dynamic-broker 800000000';
      return reached || undefined;
    });
    for (const set of [{ [name]: 'soon' }, { 'node.id': '9' }]) {
      assert.equal(await errorNameOf(client.admin.alterBrokerConfigs(1, { set })), 'INVALID_REQUEST');
    }
  });

  it('validates a topic without creating it', async () => {
    const client = openClient(clean);
    const topic = { name: unique('only.checked'), partitions: 1, replicationFactor: 1 };
    await client.createTopic(topic, { validateOnly: true });
    assert.equal(
      (await client.metadata()).topics.some(({ name }) => name === topic.name),
      false,
    );
    const bad = { ...topic, configs: { 'retention.ms': 'soon' } };
    assert.equal(await errorNameOf(client.createTopic(bad, { validateOnly: true })), 'INVALID_CONFIG');
  });

  it('adds partitions, and rejects a lower partition count', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const count = async () =>
      (await client.metadata()).topics.find(({ name }) => name === topic)?.partitions.length;
    await client.admin.createPartitions(topic, 3, { validateOnly: true });
    assert.equal(await count(), 1);
    await client.admin.createPartitions(topic, 3);
    assert.equal(await count(), 3);
    assert.equal(await errorNameOf(client.admin.createPartitions(topic, 2)), 'INVALID_PARTITIONS');
  });

  it('deletes records up to an offset or to the end, with a result for each partition', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 3);
    const records = [0, 1, 2].flatMap((partition) =>
      Array.from({ length: 5 }, () => ({ topic, partition, value: bytes('v') })),
    );
    await client.produce(records);
    const { items, failures } = await client.admin.deleteRecords([
      { topic, partition: 0, offset: 2 },
      { topic, partition: 1, offset: -1 },
      { topic, partition: 2, offset: 99 },
      { topic, partition: 7, offset: 1 },
    ]);
    assert.deepEqual(
      items.toSorted((a, b) => a.partition - b.partition),
      [
        { topic, partition: 0, lowWatermark: 2 },
        { topic, partition: 1, lowWatermark: 5 },
      ],
    );
    assert.deepEqual(
      failures
        .toSorted((a, b) => a.partition - b.partition)
        .map(({ partition, error }) => [partition, error.name]),
      [
        [2, 'OFFSET_OUT_OF_RANGE'],
        [7, 'UNKNOWN_TOPIC_OR_PARTITION'],
      ],
    );
  });

  it('lists offsets by timestamp, earliest, latest and max timestamp', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 2);
    const start = Date.now() - 100_000;
    for (const [index, delay] of [0, 20_000, 10_000].entries()) {
      await client.produce([{ topic, partition: 0, value: bytes(`${index}`), timestamp: start + delay }]);
    }
    const partitions = [0, 1].map((partition) => ({ topic, partition }));
    const offsetsAt = async (time: Parameters<typeof client.admin.offsetsForTimes>[1]) => {
      const { items, failures } = await client.admin.offsetsForTimes(partitions, time);
      assert.deepEqual(failures, []);
      return items.toSorted((a, b) => a.partition - b.partition).map((item) => [item.offset, item.timestamp]);
    };
    assert.deepEqual(await offsetsAt('earliest'), [
      [0, undefined],
      [0, undefined],
    ]);
    assert.deepEqual(await offsetsAt('latest'), [
      [3, undefined],
      [0, undefined],
    ]);
    assert.deepEqual(await offsetsAt(start + 5_000), [
      [1, start + 20_000],
      [undefined, undefined],
    ]);
    if (isKafkaAtLeast(3)) {
      assert.deepEqual(await offsetsAt('max-timestamp'), [
        [1, start + 20_000],
        [undefined, undefined],
      ]);
    } else {
      const { items, failures } = await client.admin.offsetsForTimes(partitions, 'max-timestamp');
      assert.deepEqual(
        [items, failures.map(({ error }) => error.name)],
        [[], ['UNSUPPORTED', 'UNSUPPORTED']],
      );
    }
    assert.deepEqual(await offsetsAt(start + 50_000), [
      [undefined, undefined],
      [undefined, undefined],
    ]);
    const { items } = await client.admin.offsetsForTimes(partitions.slice(0, 1), start);
    assert.equal(items[0]?.leaderEpoch, 0);
  });

  it('fails to describe the quorum of a ZooKeeper cluster', async function () {
    if (quorumVoters().length > 0) this.skip();
    const client = openClient(clean);
    assert.equal(await errorNameOf(client.admin.describeQuorum()), 'UNSUPPORTED');
  });

  it('describes the quorum', async function () {
    const voters = quorumVoters();
    if (voters.length === 0) this.skip();
    const client = openClient(clean);
    const quorum = await client.admin.describeQuorum();
    assert.deepEqual(
      quorum.voters.map(({ id }) => id),
      voters,
    );
    assert.deepEqual(
      quorum.observers.map(({ id }) => id),
      [1, 2, 3].filter((id) => !voters.includes(id)),
    );
    assert.ok(quorum.epoch > 0);
    assert.ok(quorum.highWatermark > 0);
    const leader = quorum.voters.find(({ id }) => id === quorum.leader);
    assert.equal(leader?.lag, 0);
    assert.ok(quorum.voters.every(({ logEndOffset }) => (logEndOffset ?? 0) > 0));
  });

  it('returns no ACLs if the cluster has no authorizer', async () => {
    assert.equal(await openClient(clean).admin.describeAcls(), undefined);
  });

  it('describes log directories and producers', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const empty = await createTestTopic(clean, client, 1);
    await client.produce([{ topic, partition: 0, value: bytes('x'.repeat(1_000)) }]);
    const { values, errors } = await client.admin.describeLogDirs([topic]);
    assert.equal(errors.size, 0);
    assert.deepEqual([...values.keys()].toSorted(), [1, 2, 3]);
    for (const dirs of values.values()) {
      const replicas = dirs.flatMap((dir) => dir.replicas);
      assert.deepEqual(
        replicas.map((replica) => [replica.topic, replica.partition, replica.future]),
        [[topic, 0, false]],
      );
      assert.ok((replicas[0]?.bytes ?? 0) > 1_000);
    }
    const producers = await client.admin.describeProducers([
      { topic, partition: 0 },
      { topic: empty, partition: 0 },
      { topic, partition: 5 },
    ]);
    const producersOf = (name: string) => producers.items.find((item) => item.topic === name)?.producers;
    assert.equal(producersOf(topic)?.length, 1);
    assert.equal(producersOf(topic)?.[0]?.lastSequence, 0);
    assert.equal(producersOf(topic)?.[0]?.transactionStart, undefined);
    assert.deepEqual(producersOf(empty), []);
    assert.deepEqual(
      producers.failures.map(({ partition, error }) => [partition, error.name]),
      [[5, 'UNKNOWN_TOPIC_OR_PARTITION']],
    );
  });
});
