/** Tests the evidence that stops publishing, on a cluster with the messages of another client. */
// @slow

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import { Kafka, logLevel, type Message, Partitioners } from 'kafkajs';
import { englishLocalizer as l10n } from '../../../src/base/localizer.ts';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { brokerError } from '../../../src/client/errors.ts';
import type { LineMessage } from '../../../src/client/produce/input/messageReader.ts';
import { PublishPipeline } from '../../../src/client/produce/publishPipeline.ts';
import { partitionForKey } from '../../../src/client/produce/send/partitioner.ts';
import { createSendSettings, type SendChoices } from '../../../src/client/produce/send/sendSettings.ts';
import type { PublishWarning } from '../../../src/client/produce/stages/publishStage.ts';
import { noChoices } from '../../../src/client/schemas/topicChoices.ts';
import { plainText } from '../../../src/formats/kafkaFile/formats.ts';
import { parseKafkaFile } from '../../../src/formats/kafkaFile/parse.ts';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { runFile } from '../../../src/services/run/runFile.ts';
import { createRunVariables } from '../../../src/services/run/variables.ts';
import { listedRegistry, orderSchema } from '../../unit/client/schemas/listedRegistry.ts';
import { useFolderFixture } from '../cli/ui/folderFixture.ts';

const partitions = 5;
const keys = Array.from({ length: 200 }, (_, index) => `seat-${index}`);
const compacted = { 'cleanup.policy': 'compact' };

async function fillTopic(
  client: ClusterClient,
  name: string,
  messages: Message[],
  configs = {},
): Promise<void> {
  await client.createTopic({ name, partitions, replicationFactor: 1, configs });
  const kafka = new Kafka({ brokers: [...client.profile.bootstrapServers], logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  await producer.send({ topic: name, messages }).finally(() => producer.disconnect());
}

function run(service: ClusterClient, folder: string, text: string) {
  const { signal } = new AbortController();
  const context = { service, registry: listedRegistry, l10n, choices: noChoices, folder, signal };
  return runFile(parseKafkaFile(text), { ...context, brokers: undefined, variables: createRunVariables() });
}

/** Returns the partition of the message, or the code of the error. */
async function publish(
  service: ClusterClient,
  topic: string,
  message: Partial<LineMessage>,
  choices: SendChoices = {},
) {
  let partition: number | undefined;
  const { lineError } = await new PublishPipeline({
    service,
    topic,
    l10n,
    registry: undefined,
    choices: noChoices,
    keepsPartition: false,
    produceOptions: createSendSettings(service, choices, () => {}),
    onWarning() {},
    onAcknowledged: (_, record) => {
      partition = record.partition;
    },
  }).send(() => [[{ line: 1, key: Buffer.from('seat-1'), value: null, ...message }]]);
  return lineError?.code ?? partition;
}

describe('a tombstone', () => {
  const { startEddy, folder } = useFolderFixture();
  const inTurn = keys.map((key, index) => ({
    key,
    value: '{}',
    partition: index % partitions,
    timestamp: String(1.7e12 + index),
  }));
  const hashed = partitionForKey(Buffer.from('seat-1'), partitions);

  it('is sent to a compacted topic with a custom partitioner only if its partition is known', async () => {
    const { client } = await startEddy();
    await fillTopic(client, 'seats', inTurn, compacted);
    assert.equal(await publish(client, 'seats', {}), 'unknownPartitioner');
    assert.equal(await publish(client, 'seats', { partition: 1, offset: 9 }), 'unknownPartitioner');
    const [block] = await run(client, folder.root, 'PRODUCER\ntopic: seats\nkey: seat-1\n-- @tombstone');
    assert.match(block?.text ?? '', /could miss its key.*"-- @partition:"/);
    assert.equal(await publish(client, 'seats', { partition: 3, isPinned: true }), 3);
    assert.equal(await publish(client, 'seats', {}, { partitioner: 'murmur2' }), hashed);
    assert.equal(await publish(client, 'seats', { value: Buffer.from('{}') }), hashed);
    for (let index = 0; index < 20; index++) {
      const exported = { partition: index % partitions, offset: Math.floor(index / partitions) };
      const key = Buffer.from(`seat-${index}`);
      assert.equal(await publish(client, 'seats', { key, ...exported }), exported.partition);
    }
    for (let index = 190; index < 200; index++)
      assert.equal(await publish(client, 'seats', { key: Buffer.from(`seat-${index}`) }), index % partitions);
  });

  it('is rejected if its key is text and the keys of the topic are longs', async () => {
    const { client } = await startEddy();
    const toLong = (id: number) => Buffer.from(id.toString(16).padStart(16, '0'), 'hex');
    await fillTopic(
      client,
      'users',
      [1, 2, 3, 4, 5, 6].map((id) => ({ key: toLong(id), value: '{}' })),
      compacted,
    );
    const runTombstone = async (line: string) =>
      (await run(client, folder.root, `PRODUCER\ntopic: users\nkey: 3\n${line}\n-- @tombstone`))[0]?.text ??
      '';
    assert.match(await runTombstone(''), /would miss its key.*"key-format: long"/);
    for (const line of ['key-format: long', '-- @allow-mismatch'])
      assert.match(await runTombstone(line), /published/);
    const target = { service: client, topic: 'users', l10n, registry: undefined, choices: noChoices };
    const options = { ...target, keepsPartition: false, isDryRun: true, produceOptions: {}, onWarning() {} };
    const updates = Array.from({ length: 2_000 }, (_, line) => ({
      line,
      key: toLong(1),
      value: Buffer.from('{}'),
    }));
    const source = () => [updates, [{ line: 2_000, key: Buffer.from('3'), value: null }]];
    await assert.rejects(new PublishPipeline(options).validate(source), {
      line: 2_000,
      message: /format long/,
    });
    const encoders = new Map([['key', { format: plainText, isExplicit: true }]] as const);
    assert.equal(await new PublishPipeline({ ...options, encoders }).validate(source), 2_001);
  });

  it('keeps an exported key whose bytes are printable by chance', async () => {
    const { client } = await startEddy();
    const toMessages = (toKey: (id: number) => Buffer) =>
      [1, 2, 3, 4, 5, 6].map((id) => ({ key: toKey(id), value: '{}' }));
    await fillTopic(
      client,
      'integers',
      toMessages((id) => Buffer.from([0, 0, 0, id])),
    );
    await fillTopic(
      client,
      'hashes',
      toMessages((id) => Buffer.from([0xff, 0xfe, id])),
    );
    const key = Buffer.from('WXYZ');
    const exported = { partition: 0, offset: 900 };
    const keyPartition = partitionForKey(key, partitions);
    for (const topic of ['integers', 'hashes']) {
      assert.equal(await publish(client, topic, { key, ...exported }), keyPartition, topic);
      assert.equal(await publish(client, topic, { key }), 'missingEncoder', `typed for ${topic}`);
    }
    for (const text of ['abc', '1234'])
      assert.equal(
        await publish(client, 'integers', { key: Buffer.from(text), ...exported }),
        'missingEncoder',
      );
    const target = { service: client, topic: 'integers', l10n, registry: undefined, choices: noChoices };
    const options = {
      ...target,
      keepsPartition: false,
      isDryRun: true,
      produceOptions: {},
      onWarning: ({ text }: PublishWarning) => assert.fail(text),
    };
    const encoders = new Map([['key', { format: { name: 'integer' }, isExplicit: false }]] as const);
    const source = () => [[{ line: 1, key, value: null }]];
    assert.equal(await new PublishPipeline({ ...options, encoders }).validate(source), 1, 'an encoded key');
    assert.equal(
      await new PublishPipeline(options).validate(() => [[{ line: 1, key, value: null, ...exported }]]),
      1,
    );
  });

  it('is rejected if its key is text and Eddy has published the keys as longs', async () => {
    const { client } = await startEddy();
    const runBlock = async (topic: string, lines: string) =>
      (await run(client, folder.root, `PRODUCER\ntopic: ${topic}\nkey: 3\n${lines}`))[0]?.text ?? '';
    for (const name of ['users', 'ids', 'names'])
      await client.createTopic({ name, partitions, replicationFactor: 1, configs: compacted });
    await runBlock('users', 'key-format: long\n{}');
    assert.match(await runBlock('users', '-- @tombstone'), /would miss its key.*"key-format: long"/);
    assert.equal(await publish(client, 'users', {}), 'missingEncoder');
    for (const line of ['key-format: long', '-- @allow-mismatch'])
      assert.match(await runBlock('users', `${line}\n-- @tombstone`), /published/);
    const blocks = ['key-format: long\n{}', '-- @tombstone'].map(
      (end) => `PRODUCER\ntopic: ids\nkey: 3\n${end}`,
    );
    const [, second] = await run(client, folder.root, blocks.join('\n###\n'));
    assert.match(second?.text ?? '', /would miss its key/, 'in the same run');
    await runBlock('names', '{}');
    assert.match(await runBlock('names', '-- @tombstone'), /published/);
  });

  it('is rejected if its key is stored in two partitions', async () => {
    const { client } = await startEddy();
    const twice = [1, 2].map((partition) => ({ key: 'seat-1', value: '{}', partition }));
    await fillTopic(client, 'seats', twice, compacted);
    assert.equal(await publish(client, 'seats', {}), 'unknownPartitioner');
  });

  it('needs a stated partitioner if the topic is unreadable, and is or may be compacted', async () => {
    const { client } = await startEddy();
    await fillTopic(client, 'seats', inTurn, compacted);
    await fillTopic(client, 'events', inTurn, { 'retention.ms': '-1' });
    const deny = () => Promise.reject(brokerError(errorCodes.TOPIC_AUTHORIZATION_FAILED));
    const read = mock.method(client, 'read', deny);
    assert.equal(await publish(client, 'seats', {}), 'unknownPartitioner');
    assert.equal(await publish(client, 'seats', {}, { partitioner: 'murmur2' }), hashed);
    assert.equal(await publish(client, 'events', {}), hashed);
    mock.method(client.admin, 'describeTopicConfigs', deny);
    assert.equal(await publish(client, 'events', {}), 'unknownPartitioner');
    read.mock.restore();
    assert.equal(await publish(client, 'seats', {}), 'unknownPartitioner');
  });

  it('follows the hash if that explains most keys, or if the topic is not compacted', async () => {
    const { client } = await startEddy();
    const byHash = keys.map((key) => ({ key, value: '{}', timestamp: String(1.7e12) }));
    await fillTopic(client, 'hashed', [...byHash, ...inTurn.slice(-4)], compacted);
    await fillTopic(client, 'events', inTurn, { 'retention.ms': '-1' });
    for (const topic of ['hashed', 'events']) assert.equal(await publish(client, topic, {}), hashed);
  });
});

describe('a run', () => {
  const { startEddy, folder } = useFolderFixture();

  it('adds no schema ID to a topic of binary data without one, unless the block allows that', async () => {
    const { client } = await startEddy();
    await fillTopic(client, 'loans', [{ value: Buffer.of(4) }, { value: Buffer.of(6) }]);
    writeFileSync(join(folder.root, 'order.avsc'), orderSchema);
    const send = async (lines: string) =>
      (await run(client, folder.root, `PRODUCER\ntopic: loans\n${lines}\n{"id":1}`))[0];
    assert.match(
      (await send('value-format: avro\nvalue-schema: orders-value'))?.text ?? '',
      /avro\(FILE\).*state a format.*@allow-mismatch/,
    );
    assert.equal((await send('value-format: avro(order.avsc)'))?.state, 'passed');
    assert.equal(
      (await send('value-format: avro\nvalue-schema: orders-value\n-- @allow-mismatch'))?.state,
      'passed',
    );
  });

  it('warns in the block that publishes an undefined name as text', async () => {
    const { client } = await startEddy();
    await client.createTopic({ name: 'notes', partitions: 1, replicationFactor: 1 });
    const results = await run(
      client,
      folder.root,
      'PRODUCER\ntopic: notes\nHi\n###\nPRODUCER\ntopic: notes\nHi {{Name}}',
    );
    assert.deepEqual(
      results.map(({ warnings }) => warnings),
      [[], ['Warning: "Name" is not a defined variable, so it is published as plain text.']],
    );
  });

  it('requests no other topics for a single command', async () => {
    const { client } = await startEddy();
    const single = new ClusterClient({ profile: client.profile, isSingleCommand: true });
    try {
      for (const name of ['a', 'b', 'other'])
        await client.createTopic({ name, partitions: 1, replicationFactor: 1 });
      const results = await run(single, folder.root, 'PRODUCER\ntopic: a\nx\n###\nPRODUCER\ntopic: b\nx');
      assert.deepEqual(
        results.map(({ state }) => state),
        ['passed', 'passed'],
      );
      await client.createTopic({ name: 'later', partitions: 1, replicationFactor: 1 });
      assert.ok(!(await single.metadata(['a'])).topics.some(({ name }) => name === 'later'));
    } finally {
      await single.close();
    }
  });
});
