/** Tests cloning a topic between two clusters that have different registries and defaults. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mock } from 'node:test';
import { englishFormatter as l10n } from '../../../src/base/formattingLocalizer.ts';
import { CloneReader, fetchCommittedRanges } from '../../../src/client/admin/cloneReader.ts';
import { cloneTopic } from '../../../src/client/admin/cloneTopic.ts';
import { describeClonePlan, describeCloneResult } from '../../../src/client/admin/describeClone.ts';
import { type CloneOptions, planClone } from '../../../src/client/admin/planClone.ts';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { brokerError } from '../../../src/client/errors.ts';
import { RegistryClient } from '../../../src/client/schemas/registryClient.ts';
import type { NewSchema } from '../../../src/client/schemas/registryService.ts';
import { SchemaDecoder } from '../../../src/client/schemas/schemaDecoder.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import type { MessageToSend, StoredRecord } from '../../../src/formats/messages/message.ts';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { confluentFrame } from '../../../src/formats/schema/wire.ts';
import { describeTopics } from '../../../src/services/project/describeAsClusterFile.ts';
import { cleanUp, eventually, unique } from '../../conformance/support.ts';
import { temporaryDirectory } from '../../unit/cluster/server/storage/temporaryDirectory.ts';

const dayMs = 86_400_000;
const value = Buffer.from('value');

async function start(
  ports: readonly number[],
  configs: Readonly<Record<string, string>>,
  directory?: string,
) {
  const defaults = { autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
  const space =
    directory === undefined ? { diskLimitMebibytes: 0 } : ({ storage: { directory, flush: 'os' } } as const);
  const limits = { memoryLimitMebibytes: 112, ...space };
  const server = await startCluster(
    { ...defaults, ...limits, ports, configs, topics: [], schemaRegistryPort: 0 },
    { onFailure: (error) => assert.ifError(error), log: () => {}, memoryChanged: () => {} },
  );
  const bootstrapServers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
  const service = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers } });
  return { server, service, registry: new RegistryClient({ url: server.schemaRegistry?.url ?? '' }) };
}

function avro(name: string, ...fieldNames: readonly string[]): NewSchema {
  const fields = fieldNames.map((field) => ({ name: field, type: 'int', default: 0 }));
  return { kind: 'AVRO', text: JSON.stringify({ type: 'record', name, fields }), references: [] };
}

describe('cloneTopic', () => {
  let source: Awaited<ReturnType<typeof start>>;
  let target: typeof source;
  let topic: string;
  let options: CloneOptions;

  before(async () => {
    source = await start([0, 0, 0], { 'log.retention.ms': String(90 * dayMs) });
    target = await start([0], {});
    await target.registry.register('refunds-value', avro('Refund', 'customer', 'amount'));
  });

  after(async () => {
    for (const { service, server } of [source, target]) {
      await service.close();
      await server.close();
    }
  });

  beforeEach(async () => {
    topic = unique('payments');
    options = { source: { ...source, topic }, target: { ...target, topic }, l10n };
    await source.service.createTopic({ name: topic, partitions: 3, replicationFactor: 1 });
  });

  afterEach(() => mock.restoreAll());

  async function publish(...messages: readonly MessageToSend[]): Promise<void> {
    await source.service.produce(messages.map((message) => ({ topic, partition: 0, ...message })));
  }

  async function frame(schema: NewSchema, body: readonly number[], subject = `${topic}-value`) {
    return confluentFrame((await source.registry.register(subject, schema)).id, Uint8Array.from(body));
  }

  async function clone() {
    const plan = await planClone(options);
    const result = await cloneTopic(plan, options);
    const confirmation = describeClonePlan(plan, l10n).join(' ');
    return { plan, result, confirmation, ...describeCloneResult(result, 'copy', l10n) };
  }

  async function readCopy(): Promise<readonly StoredRecord[]> {
    const { items } = await fetchCommittedRanges(target.service, topic, 3);
    const records: StoredRecord[] = [];
    for await (const batch of new CloneReader(target.service, items, l10n).read(undefined))
      records.push(...batch);
    return records;
  }

  async function decodeCopy(): Promise<readonly (string | undefined)[]> {
    const decoder = new SchemaDecoder({ registry: target.registry, choices: {}, l10n });
    return Promise.all(
      (await readCopy()).map(async (record) => (await decoder.decode(record, 'value'))?.json),
    );
  }

  it("copies a share group's dead letter that has no key and no value", async () => {
    await publish({ value: null, headers: [{ key: '__dlq.errors.topic', value: Buffer.from('orders') }] });
    await clone();
    assert.equal((await readCopy()).length, 1);
  });

  it('uses the ID that the target has for the same schema, without a confirmation', async () => {
    const schema = avro('Payment', 'amount', 'customer');
    await target.registry.register(`${topic}-value`, schema);
    await publish({ value: await frame(schema, [100, 14]) }, { value: null });
    const { confirmation, text } = await clone();
    assert.deepEqual([confirmation, text], ['', 'Messages copied to copy: 2.']);
    assert.deepEqual(await decodeCopy(), ['{"amount":50,"customer":7}', undefined]);
  });

  it('warns if the copy of a compressed topic does not fit into the target', async () => {
    const message = { topic, partition: 0, value: Buffer.alloc(500_000) };
    for (let count = 0; count < 26; count++)
      await source.service.produce(
        Array.from({ length: 10 }, () => message),
        { compression: 'zstd' },
      );
    const [warning = ''] = describeClonePlan(await planClone(options), l10n);
    assert.match(warning, /needs about 124 MiB, but the target has room for 1\d\d MiB\.$/);
  });

  it('registers missing schemas in the order of their versions, but not while planning', async () => {
    const first = await frame(avro('Order', 'a'), [2]);
    await publish({ value: await frame(avro('Order', 'a', 'b'), [4, 6]) }, { value: first });
    await planClone(options);
    assert.deepEqual(await target.registry.versions(`${topic}-value`), []);
    assert.match((await clone()).confirmation, /registers the missing schemas in payments\S+-value\./);
    assert.deepEqual(await decodeCopy(), ['{"a":2,"b":3}', '{"a":1}']);
    assert.match((await target.registry.version(`${topic}-value`, 2))?.text ?? '', /"b"/);
  });

  it('keeps the type, the references and the unknown fields of a Protobuf message', async () => {
    const kind = 'PROTOBUF';
    await source.registry.register('id', { kind, text: 'syntax="proto3"; message Id {}', references: [] });
    const text = 'syntax="proto3"; import "id.proto"; message A { Id id=1; } message B { int32 b=1; }';
    const references = [{ name: 'id.proto', subject: 'id', version: 1 }];
    const body = [2, 2, 8, 7, 0x78, 1];
    await publish({ value: await frame({ kind, text, references }, body) });
    const cloned = await clone();
    assert.match(cloned.confirmation, /missing schemas in id\.proto, payments/);
    assert.match(cloned.text, /registered in id\.proto, payments/);
    assert.deepEqual(await decodeCopy(), ['{"b":7}']);
    assert.deepEqual([...((await readCopy())[0]?.value ?? [])].slice(5), body);
  });

  it('maps a key with a warning, and keeps a long that resembles a schema ID', async () => {
    const key = await frame(avro('Key', 'id'), [2], 'Key');
    const long = Buffer.concat([key, Buffer.from([1, 1])]);
    await publish({ key, value: long });
    assert.match((await clone()).text, /registered in Key\. Keys have new schema IDs/);
    assert.deepEqual((await readCopy())[0]?.value, long);
  });

  it('keeps binary keys that start with the ID of an unrelated schema', async () => {
    const long = Buffer.from(await frame(avro('Point', 'x', 'y', 'z'), [2, 4, 6], 'points-value'));
    const keys = [long, Buffer.concat([long, long])];
    await publish(...keys.map((key) => ({ key, value })));
    assert.deepEqual((await clone()).result.registeredSubjects, []);
    assert.deepEqual(
      (await readCopy()).map(({ key }) => key),
      keys,
    );
  });

  it('does not warn about a binary UUID that starts with a zero byte', async () => {
    await publish({ key: Buffer.from('005c9e1b7a3d4f20b1c2d3e4f5061728', 'hex'), value });
    const { confirmation, severity } = await clone();
    assert.deepEqual([confirmation, severity], ['', 'status']);
  });

  it("maps a corrupt value that has the ID of the topic's schema", async () => {
    await publish({ value: await frame(avro('Corrupt', 'a'), [0x80]) });
    assert.deepEqual((await clone()).result.registeredSubjects, [`${topic}-value`]);
  });

  it("replaces Apicurio's headers and JSON encoding with a prefix and binary Avro", async () => {
    const prefix = await frame(avro('Order', 'a'), []);
    const headers = [
      { key: 'apicurio.value.contentId', value: Buffer.concat([Buffer.alloc(3), prefix]) },
      { key: 'apicurio.value.encoding', value: Buffer.from('JSON') },
    ];
    await publish({ value: Buffer.from('{"a":1}'), headers });
    await clone();
    assert.deepEqual(await decodeCopy(), ['{"a":1}']);
    assert.deepEqual((await readCopy())[0]?.headers, []);
  });

  it("lowers the target's default min.insync.replicas to the replication factor", async () => {
    const strict = await start([0, 0], { 'min.insync.replicas': '2' });
    try {
      const plan = await planClone({ ...options, target: { ...strict, topic } });
      assert.deepEqual(plan.changedConfigs, { 'min.insync.replicas': '1' });
    } finally {
      await strict.service.close();
      await strict.server.close();
    }
  });

  it('creates no topic if the target rejects a schema', async () => {
    await target.registry.register(`${topic}-value`, avro('Other', 'a'));
    await publish({ value: await frame(avro('Order', 'a'), [2]) });
    assert.match((await clone()).text, /was not created\. .* rejects a schema as incompatible/);
    assert.ok(!target.service.ownTopics.has(topic));
  });

  it('reports IDs that it cannot replace', async () => {
    await publish({ value: confluentFrame(999, value) });
    for (const side of ['source', 'target'] as const) {
      const plan = await planClone({ ...options, [side]: { ...options[side], registry: undefined } });
      assert.match(describeClonePlan(plan, l10n).join(), new RegExp(`the ${side} has no registry`));
    }
    const { confirmation, text } = await clone();
    assert.match(confirmation, /cannot load/);
    assert.match(text, /keep the schema ID of the source: 1\./);
  });

  const largeValues = {
    gzip: Buffer.alloc(1_600_000, 'row;'),
    zstd: Buffer.alloc(1_600_000, randomBytes(99_000)),
  };
  for (const compression of ['gzip', 'zstd'] as const) {
    it(`copies a message that fits only with ${compression}`, async () => {
      await source.service.produce([{ topic, value: largeValues[compression] }], { compression });
      assert.equal((await clone()).text, 'Messages copied to copy: 1.');
    });
  }

  it("keeps the source's default retention, and removes the limit for expired messages", async () => {
    await publish({ value, timestamp: Date.now() - 30 * dayMs });
    assert.deepEqual((await planClone(options)).newTopic.configs, { 'retention.ms': String(90 * dayMs) });
    await publish({ value, timestamp: Date.now() - 100 * dayMs });
    const { confirmation, text } = await clone();
    assert.match(confirmation, /retention\.ms=-1/);
    assert.equal(text, 'Messages copied to copy: 2.');
  });

  describe('from a stored cluster', () => {
    const clean = cleanUp();
    const directory = temporaryDirectory();

    async function startStored(configs: Readonly<Record<string, string>>, ageMs: number) {
      const { server, service } = await start([0], configs, directory());
      clean.defer(() => server.close());
      clean.defer(() => service.close());
      await service.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });
      await service.produce([{ topic, value, timestamp: Date.now() - ageMs }]);
      options = { ...options, source: { ...options.source, service } };
      return service;
    }

    it('passes its unlimited default neither to the copy nor to a cluster file', async () => {
      const service = await startStored({}, dayMs);
      assert.deepEqual((await planClone(options)).newTopic.configs, {});
      const { content } = await describeTopics(service, () => {});
      assert.deepEqual(content, { brokers: 1, topics: { [topic]: { partitions: 1, replicationFactor: 1 } } });
    });

    it('removes the limit if the target would delete a message', async () => {
      await startStored({}, 8 * dayMs);
      assert.deepEqual((await planClone(options)).changedConfigs, { 'retention.ms': '-1' });
    });

    it("removes the limit if the target's retention is unknown", async () => {
      await startStored({}, dayMs);
      mock.method(target.service.admin, 'describeBrokerConfigs', () => Promise.reject(new Error('denied')));
      assert.deepEqual((await planClone(options)).changedConfigs, { 'retention.ms': '-1' });
    });

    for (const name of ['log.retention.hours', 'log.retention.minutes', 'log.retention.ms']) {
      it(`copies an unlimited ${name} that the user has set`, async () => {
        await startStored({ [name]: '-1' }, dayMs);
        assert.deepEqual((await planClone(options)).newTopic.configs, { 'retention.ms': '-1' });
      });
    }
  });

  it('omits and lists the configs that the target rejects, and keeps the others', async () => {
    const overrides = {
      'message.format.version': '3.0-IV1',
      'segment.bytes': '1000',
      'segment.ms': '60000',
      'message.timestamp.difference.max.ms': '1000',
    };
    const entries = Object.entries(overrides).map(([name, value]) => ({
      name,
      value,
      source: 'dynamic-topic',
    }));
    const described = { values: new Map([[topic, entries]]), errors: new Map() };
    mock.method(source.service.admin, 'describeTopicConfigs', async () => described);
    await publish({ value, timestamp: Date.now() - dayMs });
    const { plan, confirmation, text } = await clone();
    assert.deepEqual([plan.newTopic.configs, plan.changedConfigs], [{ 'segment.ms': '60000' }, {}]);
    assert.match(confirmation, /omits them: message\.format\.version=3\.0-IV1, segment\.bytes=1000, message/);
    assert.equal(text, 'Messages copied to copy: 1.');
  });

  describe('without the DescribeConfigs permission', () => {
    beforeEach(() => {
      mock.method(source.service.admin, 'describeTopicConfigs', async (names: readonly string[]) => ({
        values: new Map(),
        errors: new Map(names.map((name) => [name, brokerError(errorCodes.TOPIC_AUTHORIZATION_FAILED)])),
      }));
    });

    it('copies the messages, and reports that the configs are unknown', async () => {
      await publish({ value });
      const { plan, confirmation, text } = await clone();
      assert.match(confirmation, /without the DescribeConfigs permission/);
      assert.deepEqual([plan.newTopic.configs, text], [{}, 'Messages copied to copy: 1.']);
    });

    it('raises the limits that the messages exceed', async () => {
      await source.service.admin.alterTopicConfigs(topic, { set: { 'max.message.bytes': '2000000' } });
      await publish({ value: randomBytes(1_200_000), timestamp: Date.now() - 30 * dayMs });
      const { plan, text } = await clone();
      assert.deepEqual(plan.changedConfigs, { 'max.message.bytes': '2400000', 'retention.ms': '-1' });
      assert.equal(text, 'Messages copied to copy: 1.');
    });

    it('copies a message without a key to a target that compacts by default', async () => {
      const compacting = await start([0], { 'log.cleanup.policy': 'compact' });
      try {
        options = { ...options, target: { ...compacting, topic } };
        await publish({ value, timestamp: Date.now() - 30 * dayMs });
        const { plan, text } = await clone();
        assert.deepEqual(plan.changedConfigs, { 'cleanup.policy': 'delete', 'retention.ms': '-1' });
        assert.equal(text, 'Messages copied to copy: 1.');
      } finally {
        await compacting.service.close();
        await compacting.server.close();
      }
    });

    it('rejects a source that the user cannot see', async () => {
      const planning = planClone({ ...options, source: { ...source, topic: 'hidden' } });
      await assert.rejects(planning, { name: 'TOPIC_AUTHORIZATION_FAILED' });
    });
  });

  it('names the partition whose message the target rejects', async () => {
    await publish({ partition: 1, value: randomBytes(5_000) });
    await source.service.admin.alterTopicConfigs(topic, { set: { 'max.message.bytes': '1000' } });
    assert.match((await clone()).text, /^The copy is incomplete\..* Incomplete partitions: 1\. \w/);
  });

  it('stops when it is cancelled', async () => {
    await publish(...Array.from({ length: 20 }, () => ({ value: Buffer.alloc(400_000) })));
    const stop = new AbortController();
    const cancelling = { ...options, signal: stop.signal, onProgress: () => stop.abort() };
    const result = await cloneTopic(await planClone(options), cancelling);
    assert.ok(result.kind === 'cancelled' && result.copied < 20);
    assert.equal((await readCopy()).length, result.copied);
  });

  // This suite is last, because the broker stays down.
  describe('during an outage', () => {
    it('names a partition whose leader is down, and rejects an earlier plan', async () => {
      await publish(...Array.from({ length: 30 }, (_, index) => ({ value, partition: index % 3 })));
      const earlierPlan = await planClone(options);
      const findLeader = async () =>
        (await source.service.metadata()).topics.find(({ name }) => name === topic)?.partitions[1]?.leader;
      const leader = await findLeader();
      await source.server.stopNode(leader ?? -1);
      await eventually('no leader', async () => (await findLeader()) !== leader || undefined);
      assert.equal((await cloneTopic(earlierPlan, options)).kind, 'notCreated');
      const { confirmation, severity, text } = await clone();
      assert.match(confirmation, /^Partitions that cannot be copied: 1\. .*leader/);
      assert.equal(severity, 'warning');
      assert.match(
        text,
        /^The copy is incomplete\. Messages copied to copy: 20\. Incomplete partitions: 1\./,
      );
    });
  });
});
