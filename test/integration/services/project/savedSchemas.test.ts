/** Saves a registry as a cluster file, starts a second cluster from that file, and compares their schemas. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import fc from 'fast-check';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import type { SubjectReference } from '../../../../src/client/schemas/registryService.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import type { SchemaKind } from '../../../../src/formats/schema/schema.ts';
import { type ClusterFile, clusterFilePath } from '../../../../src/services/project/clusterFile.ts';
import type { ClusterDescription } from '../../../../src/services/project/describeAsClusterFile.ts';
import { type LoadedClusterFile, loadClusterFile } from '../../../../src/services/project/loadClusterFile.ts';
import { mergeDescription } from '../../../../src/services/project/mergeDescription.ts';
import { provisionCluster } from '../../../../src/services/project/provisionCluster.ts';
import * as project from '../../../../src/services/threads/projectBundle.ts';

interface Cluster {
  readonly service: ClusterClient;
  readonly registry: RegistryClient;
}

const cleanups: (() => Promise<unknown>)[] = [];

async function cleanUp(): Promise<void> {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
}

async function start(): Promise<Cluster> {
  const server = await startCluster(
    {
      ports: [0],
      schemaRegistryPort: 0,
      autoCreateTopics: false,
      defaultPartitions: 1,
      defaultReplicationFactor: 1,
      memoryLimitMebibytes: 64,
      topics: [],
    },
    { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
  );
  const bootstrapServers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
  const service = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers } });
  cleanups.push(
    () => server.close(),
    () => service.close(),
  );
  return { service, registry: new RegistryClient({ url: server.schemaRegistry?.url ?? assert.fail() }) };
}

async function write({ content, files, notes }: ClusterDescription, folder?: string) {
  const root = folder ?? (await mkdtemp(join(tmpdir(), 'eddy-saved-')));
  cleanups.push(() => rm(root, { recursive: true, force: true }));
  project.writeProjectFiles(
    root,
    new Map([...files, [clusterFilePath, project.formatClusterFile(content, notes)]]),
  );
  return await loadClusterFile(join(root, clusterFilePath));
}

async function startFrom(description: ClusterDescription, folder?: string): Promise<Cluster> {
  const copy = await start();
  await provisionCluster(await write(description, folder), { ...copy, seeds: false });
  return copy;
}

async function readLatest({ registry }: Cluster, subject: string) {
  const latest = await registry.version(subject, 'latest');
  if (latest === undefined) return undefined;
  const { text, references } = await registry.loadSource(latest);
  return { text, references: new Map(references.map((reference) => [reference.name, reference.text])) };
}

/**
 * Checks that each subject is either restored or named. Only a subject that a note names can have other
 * referenced texts. Returns the description, the copy and the omitted subjects.
 */
async function saveAndStart(original: Cluster) {
  const description = await project.describeAsClusterFile(original);
  const copy = await startFrom(description);
  const hasNote = (text: string) => description.notes.some((note) => note.includes(text));
  const omitted: string[] = [];
  for (const subject of await original.registry.subjects()) {
    const [actual, expected] = [await readLatest(copy, subject), await readLatest(original, subject)];
    if (hasNote(`Subject ${subject} was omitted.`)) omitted.push(subject);
    else if (
      hasNote(`Subject ${subject} refers to several`) ||
      hasNote(`latest schema of subject ${subject}.`)
    )
      assert.equal(actual?.text, expected?.text, subject);
    else assert.deepEqual(actual, expected, subject);
  }
  return { ...description, copy, omitted };
}

async function mergeAndStart(original: Cluster, file: LoadedClusterFile) {
  const merged = mergeDescription(file.content, await project.describeAsClusterFile(original));
  const description = await project.verifySchemas(merged, englishLocalizer, file);
  return { ...description, copy: await startFrom(description, file.root) };
}

const countVersions = ({ schemas = {} }: ClusterFile) =>
  Object.entries(schemas).map(([subject, paths]) => `${subject}: ${[paths].flat().length}`);

const referenceName = (kind: SchemaKind, type: string): string =>
  ({ AVRO: type, PROTOBUF: `v1/${type}.proto`, JSON: `${type}.json` })[kind];

/** Each revision is backward compatible with the earlier ones, but an earlier one cannot follow it. */
function formatSchema(kind: SchemaKind, type: string, revision: number, used: readonly string[]): string {
  const symbols = Array.from({ length: revision }, (_, index) => `${type}S${index}`);
  if (kind === 'AVRO') {
    const state = { name: 'state', type: { type: 'enum', name: `${type}State`, symbols } };
    const fields = [state, ...used.map((name) => ({ name: `f${name}`, type: name }))];
    return JSON.stringify({ type: 'record', name: type, fields });
  }
  if (kind === 'JSON') {
    const members = used.map((name) => [name, { $ref: referenceName(kind, name) }]);
    return JSON.stringify({
      type: 'object',
      properties: { state: { enum: symbols }, ...Object.fromEntries(members) },
    });
  }
  const imports = used.map((name) => `import "${referenceName(kind, name)}";`);
  const fields = used.map((name, index) => `${name} f${name} = ${index + 1};`);
  const messages = symbols.map((symbol) => `message ${symbol} {}`);
  return ['syntax = "proto3";', ...imports, `message ${type} {`, ...fields, '}', ...messages].join('\n');
}

/** Registers an Avro record. `used` has the version of each referenced type, and optionally its subject. */
async function register(
  { registry }: Cluster,
  [subject, type = subject]: readonly [subject: string, type?: string],
  revision: number,
  used: Readonly<Record<string, number | readonly [subject: string, version: number]>> = {},
): Promise<void> {
  const references = Object.entries(used).map(([name, target]) => {
    if (typeof target === 'number') return { name, subject: name, version: target };
    return { name, subject: target[0], version: target[1] };
  });
  const text = formatSchema('AVRO', type, revision, Object.keys(used));
  await registry.register(subject, { kind: 'AVRO', text, references });
}

/** Each type uses some earlier types. In each round, it can change, and can move to their latest versions. */
const typeArbitrary = fc.record({
  name: fc.constantFrom('A', 'M', 'Z'),
  usedIndexes: fc.uniqueArray(fc.nat(5), { maxLength: 2 }),
  changes: fc.array(fc.constantFrom('none', 'revise', 'upgrade'), { minLength: 3, maxLength: 3 }),
});
const typesArbitrary = fc.array(typeArbitrary, { minLength: 3, maxLength: 6 });
type GeneratedType = typeof typeArbitrary extends fc.Arbitrary<infer Type> ? Type : never;

async function generate(
  { registry }: Cluster,
  kind: SchemaKind,
  types: readonly GeneratedType[],
): Promise<void> {
  const names = types.map(({ name }, index) => `${name}${index}`);
  const latest = new Map<string, SubjectReference>();
  const pinned = new Map<string, readonly SubjectReference[]>();
  for (let round = 0; round <= 3; round += 1) {
    for (const [index, { usedIndexes, changes }] of types.entries()) {
      const change = changes[round - 1] ?? 'upgrade';
      if (change === 'none') continue;
      const type = names[index] ?? '';
      const used = [...new Set(usedIndexes.flatMap((number) => names[number % index] ?? []))];
      if (change === 'upgrade')
        pinned.set(
          type,
          used.flatMap((name) => latest.get(name) ?? []),
        );
      const subject = referenceName(kind, type);
      const schema = {
        kind,
        text: formatSchema(kind, type, round + 1, used),
        references: pinned.get(type) ?? [],
      };
      if ((await registry.checkCompatibility(subject, schema)).length > 0) continue;
      const { version } = await registry.register(subject, schema);
      latest.set(type, { name: subject, subject, version });
    }
  }
}

describe('the schemas of a saved cluster', () => {
  afterEach(cleanUp);

  for (const kind of ['AVRO', 'PROTOBUF', 'JSON'] as const) {
    it(`start with the same latest and referenced texts, for generated ${kind} registries`, async () => {
      const property = fc.asyncProperty(typesArbitrary, async (types) => {
        const original = await start();
        await generate(original, kind, types);
        const { notes } = await saveAndStart(original);
        // Only a schema that uses two versions of one type has no exact form as files.
        if (notes.length > 0) assert.match(notes[0] ?? '', /several versions/);
      });
      await fc.assert(property.afterEach(cleanUp), { numRuns: 8 });
    });
  }

  it('list versions only from a referenced one, at every depth, and without deleted ones', async () => {
    const original = await start();
    for (const revision of [1, 2, 3, 4, 5]) await register(original, ['Money'], revision);
    await original.registry.delete('Money', 4, 'soft');
    await register(original, ['Line'], 1, { Money: 2 });
    await register(original, ['Line'], 2, { Money: 5 });
    for (const revision of [1, 2]) await register(original, ['Bill'], revision, { Line: 1 });
    const { content, notes } = await saveAndStart(original);
    assert.deepEqual(countVersions(content), ['Money: 3', 'Line: 2', 'Bill: 1']);
    assert.deepEqual(notes, []);
  });

  it('register the users of an older version first, if a reference is not named like its subject', async () => {
    const original = await start();
    for (const [subject, version] of [
      ['b', 1],
      ['a', 2],
    ] as const) {
      await register(original, ['money-value', 'Money'], version);
      const references = [{ name: 'Money', subject: 'money-value', version }];
      const text = formatSchema('AVRO', 'Bill', 1, ['Money']);
      await original.registry.register(subject, { kind: 'AVRO', text, references });
    }
    assert.deepEqual((await saveAndStart(original)).notes, []);
  });

  for (const isDefault of [false, true]) {
    it(`handle incompatible versions, with NONE as the ${isDefault ? 'default' : "subject's"} level`, async () => {
      const original = await start();
      await original.registry.setLevel(isDefault ? undefined : 'Money', 'NONE');
      for (const revision of [2, 1]) await register(original, ['Money'], revision);
      await register(original, ['Bill'], 1, { Money: 1 });
      await register(original, ['Refund'], 1, { Money: 2 });
      const { notes, files } = await saveAndStart(original);
      const expected = [
        'The compatibility level NONE of subject Money was omitted.',
        'Subject Bill was omitted. It refers to a version of Money that this file does not list.',
      ];
      assert.deepEqual(notes, isDefault ? [] : expected);
      assert.equal(files.has('.eddy/schemas/Bill/Bill.avsc'), isDefault);
    });
  }

  it('start if a subject is named like a number, which a JSON object lists first', async () => {
    const original = await start();
    for (const revision of [1, 2]) await register(original, ['Money'], revision);
    await register(original, ['42', 'Bill'], 1, { Money: 2 });
    await register(original, ['Refund'], 1, { Money: 1 });
    assert.deepEqual((await saveAndStart(original)).omitted, ['Refund']);
  });

  it('keep a subject that uses two versions of one type, with the newest one', async () => {
    const original = await start();
    for (const revision of [1, 2]) await register(original, ['Money'], revision);
    await register(original, ['Line'], 1, { Money: 1 });
    await register(original, ['Bill'], 1, { Line: 1, Money: 2 });
    const { notes, copy } = await saveAndStart(original);
    assert.deepEqual(notes, [
      'Subject Bill refers to several versions of Money. This file uses the newest for it.',
      'A reference from Bill changes the latest schema of subject Line.',
    ]);
    const money = await readLatest(original, 'Money');
    assert.equal((await readLatest(copy, 'Bill'))?.references.get('Money'), money?.text);
  });

  it('use the schema that was registered last if two subjects have versions of one type', async () => {
    const original = await start();
    for (const revision of [1, 2]) await register(original, ['legacy', 'Money'], revision);
    await register(original, ['Money'], 3);
    await register(original, ['Line'], 1, { Money: ['legacy', 2] });
    await register(original, ['Total'], 1, { Money: 1, Line: 1 });
    const { files } = await project.describeAsClusterFile(original);
    assert.equal(files.get('.eddy/schemas/Total/Money.avsc'), (await readLatest(original, 'Money'))?.text);
  });

  it('omit a subject with two versions of one type if an older text would become the latest', async () => {
    const original = await start();
    await original.registry.setLevel(undefined, 'NONE');
    for (const revision of [1, 2]) await register(original, ['Money'], revision);
    for (const revision of [1, 2]) await register(original, ['Line'], revision, { Money: 1 });
    await register(original, ['Bill'], 1, { Line: 1, Money: 2 });
    assert.deepEqual((await saveAndStart(original)).omitted, ['Bill']);
  });

  it('treat the same text in two subjects as one version', async () => {
    const original = await start();
    for (const subject of ['Unit', 'unit-value']) await register(original, [subject, 'Unit'], 1);
    await register(original, ['Money'], 1, { Unit: 1 });
    await register(original, ['money-value', 'Money'], 1, { Unit: ['unit-value', 1] });
    await register(original, ['Line'], 1, { Money: 1 });
    await register(original, ['Bill'], 1, { Line: 1, Money: ['money-value', 1] });
    assert.deepEqual((await saveAndStart(original)).notes, []);
  });

  it('do not compare the version numbers of different subjects', async () => {
    const original = await start();
    await register(original, ['new', 'Money'], 3);
    for (const revision of [1, 2]) await register(original, ['old', 'Money'], revision);
    await register(original, ['Bill'], 1, { Money: ['old', 2] });
    await register(original, ['Refund'], 1, { Money: ['new', 1] });
    assert.deepEqual((await saveAndStart(original)).notes, []);
  });

  it('include a subject that refers to its own older version', async () => {
    const original = await start();
    await original.registry.setLevel(undefined, 'NONE');
    await register(original, ['events', 'Created'], 1);
    await register(original, ['events', 'Updated'], 1, { Created: ['events', 1] });
    const { content, notes } = await saveAndStart(original);
    assert.deepEqual([countVersions(content), notes], [['events: 2'], []]);
  });

  for (const [kind, name, text] of [
    ['PROTOBUF', '../x.proto', 'syntax = "proto3"; import "../x.proto"; message Bill { Money total = 1; }'],
    ['JSON', 'a/b.json', '{ "properties": { "total": { "$ref": "a/b.json" } } }'],
  ] as const) {
    it(`omit a subject with the reference name ${name}, unless a merge keeps it`, async () => {
      const original = await start();
      const plain = { kind, text: formatSchema(kind, 'Money', 1, []), references: [] };
      await original.registry.register('money', plain);
      await original.registry.register('bill', plain);
      const file = await write(await project.describeAsClusterFile(original));
      await original.registry.delete('bill', undefined, 'soft');
      const references = [{ name, subject: 'money', version: 1 }];
      await original.registry.register('bill', { kind, text, references });
      const { notes, files } = await saveAndStart(original);
      assert.deepEqual(notes, [
        `Subject bill was omitted. The name of its reference ${name} is not a plain file name.`,
      ]);
      assert.equal(files.size, 1);
      assert.deepEqual((await mergeAndStart(original, file)).notes, []);
    });
  }

  it('survive failed requests for the list of versions and for an older version', async () => {
    const original = await start();
    for (const revision of [1, 2, 3]) await register(original, ['Money'], revision);
    await register(original, ['Bill'], 1, { Money: 1 });
    const { registry } = original;
    const readVersion = registry.version.bind(registry);
    const fail = () => Promise.reject(new Error('Denied.'));
    registry.versions = fail;
    registry.version = (subject, version, withDeleted) =>
      version === 2 ? fail() : readVersion(subject, version, withDeleted);
    assert.deepEqual(countVersions((await saveAndStart(original)).content), ['Money: 2', 'Bill: 1']);
  });

  it("read the subjects' levels in parallel, but not all at once", async () => {
    const original = await start();
    for (let index = 0; index < 25; index += 1) await register(original, [`Type${index}`], 1);
    let [pending, maxPending] = [0, 0];
    const level = mock.method(original.registry, 'level', async () => {
      maxPending = Math.max(maxPending, ++pending);
      await Promise.resolve();
      pending -= 1;
      return undefined;
    });
    await project.describeAsClusterFile(original);
    assert.deepEqual([level.mock.callCount(), maxPending], [26, 10]);
  });

  it("keep the project's subjects in a merge, and omit a subject whose version of them is rejected", async () => {
    const original = await start();
    for (const revision of [1, 2]) await register(original, ['Money'], revision);
    const file = await write(await project.describeAsClusterFile(original));
    await register(original, ['Bill'], 1, { Money: 1 });
    await register(original, ['Refund'], 1, { Money: 2 });
    const { content, notes, copy } = await mergeAndStart(original, file);
    assert.deepEqual(countVersions(content), ['Money: 1', 'Refund: 1']);
    assert.match(notes.join(), /^Subject Bill was omitted/);
    assert.deepEqual(await readLatest(copy, 'Money'), await readLatest(original, 'Money'));
  });

  it('include a new subject that adds a version to a kept one, and name the kept one', async () => {
    const original = await start();
    await register(original, ['Money'], 1);
    const file = await write(await project.describeAsClusterFile(original));
    await register(original, ['Money'], 2);
    for (const subject of ['Bill', 'Refund']) await register(original, [subject], 1, { Money: 2 });
    const { notes, copy } = await mergeAndStart(original, file);
    assert.deepEqual(notes, ['A reference from Bill changes the latest schema of subject Money.']);
    for (const subject of ['Money', 'Bill', 'Refund'])
      assert.deepEqual(await readLatest(copy, subject), await readLatest(original, subject));
  });

  it('do not overwrite the file of a kept subject whose name has the same folder name', async () => {
    const original = await start();
    let file = await write({ content: {}, files: new Map(), notes: [] });
    for (const [index, subject] of ['환불', '주문', '결제'].entries()) {
      await register(original, [subject, `Type${index}`], 1);
      const { copy } = await mergeAndStart(original, file);
      for (const saved of await original.registry.subjects())
        assert.deepEqual(await readLatest(copy, saved), await readLatest(original, saved));
      file = await loadClusterFile(join(file.root, clusterFilePath));
    }
  });
});
