/** Tests where and how the Publish form sends a message, with a real cluster and registry. */
// @slow
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { mock } from 'node:test';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { sampleTopic } from '../../../../src/client/formats/loadTopicShape.ts';
import { partitionForKey } from '../../../../src/client/produce/send/partitioner.ts';
import { eventually } from '../../../conformance/support.ts';
import { draft, useFolderFixture } from './folderFixture.ts';

describe('the Publish form', () => {
  const fixture = useFolderFixture();
  const key = Buffer.from('ann');
  const hashed = partitionForKey(key, 4);
  const original = (hashed + 1) % 4;

  for (const [policy, expected] of [
    ['compact', original],
    ['delete', hashed],
  ] as const)
    it(`sends an edit with the policy ${policy} to partition ${expected}, and another key by its hash`, async () => {
      const { client, profile } = await fixture.startEddy();
      const topic = 'plans';
      const configs = { 'cleanup.policy': policy };
      await client.createTopic({ name: topic, partitions: 4, replicationFactor: 1, configs });
      await client.produce([{ topic, partition: original, key, value: Buffer.from('old') }]);
      const { session, last } = (await fixture.open(profile)).openTab();
      await session.receive({ type: 'ready', view: 'messages' });
      const query = { topic, from: { kind: 'earliest' }, partitions: null, uncommitted: false };
      await session.receive({ type: 'readRecords', query });
      const edited = await eventually('the draft', async () => {
        await session.receive({ type: 'resendRecord', position: { topic, partition: original, offset: 0 } });
        return last('draft')?.draft;
      });
      const changes = [{ value: 'new' }, { tombstone: true }, { key: 'bob', value: 'other' }];
      for (const change of changes)
        await session.receive({ type: 'publish', id: 'a', draft: { ...edited, ...change } });
      const stored = new Map(
        (await sampleTopic(client, topic)).map((record) => [String(record.value), record.partition]),
      );
      assert.deepEqual(
        ['new', 'null', 'other'].map((value) => stored.get(value)),
        [expected, expected, partitionForKey(Buffer.from('bob'), 4)],
      );
    });

  it('sends no text to a topic with a schema while the registry fails, unless the format is selected', async () => {
    const topics = ['typed', 'plain'].map((name) => ({ name, partitions: 1 }));
    const { server, client, profile } = await fixture.startEddy({ topics, schemaRegistryPort: 0 });
    await client.produce([{ topic: 'typed', value: Buffer.from('00000000010e', 'hex') }]);
    const url = server.schemaRegistry?.url ?? '';
    server.setRegistryAvailable(false);
    const { session, last } = (await fixture.open({ ...profile, schemaRegistry: { url } })).openTab();
    await session.receive({ type: 'ready', view: 'publish' });
    const publish = async (topic: string, valueFormat: string): Promise<number> => {
      await session.receive({ type: 'publish', id: 'a', draft: { ...draft, topic, valueFormat } });
      return (await sampleTopic(client, topic)).length;
    };
    await session.receive({
      type: 'checkSchema',
      field: { side: 'value', topic: 'typed', format: '', schema: '', text: null },
    });
    assert.equal(last('schemaStatus')?.status.conflict?.offersText, true);
    assert.equal(await publish('typed', ''), 1);
    assert.match(last('draftProblems')?.problems[0]?.message ?? '', /^No message was published.*HTTP 503/);
    assert.equal(await publish('typed', 'string'), 2);
    assert.equal(await publish('plain', ''), 0);
    assert.equal(await publish('plain', 'string'), 1);
    assert.equal(await publish('plain', ''), 2);
  });
});

describe('the block of a plain message from Messages', () => {
  const fixture = useFolderFixture();

  beforeEach('treat all messages as those of an application', () => {
    mock.method(ClusterClient.prototype, 'listOwnRanges', async () => []);
  });

  afterEach(() => mock.restoreAll());

  for (const [topic, count, formats] of [
    ['typed', 1, ['value-format: string']],
    ['typed', 5, ['value-format: string']],
    ['plain', 1, []],
  ] as const)
    it(`has ${formats[0] ?? 'no format'} in a ${topic} topic with ${count} of them, so that it sends the same bytes`, async () => {
      const topics = [{ name: topic, partitions: 1 }];
      const { server, client, profile } = await fixture.startEddy({ topics, schemaRegistryPort: 0 });
      const url = server.schemaRegistry?.url ?? '';
      await fetch(`${url}/subjects/typed-value/versions`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ schema: '"int"' }),
      });
      await client.produce(
        Array(count).fill({ topic, key: Buffer.from('ann'), value: Buffer.from('{"id":7}') }),
      );
      const { session, getOutput } = (await fixture.open({ ...profile, schemaRegistry: { url } })).openTab();
      await session.receive({ type: 'ready', view: 'messages' });
      const query = { topic, from: { kind: 'earliest' }, partitions: null, uncommitted: false };
      await session.receive({ type: 'readRecords', query });
      const position = { topic, partition: 0, offset: 0 };
      const copied = await eventually('the copy', async () => {
        await session.receive({ type: 'copyRecord', position, part: 'kafka' });
        return /"PRODUCER.*?###/.exec(getOutput())?.[0];
      });
      await session.receive({ type: 'keepRecord', position });
      const kept = await readFile(join(fixture.folder.root, 'test-messages.kafka'), 'utf8');
      for (const block of [copied, kept])
        assert.deepEqual(block.match(/(?:key|value)-format: \w+/g) ?? [], formats);
    });
});
