/** Tests that no message is removed or published unless every seed message passes the checks. */
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { mock } from 'node:test';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { reseedCluster, seedCluster } from '../../../../src/services/project/seedCluster.ts';
import { listedRegistry } from '../../../unit/client/schemas/listedRegistry.ts';
import { temporaryDirectory } from '../../../unit/cluster/server/storage/temporaryDirectory.ts';

const textBlock = 'PRODUCER first\ntopic: orders\nhello\n';
const createAvroBlock = (id: string) =>
  `PRODUCER\ntopic: orders\nvalue-format: avro(order.avsc)\n{ "id": ${id} }\n`;

describe('seed files', () => {
  const directory = temporaryDirectory();
  let server: KafkaServer;
  let service: ClusterClient;

  const log = mock.fn((_warning: string) => {});
  const countMessages = async () => (await service.offsets(['orders'])).map(({ low, high }) => high - low)[0];
  const seed = async (...texts: string[]) =>
    await seedCluster(await writeProject(texts), { service, registry: undefined });
  const reset = async (...texts: string[]) =>
    await reseedCluster(await writeProject(texts), { service, registry: undefined, log }, () =>
      server.resetMessages(),
    );

  async function writeProject(texts: readonly string[]) {
    const root = directory();
    const schema = { type: 'record', name: 'Order', fields: [{ name: 'id', type: 'int' }] };
    await writeFile(join(root, 'order.avsc'), JSON.stringify(schema));
    for (const [index, text] of texts.entries()) await writeFile(join(root, `${index}.kafka`), text);
    return { path: '', root, content: { seed: texts.map((_, index) => `${index}.kafka`) } };
  }

  beforeEach(async () => {
    const defaults = { autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
    const topics = [
      { name: 'orders', partitions: 1, configs: { 'max.message.bytes': '1000' } },
      { name: 'prices', partitions: 1, configs: { 'cleanup.policy': 'compact' } },
    ];
    server = await startCluster(
      { ...defaults, ports: [0], memoryLimitMebibytes: 64, topics },
      { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
    );
    const bootstrapServers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
    service = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers } });
  });

  afterEach(async () => {
    await service.close();
    await server.close();
  });

  it('report their warnings after a reset too', async () => {
    await reset('PRODUCER\ntopic: orders\n-- @timestamp: 1790000000\nhello\n');
    assert.match(String(log.mock.calls.at(-1)?.arguments), /0\.kafka:1: .*seems to be in seconds/);
  });

  for (const [problem, block, message] of [
    ['violates its schema', createAvroBlock('"one"'), /1\.kafka:1: .*whole number/],
    ['is too large', `PRODUCER\ntopic: orders\n${'x'.repeat(1000)}\n`, /1\.kafka:1: .*allows 1000/],
    ['has no key for a compacted topic', 'PRODUCER\ntopic: prices\nhello\n', /no key/],
    ['names a missing topic', 'PRODUCER\ntopic: ordres\nhello\n', /"ordres" does not exist/],
    ['names a missing partition', 'PRODUCER\ntopic: orders\n-- @partition: 7\nhello\n', /no partition 7/],
    [
      'names a missing file of rows',
      'PRODUCER\ntopic: orders\n-- @messages: rows.csv\n{{row.id}}\n',
      /rows\.csv/,
    ],
    [
      'needs an offset that acks=0 does not return',
      'PRODUCER a\ntopic: orders\n-- @acks: 0\nx\n\n###\nPRODUCER\ntopic: orders\n{{a.offset}}\n',
      /published with acks=0/,
    ],
  ] as const) {
    it(`change nothing if a later block ${problem}`, async () => {
      await seed(textBlock, textBlock);
      await assert.rejects(seed(textBlock, block), { name: 'SeedError', message });
      await assert.rejects(reset(textBlock, block), { name: 'SeedError', message });
      assert.equal(await countMessages(), 2);
    });
  }

  it('apply the size limit to each message, and accept a key for a compacted topic', async () => {
    await writeFile(join(directory(), 'rows.csv'), `text\n${`${'x'.repeat(900)}\n`.repeat(5)}`);
    await reset(
      'PRODUCER\ntopic: orders\n-- @messages: rows.csv\n{{row.text}}\n',
      'PRODUCER\ntopic: prices\nkey: a\nhello\n',
    );
    assert.equal(await countMessages(), 5);
  });

  it('can refer to the real offset of an earlier block', async () => {
    await seed(textBlock);
    const produce = mock.method(service, 'produce');
    await reset(
      `${textBlock}\n###\n-- @var offset = {{first.offset}}\nPRODUCER\ntopic: orders\n{{offset}}\n`,
    );
    const values = produce.mock.calls.map(({ arguments: [records] }) => String(records[0]?.value));
    assert.deepEqual(values, ['hello', '1']);
  });

  describe('without a format', () => {
    const fail = () => assert.fail('a seed file must not administer the registry');
    const registry = { ...listedRegistry, level: fail, setLevel: fail, delete: fail };
    const json = '{"id":1}';
    const block = `PRODUCER\ntopic: orders\n${json}\n`;
    const encoded = '\0\0\0\0\x07\x02';

    /** Returns the values that the seed files publish. */
    async function capture(seeding: () => Promise<unknown>): Promise<string[]> {
      const produce = mock.method(service, 'produce');
      await seeding().finally(() => produce.mock.restore());
      return produce.mock.calls.map(({ arguments: [records] }) =>
        String(Buffer.from(records[0]?.value ?? [])),
      );
    }

    async function produceAsApplication(count: number): Promise<void> {
      mock.method(service, 'listOwnRanges', async () => []);
      await service.produce(Array(count).fill({ topic: 'orders', value: Buffer.from(json) }));
    }

    it("follow the applications' messages, unless a reset removes them", async () => {
      const file = await writeProject([block]);
      const target = { service, registry, log };
      await produceAsApplication(4);
      await assert.rejects(seedCluster(file, target), /recent values have no schema/);
      assert.equal(await countMessages(), 4);
      await produceAsApplication(1);
      assert.deepEqual(await capture(() => seedCluster(file, target)), [json]);
      const reseed = () => reseedCluster(file, target, () => server.resetMessages());
      assert.deepEqual(await capture(reseed), [encoded]);
    });

    it('do not stop a reset for conflicting messages that it removes', async () => {
      const file = await writeProject([block]);
      await produceAsApplication(4);
      const reseed = () => reseedCluster(file, { service, registry, log }, () => server.resetMessages());
      assert.deepEqual(await capture(reseed), [encoded]);
    });

    it('do not follow an earlier seed file, which the check has not seen', async () => {
      await produceAsApplication(0);
      const file = await writeProject(['PRODUCER\ntopic: orders\nvalue-format: string\nhello\n', block]);
      const values = await capture(() => seedCluster(file, { service, registry }));
      assert.deepEqual(values, ['hello', encoded]);
    });
  });

  it('publish the same random data that was checked', async () => {
    const text = createAvroBlock(`{{helpers.arrayElement(['1', 'true'])}}`);
    const file = await writeProject([text]);
    for (let round = 0; round < 20; round++) {
      const removeMessages = mock.fn(async () => {});
      const error = await reseedCluster(file, { service, registry: undefined, log }, removeMessages).catch(
        String,
      );
      assert.equal(removeMessages.mock.callCount(), error === undefined ? 1 : 0);
      if (error !== undefined) assert.match(error, /whole number/);
    }
  });
});
