/** The operations of Eddy's client that the explorer and the dashboard use. */
import assert from 'node:assert/strict';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import type { KafkaError } from '../../../src/client/errors.ts';
import { captureLog, isEddy, quorumVoters } from '../cluster.ts';
import { connectProducer } from '../kafkajs/clients.ts';
import { cleanUp, eventually, expectFailure, unique } from '../support.ts';
import { bytes, createTestTopic, openClient, read, text } from './clients.ts';

async function errorNameOf(action: Promise<unknown>): Promise<string> {
  return ((await expectFailure(action)) as KafkaError).name;
}

describe("Eddy's client", () => {
  const clean = cleanUp();

  it('describes brokers, topics, leaders and replicas in order', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 4);
    const cluster = await client.metadata();
    assert.deepEqual(
      cluster.brokers.map((broker) => broker.id),
      [1, 2, 3],
    );
    const controllers = quorumVoters().length > 0 ? quorumVoters() : [1, 2, 3];
    assert.ok(controllers.includes(cluster.controllerId), `controller ${cluster.controllerId}`);
    const described = cluster.topics.find(({ name }) => name === topic);
    assert.deepEqual(
      described?.partitions.map(({ partition }) => partition),
      [0, 1, 2, 3],
    );
    for (const partition of described?.partitions ?? []) {
      assert.ok(partition.leader > 0);
      assert.deepEqual(partition.replicas.toSorted(), [1, 2, 3]);
      assert.equal(partition.error, undefined);
    }
    assert.equal(cluster.topics.find(({ name }) => name === '__consumer_offsets')?.internal, true);
  });

  it('describes a topic with more partitions than fit on one page, and the topics after it', async function longTopic() {
    // Apache Kafka would need minutes for this.
    if (!isEddy()) this.skip();
    const client = openClient(clean);
    const [long, after] = [unique('many.a'), unique('many.b')];
    clean.defer(() => client.deleteTopics([long, after]));
    await client.createTopic({ name: long, partitions: 2_500, replicationFactor: 1 });
    await client.createTopic({ name: after, partitions: 2, replicationFactor: 1 });
    const { topics } = await client.metadata();
    const counts = topics.filter(({ name }) => name === long || name === after);
    assert.deepEqual(
      counts.map(({ name, partitions }) => [name, partitions.length]),
      [
        [long, 2_500],
        [after, 2],
      ],
    );
    assert.ok(counts[0]?.partitions.every(({ partition }, index) => partition === index));
    assert.equal((await client.offsets([long])).length, 2_500);
  });

  it('reports the same controller every time', async () => {
    const client = openClient(clean);
    const controllerIds = new Set<number>();
    for (let poll = 0; poll < 10; poll += 1) {
      controllerIds.add((await client.metadata()).controllerId);
    }
    assert.equal(controllerIds.size, 1, [...controllerIds].join(', '));
  });

  it('does not auto-create a topic when it consumes or lists offsets', async () => {
    const client = openClient(clean);
    const name = unique('nobody');
    assert.equal(
      await errorNameOf(client.consume({ topics: [name], from: 'earliest' }, noopHandlers)),
      'UNKNOWN_TOPIC_OR_PARTITION',
    );
    assert.deepEqual(await client.offsets([name]), []);
    const { topics } = await client.metadata();
    assert.equal(
      topics.some((topic) => topic.name === name),
      false,
    );
  });

  it('reports why a topic cannot be created or deleted', async () => {
    const client = openClient(clean);
    const name = await createTestTopic(clean, client, 1);
    const duplicate = { name, partitions: 1, replicationFactor: 1 };
    assert.equal(await errorNameOf(client.createTopic(duplicate)), 'TOPIC_ALREADY_EXISTS');
    assert.equal(
      await errorNameOf(client.createTopic({ ...duplicate, name: 'a b' })),
      'INVALID_TOPIC_EXCEPTION',
    );
    const many = { name: unique('many'), partitions: 1, replicationFactor: 9 };
    assert.equal(await errorNameOf(client.createTopic(many)), 'INVALID_REPLICATION_FACTOR');
    assert.equal(await errorNameOf(client.deleteTopics([unique('none')])), 'UNKNOWN_TOPIC_OR_PARTITION');
  });

  it('resolves createTopic and deleteTopics only when the metadata shows the change', async () => {
    const client = openClient(clean);
    const name = unique('short.lived');
    const isListed = async (): Promise<boolean> =>
      (await client.metadata()).topics.some((topic) => topic.name === name);
    await client.createTopic({
      name,
      partitions: 2,
      replicationFactor: 2,
      configs: { 'retention.ms': '60000' },
    });
    assert.equal(await isListed(), true);
    assert.deepEqual([...client.ownTopics], [name]);
    await client.deleteTopics([name]);
    assert.equal(await isListed(), false);
    assert.equal(client.ownTopics.size, 0);
  });

  it('round-trips keys, headers, tombstones, empty values and timestamps', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const sent = await client.produce([
      { topic, key: bytes('k'), value: bytes('v'), timestamp: 1_700_000_000_123 },
      { topic, partition: 0, key: bytes('k'), value: null },
      {
        topic,
        partition: 0,
        value: bytes(''),
        headers: [
          { key: 'trace', value: bytes('1') },
          { key: 'trace', value: bytes('2') },
        ],
      },
    ]);
    assert.deepEqual(
      sent,
      [0, 1, 2].map((offset) => ({ topic, partition: 0, offset, inSync: 3, replicas: 3 })),
    );
    const { records, waitForCount } = await read(clean, client, { topics: [topic], from: 'earliest' });
    await waitForCount(3);
    assert.deepEqual(
      records.map((record) => [text(record.key), text(record.value)]),
      [
        ['k', 'v'],
        ['k', null],
        [null, ''],
      ],
    );
    assert.equal(records[0]?.timestamp, 1_700_000_000_123);
    assert.deepEqual(
      records[2]?.headers.map((header) => [header.key, text(header.value)]),
      [
        ['trace', '1'],
        ['trace', '2'],
      ],
    );
    assert.deepEqual(await client.offsets([topic]), [{ topic, partition: 0, low: 0, high: 3 }]);
  });

  it('assigns keys to the same partitions as KafkaJS', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 7);
    const keys = Array.from({ length: 40 }, (_, index) => `order-${index}`);
    const eddyResults = await client.produce(
      keys.map((key) => ({ topic, key: bytes(key), value: bytes('eddy') })),
    );
    const producer = await connectProducer(clean);
    await producer.send({ topic, messages: keys.map((key) => ({ key, value: 'kafkajs' })) });
    const { records, waitForCount } = await read(clean, client, { topics: [topic], from: 'earliest' });
    await waitForCount(80);
    for (const [index, key] of keys.entries()) {
      const kafkaJsRecord = records.find(
        (record) => text(record.key) === key && text(record.value) === 'kafkajs',
      );
      assert.equal(kafkaJsRecord?.partition, eddyResults[index]?.partition, key);
    }
  });

  it('writes many records in order and without duplicates across several requests', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 3);
    const filler = 'x'.repeat(200);
    const records = Array.from({ length: 9_000 }, (_, index) => ({
      topic,
      value: bytes(`${index} ${filler}`),
    }));
    const sent = await Promise.all(
      [0, 1, 2].map((third) => client.produce(records.slice(third * 3_000, third * 3_000 + 3_000))),
    );
    assert.equal(new Set(sent.flat().map(({ partition, offset }) => `${partition}/${offset}`)).size, 9_000);
    const reading = await read(clean, client, { topics: [topic], from: 'earliest' });
    await reading.waitForCount(9_000);
    for (const partition of [0, 1, 2]) {
      const partitionRecords = reading.records.filter((record) => record.partition === partition);
      assert.ok(partitionRecords.length > 0, `nothing in partition ${partition}`);
      partitionRecords.forEach((record, index) => {
        assert.equal(record.offset, index);
      });
      const numbers = partitionRecords.map((record) => Number(text(record.value)?.split(' ')[0]));
      assert.deepEqual(
        numbers,
        numbers.toSorted((a, b) => a - b),
      );
    }
  });

  it('rejects an unknown partition and an oversized record', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    assert.equal(
      await errorNameOf(client.produce([{ topic, partition: 5, value: null }])),
      'UNKNOWN_TOPIC_OR_PARTITION',
    );
    const large = { topic, value: new Uint8Array(2_000_000) };
    assert.equal(await errorNameOf(client.produce([large])), 'MESSAGE_TOO_LARGE');
    assert.deepEqual(await client.produce([{ topic, value: bytes('after') }]), [
      { topic, partition: 0, offset: 0, inSync: 3, replicas: 3 },
    ]);
  });

  it('returns offsets and errors with acks=1, and neither with acks=0', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const expected = { topic, partition: 0, inSync: 3, replicas: 3 };
    assert.deepEqual(await client.produce([{ topic, value: bytes('one') }], { acks: '1' }), [
      { ...expected, offset: 0 },
    ]);
    const large = [{ topic, value: new Uint8Array(2_000_000) }];
    assert.equal(await errorNameOf(client.produce(large, { acks: '1' })), 'MESSAGE_TOO_LARGE');
    assert.deepEqual(await client.produce([{ topic, value: bytes('two') }], { acks: '0' }), [
      { ...expected, offset: -1 },
    ]);
    const { records, waitForCount } = await read(clean, client, { topics: [topic], from: 'earliest' });
    await waitForCount(2);
    assert.deepEqual(
      records.map((record) => text(record.value)),
      ['one', 'two'],
    );
    // With acks=0 there is no error response. The broker closes the connection, and the next send opens a new
    // one.
    captureLog(clean, /closed the connection .*: a request that expects no response failed/);
    await client.produce(large, { acks: '0' });
    assert.equal((await client.produce([{ topic, value: bytes('three') }]))[0]?.offset, 2);
  });

  it('consumes from the end or from a given offset without creating a group', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 2);
    const before = await client.groups();
    const produce = (partition: number, value: string) =>
      client.produce([{ topic, partition, value: bytes(value) }]);
    for (const value of ['a', 'b', 'c']) {
      await produce(1, value);
    }
    const latest = await read(clean, client, { topics: [topic], from: 'latest' });
    const fromOffset = await read(clean, client, {
      topics: [topic],
      from: 'earliest',
      partitions: [{ topic, partition: 1, offset: 2 }],
    });
    await produce(0, 'other partition');
    await produce(1, 'd');
    await latest.waitForCount(2);
    await fromOffset.waitForCount(2);
    assert.deepEqual(latest.records.map((record) => text(record.value)).toSorted(), ['d', 'other partition']);
    assert.deepEqual(
      fromOffset.records.map((record) => text(record.value)),
      ['c', 'd'],
    );
    assert.deepEqual(
      (await client.groups()).map((group) => group.groupId),
      before.map((group) => group.groupId),
    );
  });

  it('reports an offset that is out of range, and continues with the next new record', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    await client.produce([{ topic, value: bytes('a') }]);
    const partitions = [{ topic, partition: 0, offset: 500 }];
    const reading = await read(clean, client, { topics: [topic], from: 'earliest', partitions });
    await eventually(
      'OFFSET_OUT_OF_RANGE',
      () => reading.errors[0]?.name === 'OFFSET_OUT_OF_RANGE' || undefined,
    );
    await client.produce([{ topic, value: bytes('b') }]);
    await reading.waitForCount(1);
    assert.equal(text(reading.records[0]?.value ?? null), 'b');
  });

  it('stops consuming with an error when the topic is deleted', async () => {
    const client = openClient(clean);
    const name = unique('deleted');
    await client.createTopic({ name, partitions: 1, replicationFactor: 1 });
    const reading = await read(clean, client, { topics: [name], from: 'earliest' });
    await client.deleteTopics([name]);
    const ended = await eventually('the end', () => reading.errors.find((error) => !error.retriable), 20_000);
    assert.match(ended.message, new RegExp(name));
  });

  it('consumes as a group member, commits, and resumes from the committed offsets', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 3);
    const groupId = unique('readers');
    const produce = (value: string) =>
      client.produce([0, 1, 2].map((partition) => ({ topic, partition, value: bytes(value) })));
    await produce('first');
    const first = await read(clean, client, { groupId, topics: [topic], from: 'earliest' });
    await first.waitForCount(3);
    await first.consumption.close();
    const left = await client.describeGroup(groupId);
    assert.deepEqual(
      left.partitions.map(({ committed, lag, end, memberId }) => ({ committed, lag, end, memberId })),
      [0, 1, 2].map(() => ({ committed: 1, lag: 0, end: 1, memberId: undefined })),
    );
    assert.equal(left.state, 'Empty');
    await produce('second');
    const second = await read(clean, client, { groupId, topics: [topic], from: 'earliest' });
    await eventually(
      'no lag',
      async () => (await client.describeGroup(groupId)).partitions.every(({ lag }) => lag === 0) || undefined,
    );
    assert.deepEqual(
      second.records.map((record) => text(record.value)),
      ['second', 'second', 'second'],
    );
  });

  it('describes an unknown group as Dead', async () => {
    const group = await openClient(clean).describeGroup(unique('nobody'));
    assert.deepEqual([group.state, group.members, group.partitions], ['Dead', [], []]);
  });

  it('fails with NETWORK if no broker is reachable, and with CLOSED after close', async () => {
    const unreachable = new ClusterClient({
      profile: { id: 'x', name: 'x', bootstrapServers: ['127.0.0.1:1'] },
    });
    assert.equal(await errorNameOf(unreachable.metadata()), 'NETWORK');
    await unreachable.close();
    assert.equal(await errorNameOf(unreachable.metadata()), 'CLOSED');
  });
});

const noopHandlers = { onRecord: () => {}, onError: () => {} };
