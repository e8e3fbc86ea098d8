/** Cloning a topic: the copied data and errors. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../src/base/localizer.ts';
import { cloneTopic } from '../../../src/client/admin/cloneTopic.ts';
import { type ClusterTopic, planClone } from '../../../src/client/admin/planClone.ts';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import type { KafkaError } from '../../../src/client/errors.ts';
import { cleanUp, expectFailure, unique } from '../support.ts';
import { bytes, createTestTopic, openClient, read, text } from './clients.ts';

describe('cloning a topic', () => {
  const clean = cleanUp();

  function createTarget(client: ClusterService): ClusterTopic {
    const topic = unique('cloned');
    clean.defer(() => client.deleteTopics([topic]));
    return { service: client, registry: undefined, topic };
  }

  it('preserves partitions, keys, values, headers, timestamps and config overrides', async () => {
    const [client, other] = [openClient(clean), openClient(clean)];
    const topic = await createTestTopic(clean, client, 3, 2);
    await client.admin.alterTopicConfigs(topic, { set: { 'max.message.bytes': '20000' } });
    const timestamp = Date.now() - 5_000;
    const sent = Array.from({ length: 300 }, (_, index) => ({
      topic,
      partition: index % 3,
      key: index % 5 === 0 ? undefined : bytes(`k${index}`),
      value: index % 7 === 0 ? null : bytes('x'.repeat(500)),
      headers: [
        { key: 'n', value: bytes(`${index}`) },
        { key: 'n', value: null },
        { key: 'n', value: bytes('') },
      ],
      timestamp: timestamp + index,
    }));
    for (let start = 0; start < sent.length; start += 30) await client.produce(sent.slice(start, start + 30));
    const target = createTarget(other);
    const options = { source: { service: client, registry: undefined, topic }, target, l10n };
    const result = await cloneTopic(await planClone(options), options);
    assert.deepEqual(result, { kind: 'complete', copied: 300, registeredSubjects: [], warnings: [] });

    const { records, waitForCount } = await read(clean, other, { topics: [target.topic], from: 'earliest' });
    await waitForCount(300);
    const received = records.toSorted((a, b) => a.timestamp - b.timestamp);
    assert.deepEqual(
      received.map((record) => [
        record.partition,
        text(record.key),
        text(record.value),
        record.headers.map(({ key, value }) => [key, text(value)]),
        record.timestamp,
      ]),
      sent.map((record) => [
        record.partition,
        text(record.key ?? null),
        text(record.value),
        record.headers.map(({ key, value }) => [key, text(value)]),
        record.timestamp,
      ]),
    );
    const { values } = await other.admin.describeTopicConfigs([target.topic]);
    const changed = (values.get(target.topic) ?? []).filter(({ source }) => source === 'dynamic-topic');
    assert.deepEqual(
      changed.map(({ name, value }) => [name, value]),
      [['max.message.bytes', '20000']],
    );
    const info = (await other.metadata()).topics.find(({ name }) => name === target.topic);
    assert.deepEqual(
      info?.partitions.map(({ replicas }) => replicas.length),
      [2, 2, 2],
    );
  });

  it('rejects an existing target and a missing source', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const name = async (from: string, to: string): Promise<string> => {
      const cloning = planClone({
        l10n,
        source: { service: client, registry: undefined, topic: from },
        target: { service: client, registry: undefined, topic: to },
      });
      return ((await expectFailure(cloning)) as KafkaError).name;
    };
    assert.equal(await name(topic, topic), 'TOPIC_ALREADY_EXISTS');
    assert.equal(await name(unique('missing'), unique('never')), 'UNKNOWN_TOPIC_OR_PARTITION');
  });
});
