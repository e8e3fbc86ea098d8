/** Group administration and offset lookups with KafkaJS. */
import assert from 'node:assert/strict';
import { cleanUp, errorNames, eventually, expectFailure, unique } from '../support.ts';
import { collect, connectAdmin, connectConsumer, connectProducer, createTopic } from './clients.ts';
import { waitForStableGroup } from './groups.ts';

describe('KafkaJS admin: groups', () => {
  const clean = cleanUp();

  it('lists and describes an active group, and deletes it only when it is empty', async () => {
    const topic = await createTopic(clean, 3);
    const groupId = unique('conformance.group');
    const admin = await connectAdmin(clean);
    const consumer = await connectConsumer(clean, { groupId });
    await collect(consumer, topic);
    await waitForStableGroup(admin, groupId, topic, 1);
    const listed = (await admin.listGroups()).groups.find((group) => group.groupId === groupId);
    assert.deepEqual(listed, { groupId, protocolType: 'consumer' });
    const [described] = (await admin.describeGroups([groupId])).groups;
    assert.equal(described?.protocolType, 'consumer');
    assert.equal(described?.protocol, 'RoundRobinAssigner');
    assert.equal(described?.members[0]?.clientId, 'conformance');
    assert.equal(described?.members[0]?.clientHost, '/127.0.0.1');
    const failure = await expectFailure(admin.deleteGroups([groupId]));
    assert.deepEqual(groupErrors(failure), ['NON_EMPTY_GROUP']);
    await consumer.disconnect();
    assert.equal((await admin.describeGroups([groupId])).groups[0]?.state, 'Empty');
    await admin.deleteGroups([groupId]);
    assert.ok(!(await admin.listGroups()).groups.some((group) => group.groupId === groupId));
    assert.deepEqual(groupErrors(await expectFailure(admin.deleteGroups([groupId]))), ['GROUP_ID_NOT_FOUND']);
  });

  it('describes an unknown group as Dead', async () => {
    const admin = await connectAdmin(clean);
    const groupId = unique('conformance.group');
    const [described] = (await admin.describeGroups([groupId])).groups;
    assert.equal(described?.state, 'Dead');
    assert.deepEqual(described?.members, []);
  });

  it('sets, fetches and resets the offsets of an empty group', async () => {
    const topic = await createTopic(clean, 2);
    const groupId = unique('conformance.group');
    const admin = await connectAdmin(clean);
    const producer = await connectProducer(clean);
    const messages = Array.from({ length: 10 }, (_, index) => ({ value: `${index}`, partition: index % 2 }));
    await producer.send({ topic, messages });
    const committed = async () => {
      const [entry] = await admin.fetchOffsets({ groupId, topics: [topic] });
      const sorted = [...(entry?.partitions ?? [])].sort((a, b) => a.partition - b.partition);
      return sorted.map(({ offset }) => offset);
    };
    assert.deepEqual(await committed(), ['-1', '-1'], 'nothing committed yet');
    await admin.setOffsets({
      groupId,
      topic,
      partitions: [
        { partition: 0, offset: '3' },
        { partition: 1, offset: '1' },
      ],
    });
    assert.deepEqual(await committed(), ['3', '1']);
    await admin.resetOffsets({ groupId, topic, earliest: false });
    const [latest] = await admin.fetchOffsets({ groupId, topics: [topic], resolveOffsets: true });
    assert.deepEqual(
      latest?.partitions.map(({ offset }) => offset),
      ['5', '5'],
    );
  });

  it('fails to set the offsets of a group with members', async () => {
    const topic = await createTopic(clean);
    const groupId = unique('conformance.group');
    const admin = await connectAdmin(clean);
    await collect(await connectConsumer(clean, { groupId }), topic);
    await waitForStableGroup(admin, groupId, topic, 1);
    const partitions = [{ partition: 0, offset: '0' }];
    await expectFailure(admin.setOffsets({ groupId, topic, partitions }));
  });
});

describe('KafkaJS admin: offsets of a topic', () => {
  const clean = cleanUp();

  it('returns the start and end offset of every partition', async () => {
    const topic = await createTopic(clean, 2);
    const admin = await connectAdmin(clean);
    const producer = await connectProducer(clean);
    await producer.send({ topic, messages: [...'abc'].map((value) => ({ value, partition: 1 })) });
    const offsets = await eventually('offsets', async () => {
      const response = await admin.fetchTopicOffsets(topic);
      return response.length === 2 ? response : undefined;
    });
    assert.deepEqual(
      [...offsets].sort((a, b) => a.partition - b.partition).map(({ low, high }) => ({ low, high })),
      [
        { low: '0', high: '0' },
        { low: '0', high: '3' },
      ],
    );
  });

  it('returns the first offset at or after a timestamp, or else the end offset', async () => {
    const topic = await createTopic(clean);
    const admin = await connectAdmin(clean);
    const producer = await connectProducer(clean);
    for (const second of [1, 2, 3, 4]) {
      const messages = [0, 500].map((ms) => ({ value: 'x', timestamp: String(second * 1000 + ms) }));
      await producer.send({ topic, messages });
    }
    const offsetAt = async (timestamp: number) =>
      (await admin.fetchTopicOffsetsByTimestamp(topic, timestamp))[0]?.offset;
    assert.equal(await offsetAt(1), '0');
    assert.equal(await offsetAt(2000), '2');
    assert.equal(await offsetAt(2001), '3', 'inside a batch');
    assert.equal(await offsetAt(4500), '7');
    assert.equal(await offsetAt(4501), '8', 'after the last record, KafkaJS returns the end offset');
  });
});

/** Returns the error names of a failed DeleteGroups request, which KafkaJS reports per group. */
function groupErrors(failure: Error): readonly string[] {
  const { groups } = failure as Error & { readonly groups?: readonly { readonly error?: unknown }[] };
  return (groups ?? []).flatMap((group) => errorNames(group.error));
}
