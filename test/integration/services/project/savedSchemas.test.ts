/** Saves a registry as a cluster file, starts a second cluster from that file, and compares their schemas. */
// @slow
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import type { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import {
  type NewSchema,
  RegistryError,
  type SubjectVersion,
} from '../../../../src/client/schemas/registryService.ts';
import { hasContent } from '../../../../src/client/schemas/versionMetadata.ts';
import { canonicalText } from '../../../../src/formats/schema/kinds.ts';
import type { SchemaKind } from '../../../../src/formats/schema/schema.ts';
import { planClusterFile, validatePlan } from '../../../../src/services/project/applyClusterFile.ts';
import { listFileEntries } from '../../../../src/services/project/baseline.ts';
import type { ClusterFile } from '../../../../src/services/project/clusterFile.ts';
import { formatChange } from '../../../../src/services/project/clusterPlan.ts';
import type { LoadedClusterFile } from '../../../../src/services/project/loadClusterFile.ts';
import { provisionCluster } from '../../../../src/services/project/provisionCluster.ts';
import * as project from '../../../../src/services/threads/projectBundle.ts';
import { scaleRuns } from '../../../shortRun.ts';
import { type Cluster, cleanUp, start, startFrom, write } from './projectClusters.ts';

/** Follows the steps of the editor's command. With an existing file, it merges. */
async function save(original: Cluster, existing?: LoadedClusterFile, applied = existing?.content) {
  const decisions = { baseline: listFileEntries(applied ?? {}), selected: [] };
  const { content, files, notes } = existing
    ? await project.mergeCluster(original, existing, decisions, englishLocalizer)
    : await project.describeAsClusterFile(original);
  if (existing) for (const path of files.keys()) assert.ok(!existsSync(join(existing.root, path)), path);
  const file = await write(content, files, existing?.root);
  return {
    file,
    schemas: file.content.schemas ?? {},
    notes: notes.map(({ text }) => text(englishLocalizer)),
  };
}

/** Returns everything about a version except its numbers. */
async function readTree(
  registry: RegistryClient,
  subject: string,
  number: number | 'latest',
): Promise<object> {
  const { kind, text, references, metadata, ruleSet } =
    (await registry.version(subject, number)) ?? assert.fail(subject);
  const trees = references.map(async ({ name, subject, version }) => [
    name,
    await readTree(registry, subject, version),
  ]);
  const source = await registry.loadSource({ kind, text, references });
  return {
    subject,
    text: canonicalText(source),
    contract: [metadata, ruleSet].map((part) => (hasContent(part) ? part : undefined)),
    references: await Promise.all(trees),
  };
}

async function readSubjects({ registry }: Cluster) {
  const defaultLevel = await registry.level();
  const subjects = (await registry.subjects()).map(async (subject) => {
    const level = (await registry.level(subject)) ?? defaultLevel;
    return [subject, { level, latest: await readTree(registry, subject, 'latest') }] as const;
  });
  return new Map(await Promise.all(subjects));
}

async function saveAndCompare(original: Cluster, existing?: LoadedClusterFile) {
  const saved = await save(original, existing);
  assert.deepEqual(saved.notes, []);
  const copy = await startFrom(saved.file);
  assert.deepEqual(await readSubjects(copy), await readSubjects(original));
  return { ...saved, copy };
}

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

const avro = (type: string, revision: number, ...used: string[]) =>
  formatSchema('AVRO', type, revision, used);

/** Registers an Avro record. `used` has the version of each referenced type, and optionally its subject. */
async function register(
  { registry }: Cluster,
  [subject, type = subject]: readonly [subject: string, type?: string],
  revision: number,
  used: Readonly<Record<string, number | readonly [subject: string, version: number]>> = {},
  contract: Pick<NewSchema, 'metadata' | 'ruleSet'> = {},
): Promise<void> {
  const references = Object.entries(used).map(([name, target]) => {
    if (typeof target === 'number') return { name, subject: name, version: target };
    return { name, subject: target[0], version: target[1] };
  });
  const text = avro(type, revision, ...Object.keys(used));
  await registry.register(subject, { kind: 'AVRO', text, references, ...contract });
}

const subjectNames = [
  'T0',
  '42',
  '7',
  '주문',
  '결제',
  'a/b',
  'A.b',
  'a b',
  '__proto__',
  'constructor',
  'CON',
  ':.eu:x',
  '%2F?#',
  '𠀀'.repeat(80),
];
const levelArbitrary = fc.constantFrom(
  undefined,
  'NONE',
  'NONE',
  'BACKWARD',
  'FORWARD',
  'FULL',
  'BACKWARD_TRANSITIVE',
);
const ruleSet = { domainRules: [{ name: 'positive', kind: 'CONDITION', type: 'CEL', doc: null }] };
const subjectCount = 6;
const subjectIndex = fc.nat(subjectCount - 1);
const registration = fc.record({
  action: fc.constant('register' as const),
  index: subjectIndex,
  revision: fc.integer({ min: 1, max: 4 }),
  /** Each number selects one of the versions that were registered so far. */
  targets: fc.array(fc.nat(50), { maxLength: 3 }),
  metadata: fc.constantFrom(
    undefined,
    undefined,
    {},
    { properties: { owner: '' } },
    { properties: { owner: 'shop' } },
    { tags: { '**.a': ['PII'] } },
  ),
  ruleSet: fc.constantFrom(undefined, undefined, {}, ruleSet),
});
const stepArbitrary = fc.oneof(
  { weight: 8, arbitrary: registration },
  {
    weight: 2,
    arbitrary: fc.record({
      action: fc.constant('level' as const),
      index: fc.nat(subjectCount),
      level: levelArbitrary,
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({ action: fc.constant('delete' as const), position: fc.nat(50) }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      action: fc.constantFrom('merge' as const, 'merge' as const, 'replace' as const),
      /** Continues with a cluster that starts from the saved file, which has other version numbers. */
      restarts: fc.boolean(),
    }),
  },
);
type Step = typeof stepArbitrary extends fc.Arbitrary<infer Value> ? Value : never;

async function listVersions({ registry }: Cluster): Promise<readonly SubjectVersion[]> {
  const versions = [];
  for (const subject of await registry.subjects())
    for (const number of await registry.versions(subject))
      versions.push((await registry.version(subject, number)) ?? assert.fail(subject));
  return versions;
}

/** Two subjects define each type, so that one reference name can lead to different subjects and versions. */
async function registerStep(
  cluster: Cluster,
  kind: SchemaKind,
  subjects: readonly string[],
  step: Extract<Step, { action: 'register' }>,
): Promise<void> {
  const getTypeIndex = (subject: string): number => subjects.indexOf(subject) >> 1;
  const subject = subjects[step.index] ?? assert.fail();
  const versions = await listVersions(cluster);
  const candidates = versions.filter((other) => getTypeIndex(other.subject) < getTypeIndex(subject));
  const targets = step.targets.flatMap((number) => candidates[number % candidates.length] ?? []);
  const used = new Map(targets.map((target) => [`T${getTypeIndex(target.subject)}`, target]));
  const references = [...used].map(([type, target]) => ({
    name: referenceName(kind, type),
    subject: target.subject,
    version: target.version,
  }));
  const text = formatSchema(kind, `T${getTypeIndex(subject)}`, step.revision, [...used.keys()]);
  const { metadata, ruleSet } = step;
  await cluster.registry.register(subject, { kind, text, references, metadata, ruleSet }).catch((error) => {
    if (!(error instanceof RegistryError && error.failure === 'incompatible')) throw error;
  });
}

/** A version that the file lists is not deleted, because the project would then be ahead. */
async function deleteStep(cluster: Cluster, position: number, file?: LoadedClusterFile): Promise<void> {
  const versions = await listVersions(cluster);
  const used = new Set(versions.flatMap(({ references }) => references.map(({ subject }) => subject)));
  const listed = Object.keys(file?.content.schemas ?? {});
  const candidates = versions.filter(({ subject }) => !used.has(subject) && !listed.includes(subject));
  const selected = candidates[position % candidates.length];
  if (selected !== undefined) await cluster.registry.delete(selected.subject, selected.version, 'soft');
}

async function runSteps(
  kind: SchemaKind,
  subjects: readonly string[],
  steps: readonly Step[],
  initialFile?: LoadedClusterFile,
): Promise<void> {
  let file = initialFile;
  let cluster = await (file === undefined ? start() : startFrom(file));
  for (const step of steps) {
    if (step.action === 'level') await cluster.registry.setLevel(subjects[step.index], step.level);
    else if (step.action === 'register') await registerStep(cluster, kind, subjects, step);
    else if (step.action === 'delete') await deleteStep(cluster, step.position, file);
    else {
      const saved = await saveAndCompare(cluster, step.action === 'merge' ? file : undefined);
      file = saved.file;
      if (step.restarts) cluster = saved.copy;
    }
  }
  const last = await saveAndCompare(cluster, file);
  assert.deepEqual((await save(cluster, last.file)).schemas, last.schemas);
}

describe('the schemas of a saved cluster', () => {
  afterEach(cleanUp);

  for (const kind of ['AVRO', 'PROTOBUF', 'JSON'] as const) {
    it(`equal those of a generated ${kind} registry after each save and merge`, async () => {
      const property = fc.property(
        fc.shuffledSubarray(subjectNames, { minLength: subjectCount, maxLength: subjectCount }),
        fc.array(stepArbitrary, { minLength: 15, maxLength: 30 }),
        (subjects, steps) => runSteps(kind, subjects, steps),
      );
      await fc.assert(property, { numRuns: scaleRuns(8), plugins: [fc.afterEach(cleanUp)] });
    });

    it(`equal those of a generated ${kind} registry that began with the project's own files`, async () => {
      const path = (type: string) => (kind === 'AVRO' ? `${type}.avsc` : referenceName(kind, type));
      const files = [['T0'], ['T1', 'T0'], ['T2', 'T0', 'T1']].map(
        ([type = '', ...used]) => [path(type), formatSchema(kind, type, 1, used)] as const,
      );
      const subjects = [referenceName(kind, 'T0'), 'a', referenceName(kind, 'T1'), 'b', 'c', 'd'];
      const property = fc.property(fc.array(stepArbitrary, { minLength: 5, maxLength: 20 }), async (steps) =>
        runSteps(kind, subjects, steps, await write({ schemas: { c: path('T2') } }, files)),
      );
      await fc.assert(property, { numRuns: scaleRuns(8), plugins: [fc.afterEach(cleanUp)] });
    });
  }

  it('use the short forms, and list only the latest and the referenced versions', async () => {
    const original = await start();
    for (const revision of [1, 2, 3, 4]) await register(original, ['Money'], revision);
    await register(original, ['Unit'], 1);
    await register(original, ['Bill'], 1, { Money: 2 });
    const references = [{ name: 'Money', subject: 'Money', version: 1 }];
    assert.deepEqual((await saveAndCompare(original)).schemas, {
      Bill: { versions: [{ file: '.eddy/schemas/Bill/Bill.avsc', references }] },
      Money: ['.eddy/schemas/Money.v2/Money.avsc', '.eddy/schemas/Money/Money.avsc'],
      Unit: '.eddy/schemas/Unit/Unit.avsc',
    });
  });

  for (const defaultLevel of ['FULL', 'NONE']) {
    it(`inherit the default level ${defaultLevel} if Apicurio reports NONE for them`, async () => {
      const original = await start();
      const { registry } = original;
      await registry.setLevel(undefined, defaultLevel);
      await registry.setLevel('bills', 'FORWARD');
      await register(original, ['bills', 'Bill'], 1);
      await register(original, ['orders', 'Order'], 1);
      const overrides: Record<PropertyKey, unknown> = {
        url: `${registry.url}/apis/ccompat/v7`,
        level: async (subject?: string) => (await registry.level(subject)) ?? 'NONE',
      };
      const apicurio = new Proxy(registry, {
        get: (target, key) => overrides[key] ?? Reflect.get(target, key).bind(target),
      });
      const { file, notes } = await save({ ...original, registry: apicurio });
      assert.deepEqual(await readSubjects(await startFrom(file)), await readSubjects(original));
      assert.match(notes.join('\n'), defaultLevel === 'NONE' ? /^$/ : /^Apicurio reports .*: orders\.$/);
    });
  }

  it('include a subject that refers to its own older version', async () => {
    const original = await start();
    await original.registry.setLevel(undefined, 'NONE');
    await register(original, ['events', 'Created'], 1);
    await register(original, ['events', 'Updated'], 1, { Created: ['events', 1] });
    await saveAndCompare(original);
  });

  for (const [kind, name, text] of [
    ['PROTOBUF', '../x.proto', 'syntax = "proto3"; import "../x.proto"; message Bill { Money total = 1; }'],
    [
      'JSON',
      'https://shop.example/a/b',
      '{ "properties": { "total": { "$ref": "https://shop.example/a/b" } } }',
    ],
  ] as const) {
    it(`include a subject with the reference name ${name}`, async () => {
      const original = await start();
      await original.registry.register('money', {
        kind,
        text: formatSchema(kind, 'Money', 1, []),
        references: [],
      });
      await original.registry.register('bill', {
        kind,
        text,
        references: [{ name, subject: 'money', version: 1 }],
      });
      await saveAndCompare(original);
    });
  }

  it('omit only an unreadable subject and those that need it', async () => {
    const original = await start();
    for (const subject of ['Money', 'Unit']) await register(original, [subject], 1);
    await register(original, ['Line'], 1, { Money: 1 });
    await register(original, ['Bill'], 1, { Line: 1 });
    const readVersion = original.registry.version.bind(original.registry);
    original.registry.version = (subject, version) =>
      subject === 'Money' && version === 'latest'
        ? Promise.reject(new Error('Denied.'))
        : readVersion(subject, version);
    const { schemas, notes } = await save(original);
    assert.deepEqual(Object.keys(schemas), ['Unit']);
    assert.deepEqual(notes, [
      'Subject Money was not saved. Denied.',
      'Subject Line was not saved, because it needs Money.',
      'Subject Bill was not saved, because it needs Line.',
    ]);
  });

  it('omit a schema that the embedded registry would reject', async () => {
    const original = await start();
    await register(original, ['Old'], 1);
    original.registry.version = async () => ({
      subject: 'Old',
      id: 1,
      version: 1,
      kind: 'AVRO',
      text: '"Lost"',
      references: [],
    });
    const { schemas, notes } = await save(original);
    assert.deepEqual(schemas, {});
    assert.match(notes.join(), /^Subject Old was not saved\. Version 1 of Old is invalid: .*Lost/);
  });

  it('include a subject whose level cannot be read', async () => {
    const original = await start();
    await register(original, ['Money'], 1);
    original.registry.level = async (subject) => (subject ? assert.fail('Denied.') : 'BACKWARD');
    const { schemas, notes } = await save(original);
    assert.deepEqual(Object.keys(schemas), ['Money']);
    assert.deepEqual(notes, ['The level of Money was not saved. Denied.']);
  });

  it('contain no sensitive property, and still match the saved registry', async () => {
    const original = await start();
    const metadata = { properties: { owner: 'shop', token: 'hunter2' }, sensitive: ['token'] };
    await register(original, ['Money'], 1, {}, { metadata });
    const { file, notes } = await save(original);
    assert.match(readFileSync(file.path, 'utf8'), /"properties": \{ "owner": "shop" \}/);
    assert.deepEqual(notes, ['The sensitive properties of subject Money were omitted.']);
    assert.deepEqual((await planClusterFile(file, original)).changes, []);
  });

  it('get a newer version that changes only the metadata next to a sensitive property', async () => {
    const original = await start();
    const registerOwner = (owner: string) => {
      const metadata = { properties: { owner, token: 'hunter2' }, sensitive: ['token'] };
      return register(original, ['Money'], 1, {}, { metadata });
    };
    await registerOwner('shop');
    const first = await save(original);
    await registerOwner('billing');
    const { file } = await save(original, first.file);
    const latest = await (await startFrom(file)).registry.version('Money', 'latest');
    assert.deepEqual(latest?.metadata, { properties: { owner: 'billing' }, sensitive: ['token'] });
    assert.deepEqual(await planClusterFile(file, original), { changes: [], notes: [] });
  });

  describe("merged with the project's own files", () => {
    const files = [
      ['Bill.avsc', avro('Bill', 1, 'Money')],
      ['Money.avsc', avro('Money', 1)],
    ] as const;
    async function startProject() {
      const file = await write({ schemas: { bills: 'Bill.avsc' } }, files);
      return { file, original: await startFrom(file) };
    }

    it('do not change if the registry has not changed', async () => {
      const { file, original } = await startProject();
      assert.deepEqual((await saveAndCompare(original, file)).schemas, file.content.schemas);
    });

    it('get all newer versions', async () => {
      const file = await write({ schemas: { Money: 'Money.avsc' } }, files);
      const original = await startFrom(file);
      for (const revision of [2, 3]) await register(original, ['Money'], revision);
      assert.deepEqual((await saveAndCompare(original, file)).schemas, {
        Money: ['Money.avsc', '.eddy/schemas/Money.v2/Money.avsc', '.eddy/schemas/Money.v3/Money.avsc'],
      });
    });

    it('get the newer versions of an imported type, with their metadata', async () => {
      const { file, original } = await startProject();
      await register(original, ['Money'], 2, {}, { metadata: { properties: { owner: 'shop' } } });
      const merged = await saveAndCompare(original, file);
      await register(original, ['bills', 'Bill'], 2, { Money: 2 });
      await saveAndCompare(original, merged.file);
    });

    it('name the subject of an import if the registry uses another one', async () => {
      const original = await start();
      await register(original, ['money-value', 'Money'], 1);
      await register(original, ['bills', 'Bill'], 1, { Money: ['money-value', 1] });
      await saveAndCompare(original, await write({ schemas: { bills: 'Bill.avsc' } }, files));
    });

    it('get a newer version that refers to another subject than the import', async () => {
      const { file, original } = await startProject();
      await register(original, ['money-value', 'Money'], 1);
      await register(original, ['bills', 'Bill'], 2, { Money: ['money-value', 1] });
      await saveAndCompare(original, file);
    });

    it('keep a subject that the registry lacks', async () => {
      const { schemas, notes } = await save(
        await start(),
        await write({ schemas: { bills: 'Bill.avsc' } }, files),
      );
      assert.deepEqual(schemas, { bills: 'Bill.avsc' });
      assert.deepEqual(notes, ["Kept the project's schema of bills, which the registry lacks."]);
    });

    it('name a subject whose own file was edited after a merge', async () => {
      const file = await write({ schemas: { Money: 'Money.avsc' } }, files);
      const original = await startFrom(file);
      await register(original, ['Money'], 2);
      const merged = await save(original, file);
      project.writeProjectFiles(file.root, new Map([['Money.avsc', avro('Money', 3)]]));
      const { notes } = await save(original, merged.file);
      assert.deepEqual(notes, ["Kept the project's schema of Money, which the registry lacks."]);
    });

    it('keep an edited import', async () => {
      const { file, original } = await startProject();
      project.writeProjectFiles(file.root, new Map([['Money.avsc', avro('Money', 2)]]));
      const { schemas, notes } = await save(original, file);
      assert.deepEqual(schemas, file.content.schemas);
      assert.equal(notes.length, 2);
    });

    it('keep a file that is ahead as the latest version, after the version that another subject needs', async () => {
      const original = await start();
      await register(original, ['Money'], 2);
      await register(original, ['Refund'], 1, { Money: 1 });
      const { file, notes } = await save(original, await write({ schemas: { Money: 'Money.avsc' } }, files));
      assert.deepEqual(notes, ["Kept the project's schema of Money, which the registry lacks."]);
      const copy = await startFrom(file);
      assert.equal((await copy.registry.version('Money', 'latest'))?.text, avro('Money', 1));
      assert.deepEqual(
        (await readSubjects(copy)).get('Refund'),
        (await readSubjects(original)).get('Refund'),
      );
    });

    it('follow the order of a registry that has rolled back to an older schema', async () => {
      const original = await start();
      await original.registry.setLevel(undefined, 'NONE');
      await register(original, ['Money'], 1);
      const first = await save(original);
      await register(original, ['Money'], 2);
      const second = await save(original, first.file);
      await original.registry.delete('Money', 1, 'soft');
      await register(original, ['Money'], 1);
      await saveAndCompare(original, second.file);
    });
  });
});

describe('the object form of a subject', () => {
  afterEach(cleanUp);
  const files = [
    ['bill.avsc', avro('Bill', 1, 'Money')],
    ['m1.avsc', avro('Money', 1)],
    ['m2.avsc', avro('Money', 2)],
  ] as const;
  const billWith = (subject: string, version: number) => ({
    versions: [{ file: 'bill.avsc', references: [{ name: 'Money', subject, version }] }],
  });

  it('registers a reference first, with the version number that the registry has for it', async () => {
    const cluster = await start();
    await cluster.registry.setLevel(undefined, 'NONE');
    await register(cluster, ['money', 'Other'], 1);
    const file = await write(
      { schemas: { bill: billWith('money', 2), money: ['m1.avsc', 'm2.avsc'] } },
      files,
    );
    await provisionCluster(file, { ...cluster, seeds: false });
    const bill = await cluster.registry.version('bill', 'latest');
    assert.deepEqual(bill?.references, [{ name: 'Money', subject: 'money', version: 3 }]);
  });

  it('keeps its level in a merge, unless only the registry has changed it', async () => {
    const withLevel = (compatibility: 'FULL' | 'FORWARD') => ({
      schemas: { money: { compatibility, versions: ['m1.avsc'] } },
    });
    const cluster = await startFrom(await write(withLevel('FULL'), files));
    const merge = async (applied: ClusterFile) => {
      const { schemas, notes } = await save(cluster, await write(withLevel('FORWARD'), files), applied);
      return [Object(schemas.money).compatibility, ...notes];
    };
    assert.deepEqual(await merge(withLevel('FULL')), ['FORWARD']);
    assert.deepEqual(await merge({}), [
      'FORWARD',
      'Conflict in the compatibility level of subject money: the file keeps FORWARD, and the cluster has FULL.',
    ]);
    assert.deepEqual(await merge(withLevel('FORWARD')), ['FULL']);
    await cluster.registry.setLevel('money', undefined);
    assert.deepEqual(await merge({}), ['FORWARD']);
  });

  it('is checked against its own level, unless a version skips the check', async () => {
    const withSkip = (skipCompatibilityCheck: boolean) =>
      write(
        {
          schemas: {
            money: {
              compatibility: 'FULL',
              versions: ['m1.avsc', { file: 'm2.avsc', skipCompatibilityCheck }],
            },
          },
        },
        files,
      );
    await assert.rejects(startFrom(await withSkip(false)), /m2\.avsc in subject money: .*incompatible.*FULL/);
    const file = await withSkip(true);
    assert.deepEqual((await planClusterFile(file, await start())).changes.map(formatChange), [
      'set the compatibility level of subject money (not set -> FULL)',
      'register m1.avsc in subject money',
      'register m2.avsc in subject money without a compatibility check',
    ]);
    assert.equal(await (await startFrom(file)).registry.level('money'), 'FULL');
  });

  it('is validated with its references before a change', async () => {
    const cluster = await start();
    for (const revision of [1, 2]) await register(cluster, ['money', 'Money'], revision);
    await register(cluster, ['bill', 'Bill'], 1, { Money: ['money', 2] });
    const file = await write({ schemas: { bill: billWith('money', 1), money: 'm1.avsc' } }, files);
    await assert.rejects(
      validatePlan(await planClusterFile(file, cluster), cluster),
      /incompatible with version 1/,
    );
  });

  it('is skipped if its reference would replace a later version', async () => {
    const cluster = await start();
    await register(cluster, ['money', 'Money'], 2);
    const file = await write(
      { schemas: { bill: billWith('money', 1), money: ['m1.avsc', 'm2.avsc'] } },
      files,
    );
    const { changes, notes } = await planClusterFile(file, cluster);
    assert.deepEqual([changes, notes[1]], [[], 'bill.avsc is skipped, because it refers to m1.avsc.']);
  });

  it('fails if the registry drops the rules', async () => {
    const cluster = await start();
    const send = cluster.registry.register.bind(cluster.registry);
    cluster.registry.register = (subject, schema) => send(subject, { ...schema, ruleSet: undefined });
    const file = await write({ schemas: { money: { versions: [{ file: 'm1.avsc', ruleSet }] } } }, files);
    await assert.rejects(provisionCluster(file, { ...cluster, seeds: false }), /without its "ruleSet"/);
  });

  it('rejects a missing version, a missing file and a cycle', async () => {
    const missingVersion = write({ schemas: { bill: billWith('money', 2), money: 'm1.avsc' } }, files);
    await assert.rejects(missingVersion, /cluster\.json:\d+: This file has no version 2 of subject money/);
    await assert.rejects(write({ schemas: { bill: billWith('bill', 1) } }, []), /bill\.avsc does not exist/);
    await assert.rejects(
      startFrom(await write({ schemas: { bill: billWith('bill', 1) } }, files)),
      /cycle of references/,
    );
  });
});
