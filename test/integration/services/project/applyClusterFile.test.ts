/** Tests planning, applying and seeding a cluster file, against an embedded cluster in this process. */
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import {
  applyPlan,
  planClusterFile,
  validatePlan,
} from '../../../../src/services/project/applyClusterFile.ts';
import type { ClusterFile } from '../../../../src/services/project/clusterFile.ts';
import { canDeleteMessages, formatChange } from '../../../../src/services/project/clusterPlan.ts';
import { describeAsClusterFile } from '../../../../src/services/project/describeAsClusterFile.ts';
import { formatClusterFile } from '../../../../src/services/project/formatClusterFile.ts';
import { loadClusterFile } from '../../../../src/services/project/loadClusterFile.ts';
import { provisionCluster } from '../../../../src/services/project/provisionCluster.ts';

const id = { name: 'id', type: 'int' };
const record = (...fields: readonly object[]) => JSON.stringify({ type: 'record', name: 'Order', fields });
const projectFiles = {
  'v1.avsc': record(id),
  'v2.avsc': record(id, { name: 'note', type: 'string', default: '' }),
  'incompatible.avsc': record(id, { name: 'price', type: 'int' }),
  'money.proto': 'syntax = "proto3"; message Money { int32 cents = 1; }',
  'bill.proto': 'syntax = "proto3"; import "money.proto"; message Bill { Money total = 1; }',
  'invalid.avsc': '\n{ "type": "nope" }',
  'seed.kafka': 'PRODUCER\ntopic: orders\nkey: {{region}}\nhello\n',
  'invalid.kafka': '\nPRODUCER\ntopic: orders\nkey: {{unknown}}\nhello\n',
  'merged.kafka': 'PRODUCER\ntopic: orders\n<<<<<<< HEAD\na\n=======\nb\n>>>>>>> other\n',
  'failing.kafka': '\n\nPRODUCER\ntopic: orders\n-- @partition: 7\nhello\n',
  '.eddy/environments.json': '{ "embedded": { "region": "eu" } }',
};

let root = '';
let server: KafkaServer;
let target: { readonly service: ClusterClient; readonly registry: RegistryClient };

const toFile = (content: ClusterFile) => ({ path: join(root, '.eddy/cluster.json'), root, content });
const plan = (content: ClusterFile) => planClusterFile(toFile(content), target);
const provision = (content: ClusterFile, seeds = false) =>
  provisionCluster(toFile(content), { ...target, seeds });
const countMessages = async () => (await target.service.offsets(['orders']))[0]?.high;
const emptyPlan = { changes: [], notes: [] };

async function writeFiles(files: Iterable<readonly [string, string]>): Promise<void> {
  for (const [path, text] of files) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text);
  }
}

describe('a cluster file', () => {
  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), 'eddy-apply-'));
    await writeFiles(Object.entries(projectFiles));
    server = await startCluster(
      {
        ports: [0],
        schemaRegistryPort: 0,
        autoCreateTopics: false,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        memoryLimitMebibytes: 64,
        security: { authorizer: { superUsers: ['User:ANONYMOUS'], allowsWithoutAcl: false } },
        topics: [],
      },
      { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
    );
    const bootstrapServers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
    target = {
      service: new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers } }),
      registry: new RegistryClient({ url: server.schemaRegistry?.url ?? assert.fail('no registry') }),
    };
  });

  afterEach(async () => {
    await target.service.close();
    await server.close();
    await rm(root, { recursive: true });
  });

  it('adds no partitions to a topic that was recreated since the plan was made', async () => {
    const original = { topics: { orders: { partitions: 1 } } };
    await provision(original);
    const outdated = await plan({ topics: { orders: { partitions: 2 } } });
    await target.service.deleteTopics(['orders']);
    await provision(original);
    await assert.rejects(applyPlan(outdated, target), /orders was deleted or recreated/);
    assert.deepEqual(await plan(original), emptyPlan);
  });

  it('rejects a config change that can delete messages only since the plan was made', async () => {
    const withRetention = (retentionMs: number) => ({
      topics: { orders: { configs: { 'retention.ms': retentionMs } } },
    });
    await provision(withRetention(1_000));
    const harmless = await plan(withRetention(2_000));
    await provision(withRetention(3_000));
    await assert.rejects(applyPlan(harmless, target), /this change can now delete messages/);
    assert.deepEqual(await plan(withRetention(3_000)), emptyPlan);
  });

  it('creates everything in order, and has an empty second plan', async () => {
    const configs = {
      'cleanup.policy': 'compact, delete',
      'min.cleanable.dirty.ratio': 1,
      preallocate: 'TRUE',
    };
    const content: ClusterFile = {
      topics: { orders: { partitions: 2, configs }, log: {} },
      schemaRegistry: { compatibility: 'NONE' },
      schemas: { 'orders-value': ['v1.avsc', 'incompatible.avsc'] },
      acls: [
        { user: 'bob', operations: ['Alter'], cluster: true, deny: true },
        { user: 'alice', operations: ['Read', 'Write'], topic: 'orders*' },
        { user: 'User:alice', operations: ['Read'], group: '*' },
      ],
    };
    assert.deepEqual((await provision(content)).changes.map(formatChange), [
      'create topic orders (partitions: 2, cleanup.policy=compact, delete, min.cleanable.dirty.ratio=1, preallocate=TRUE)',
      'create topic log',
      "set the registry's default compatibility level (BACKWARD -> NONE)",
      'register v1.avsc in subject orders-value',
      'register incompatible.avsc in subject orders-value',
      'allow Read, Write on topic orders* for User:alice',
      'allow Read on group * for User:alice',
      'deny Alter on the cluster for User:bob',
    ]);
    assert.deepEqual(await plan(content), emptyPlan);
  });

  it('adds partitions and configs, and only notes what it cannot change', async () => {
    await provision({ topics: { a: { configs: { 'retention.ms': 1000 } }, b: { partitions: 3 }, c: {} } });
    const content = {
      topics: {
        a: { partitions: 2, configs: { 'retention.ms': 2000 } },
        b: { partitions: 1 },
      },
    };
    const { changes, notes } = await provision(content);
    assert.deepEqual(changes.map(formatChange), [
      'add partitions to topic a (1 -> 2)',
      'set configs of topic a (retention.ms: 1000 -> 2000)',
    ]);
    assert.match(notes.join('\n'), /^Topic b has 3 partitions.*$/);
    assert.deepEqual(await plan(content), { changes: [], notes, isIncomplete: true });
    assert.deepEqual(await plan({ topics: { c: {} } }), emptyPlan);
  });

  it('resets a config that was removed from the applied file, and leaves the others', async () => {
    const applied = {
      topics: { a: { configs: { 'retention.ms': -1 } }, b: { configs: { 'retention.ms': 3_600_000 } } },
    };
    await provision(applied);
    await target.service.admin.alterTopicConfigs('a', { set: { 'max.message.bytes': '5000' } });
    const content = { topics: { a: {}, b: {} } };
    const removal = await planClusterFile(toFile(content), target, applied);
    assert.deepEqual(
      removal.changes.map((change) => [formatChange(change), canDeleteMessages(change)]),
      [
        ['set configs of topic a (retention.ms: -1 -> not set)', true],
        ['set configs of topic b (retention.ms: 3600000 -> not set)', false],
      ],
    );
    await applyPlan(removal, target);
    const { changes, notes } = await plan(content);
    assert.deepEqual(changes, []);
    assert.match(notes.join('\n'), /^Topic a keeps max\.message\.bytes=5000, [^\n]*$/);
  });

  it('does not register an older version after a newer one', async () => {
    await provision({ schemas: { s: 'v2.avsc' } });
    const { changes, notes } = await plan({ schemas: { s: ['v1.avsc', 'v2.avsc'] } });
    assert.deepEqual(changes, []);
    assert.match(notes.join(), /^v1.avsc is skipped/);
  });

  it('localizes the notes', async () => {
    await provision({ topics: { a: { partitions: 2 } }, schemas: { s: 'v2.avsc' } });
    const file = toFile({
      topics: { a: { partitions: 1 } },
      schemas: { s: ['v1.avsc', 'v2.avsc'] },
    });
    const l10n = { t: () => 'translated' };
    for (const registry of [target.registry, undefined]) {
      const { notes } = await planClusterFile(file, { ...target, registry, l10n });
      assert.deepEqual(notes, ['translated', 'translated']);
    }
  });

  it('notes the schemas that are skipped without a registry', async () => {
    const { notes } = await planClusterFile(toFile({ schemas: { s: 'v1.avsc' } }), {
      service: target.service,
    });
    assert.match(notes.join(), /no schema registry is set/);
  });

  it('names a rejected change, and validates without changing anything', async () => {
    await provision({ schemas: { s: 'v1.avsc' } });
    const invalid = await plan({ topics: { a: {}, b: { configs: { 'retention.mss': 1 } } } });
    await assert.rejects(validatePlan(invalid, target), /Cannot create topic b .*: .*retention\.mss/);
    assert.equal((await plan({ topics: { a: {} } })).changes.length, 1);
    const incompatible = await plan({ schemas: { s: 'incompatible.avsc' } });
    await assert.rejects(validatePlan(incompatible, target), /incompatible with version 1.*price/);
    await assert.rejects(applyPlan(incompatible, target), /Cannot register incompatible.avsc in subject s/);
    const partial = await plan({ topics: { a: {} }, schemas: { s: 'incompatible.avsc' } });
    await assert.rejects(applyPlan(partial, target), /Applied 1 of 2 changes. Remaining: register/);
  });

  it('rejects an invalid schema file with its line, before the first change', async () => {
    await assert.rejects(plan({ schemas: { s: 'invalid.avsc' } }), /^SchemaError: invalid\.avsc:2: .*"nope"/);
  });

  it('seeds only on request, with the variables of the embedded cluster', async () => {
    const content = { topics: { orders: {} }, seed: ['seed.kafka'] };
    await provision(content);
    assert.equal(await countMessages(), 0);
    await provision(content, true);
    assert.equal(await countMessages(), 1);
  });

  it('publishes nothing if a later seed file is invalid', async () => {
    const seeding = provision({ topics: { orders: {} }, seed: ['seed.kafka', 'invalid.kafka'] }, true);
    await assert.rejects(seeding, { name: 'SeedError', message: /invalid\.kafka:4: .*unknown/ });
    assert.equal(await countMessages(), 0);
  });

  it('publishes nothing if a seed file has a merge conflict', async () => {
    const seeding = provision({ topics: { orders: {} }, seed: ['seed.kafka', 'merged.kafka'] }, true);
    await assert.rejects(seeding, { name: 'SeedError', message: /merged\.kafka:3: .*merge conflict/ });
    assert.equal(await countMessages(), 0);
  });

  it('reports the file and line of a block that fails', async () => {
    await assert.rejects(
      provision({ topics: { orders: {} }, seed: ['failing.kafka'] }, true),
      /failing\.kafka:3: .*no partition 7/,
    );
  });

  it('can be written from a cluster, and then has no changes for that cluster', async () => {
    await provision({
      topics: { orders: { partitions: 2, configs: { 'retention.ms': 1000 } } },
      schemaRegistry: { compatibility: 'FULL' },
      schemas: { 'a/b': ['v1.avsc', 'v2.avsc'], 'A.B': 'bill.proto' },
    });
    const { content, files, notes } = await describeAsClusterFile(target);
    assert.deepEqual(notes, []);
    assert.deepEqual(content, {
      brokers: 1,
      topics: { orders: { partitions: 2, replicationFactor: 1, configs: { 'retention.ms': '1000' } } },
      schemaRegistry: { compatibility: 'FULL' },
      schemas: {
        'A.B': {
          versions: [
            {
              file: '.eddy/schemas/A-B/A-B.proto',
              references: [{ name: 'money.proto', subject: 'money.proto', version: 1 }],
            },
          ],
        },
        'a/b': '.eddy/schemas/a-b-2/a-b-2.avsc',
        'money.proto': '.eddy/schemas/money-proto/money-proto.proto',
      },
    });
    await rm(join(root, 'money.proto'));
    await writeFiles([...files, ['.eddy/cluster.json', formatClusterFile(content)]]);
    const file = await loadClusterFile(join(root, '.eddy/cluster.json'));
    assert.deepEqual(await planClusterFile(file, target), emptyPlan);
  });
});
