/** Changes a cluster and its file, merges them, and starts a second cluster from the result. */
// @slow
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { advanceBaseline, type Baseline } from '../../../../src/services/project/baseline.ts';
import type { ClusterFile } from '../../../../src/services/project/clusterFile.ts';
import { compareEntries } from '../../../../src/services/project/compareEntries.ts';
import type { LoadedClusterFile } from '../../../../src/services/project/loadClusterFile.ts';
import { mergeCluster } from '../../../../src/services/project/mergeCluster.ts';
import { describeEntry, isRemoval } from '../../../../src/services/project/resolveEntries.ts';
import { expandEntry } from '../../../../src/services/project/subjectEntry.ts';
import { scaleRuns } from '../../../shortRun.ts';
import { type Cluster, cleanUp, start, startFrom, write } from './projectClusters.ts';

const schemaFiles = [
  ['int.avsc', '"int"'],
  ['long.avsc', '"long"'],
] as const;

class Project {
  readonly cluster: Cluster;
  file: LoadedClusterFile;
  baseline: Baseline = {};

  constructor(cluster: Cluster, file: LoadedClusterFile) {
    this.cluster = cluster;
    this.file = file;
  }

  static async start(content: ClusterFile, files: Iterable<readonly [string, string]> = schemaFiles) {
    const file = await write(content, files);
    const project = new Project(await startFrom(file), file);
    await project.record('comparison');
    return project;
  }

  async record(occasion: 'comparison' | 'save'): Promise<void> {
    const entries = await compareEntries(this.cluster, this.file, this.baseline);
    this.baseline = advanceBaseline(this.baseline, entries, occasion);
  }

  async edit(content: ClusterFile): Promise<void> {
    this.file = await write(content, [], this.file.root);
    await this.record('comparison');
  }

  /** Follows the steps of the editor's command. An offer is `-name` to remove, or `+name` to add again. */
  async merge(isSelected: (offer: string) => boolean = () => false) {
    const { cluster, file, baseline } = this;
    const removals = (await compareEntries(cluster, file, baseline)).filter(isRemoval);
    const offers = removals.map(
      (entry) => (entry.file === undefined ? '+' : '-') + describeEntry(entry, englishLocalizer),
    );
    const selected = removals.filter((_, index) => isSelected(offers[index] ?? ''));
    const { content, files, notes } = await mergeCluster(
      cluster,
      file,
      { baseline, selected },
      englishLocalizer,
    );
    this.file = await write(content, files, file.root);
    await this.record('save');
    return { offers: offers.sort(), notes: notes.map(({ text }) => text(englishLocalizer)) };
  }
}

/** The model of a file or a cluster. Each key is the name that Merge shows for the entry. */
type Model = Readonly<Record<string, string | undefined>>;

const names = ['a', 'b', 'c'];
const configs = ['retention.ms', 'segment.ms'];
const defaultLevel = 'the default compatibility level';
const levelOf = (name: string) => `the compatibility level of subject ${name}`;
const levels = [undefined, 'NONE', 'FULL', 'FORWARD'] as const;
const domains = new Map<string, readonly (string | undefined)[]>([
  [defaultLevel, levels],
  ...names.flatMap((name): [string, readonly (string | undefined)[]][] => [
    [`topic ${name}`, ['', '', '', undefined]],
    [`partitions of topic ${name}`, ['1', '2', '3']],
    ...configs.map((key): [string, (string | undefined)[]] => [
      `${key} of topic ${name}`,
      [undefined, '100000', '200000', '300000'],
    ]),
    [`subject ${name}`, ['', '', '', undefined]],
    [levelOf(name), levels],
  ]),
]);
const findParent = (key: string) => / of (\w+ \w)$/.exec(key)?.[1];
const valuesArbitrary = fc.record(
  Object.fromEntries(Array.from(domains, ([key, values]) => [key, fc.constantFrom(...values)])),
);
const changesArbitrary = fc
  .tuple(valuesArbitrary, fc.subarray([...domains.keys()]))
  .map(([values, keys]): Model => Object.fromEntries(keys.map((key) => [key, values[key]])));

/** Omits the missing entries, and those within a missing topic or subject. */
function prune(model: Model): Model {
  const exists = (key: string) => model[key] !== undefined && model[findParent(key) ?? key] !== undefined;
  return Object.fromEntries(Object.entries(model).filter(([key]) => exists(key)));
}

function toContent(model: Model): ClusterFile {
  const topics = names
    .filter((name) => `topic ${name}` in model)
    .map((name) => {
      const values = configs.map((key) => [key, model[`${key} of topic ${name}`]]);
      const partitions = Number(model[`partitions of topic ${name}`]);
      return [name, { partitions, configs: Object.fromEntries(values) }];
    });
  const schemas = names
    .filter((name) => `subject ${name}` in model)
    .map((name) => [name, { compatibility: model[levelOf(name)], versions: ['int.avsc'] }]);
  const compatibility = model[defaultLevel];
  return {
    topics: Object.fromEntries(topics),
    schemaRegistry: compatibility === undefined ? true : { compatibility },
    schemas: Object.fromEntries(schemas),
  };
}

/** Like an application, it deletes a topic and creates it again. */
async function changeCluster({ service, registry }: Cluster, before: Model, after: Model): Promise<void> {
  await registry.setLevel(undefined, after[defaultLevel] ?? 'BACKWARD');
  for (const name of names) {
    if (`topic ${name}` in before) await service.deleteTopics([name]);
    const { partitions, configs: values = {} } = toContent(after).topics?.[name] ?? {};
    const set = Object.entries(values).flatMap(([key, value]) => (value ? [[key, String(value)]] : []));
    if (partitions !== undefined)
      await service.createTopic({ name, partitions, replicationFactor: 1, configs: Object.fromEntries(set) });
    if (`subject ${name}` in after) {
      await registry.register(name, { kind: 'AVRO', text: '"int"', references: [] });
      await registry.setLevel(name, after[levelOf(name)]);
    } else if (`subject ${name}` in before) await registry.delete(name, undefined, 'soft');
  }
}

async function readModel({ service, registry }: Cluster): Promise<Model> {
  const model: Record<string, string | undefined> = {};
  const level = await registry.level();
  if (level !== 'BACKWARD') model[defaultLevel] = level;
  for (const { name, partitions } of (await service.metadata()).topics) {
    if (!names.includes(name)) continue;
    model[`topic ${name}`] = '';
    model[`partitions of topic ${name}`] = String(partitions.length);
    for (const entry of (await service.admin.describeTopicConfigs([name])).values.get(name) ?? [])
      if (entry.source === 'dynamic-topic') model[`${entry.name} of topic ${name}`] = entry.value;
  }
  for (const name of await registry.subjects())
    Object.assign(model, { [`subject ${name}`]: '', [levelOf(name)]: await registry.level(name) });
  return prune(model);
}

/** Starts from the cluster, and repeats the file's edits there. */
function predict(applied: Model, file: Model, cluster: Model, acceptsRemovals: boolean) {
  const model = { ...cluster };
  const [offers, conflicts]: [string[], string[]] = [[], []];
  for (const key of domains.keys()) {
    const parent = findParent(key);
    if (parent !== undefined && !(parent in file && parent in cluster)) {
      if (parent in file) model[key] = file[key];
      continue;
    }
    const isEdited = file[key] !== applied[key];
    if (isEdited) model[key] = file[key];
    if (key.startsWith('partitions') && !isEdited && Number(cluster[key]) < Number(file[key])) {
      offers.push(`-${key}`);
      if (!acceptsRemovals) model[key] = file[key];
    } else if (key in applied && key in file !== key in cluster) {
      offers.push((key in file ? '-' : '+') + key);
      model[key] = acceptsRemovals ? undefined : file[key];
    } else if (isEdited && cluster[key] !== applied[key] && cluster[key] !== file[key]) conflicts.push(key);
  }
  return { model: prune(model), offers: offers.sort(), conflicts: conflicts.sort() };
}

const listConflicts = (notes: readonly string[]) =>
  notes.flatMap((note) => /^Conflict in (.*?):/.exec(note)?.[1] ?? []).sort();

describe('merging a cluster into its file', () => {
  afterEach(cleanUp);

  for (const acceptsRemovals of [true, false]) {
    const title = acceptsRemovals
      ? "gives the cluster plus the file's edits if every removal is accepted"
      : 'loses nothing of the file if no removal is accepted';
    it(title, async () => {
      const isSelected = (offer: string) => acceptsRemovals && offer.startsWith('-');
      const property = fc.property(
        valuesArbitrary,
        changesArbitrary,
        changesArbitrary,
        async (initial, fileChanges, clusterChanges) => {
          const applied = prune(initial);
          const file = prune({ ...initial, ...fileChanges });
          const cluster = prune({ ...initial, ...clusterChanges });
          const project = await Project.start(toContent(applied));
          await changeCluster(project.cluster, applied, cluster);
          await project.edit(toContent(file));
          const { model, offers, conflicts } = predict(applied, file, cluster, acceptsRemovals);
          const first = await project.merge(isSelected);
          assert.deepEqual([first.offers, listConflicts(first.notes)], [offers, conflicts]);
          const { content } = project.file;
          const second = await project.merge(isSelected);
          assert.deepEqual(
            second.offers,
            offers.filter((offer) => !isSelected(offer)),
          );
          assert.deepEqual([project.file.content, listConflicts(second.notes)], [content, conflicts]);
          assert.deepEqual(await readModel(await startFrom(project.file)), model);
          assert.deepEqual(await readModel(project.cluster), cluster);
          if (acceptsRemovals) return;
          for (const [key, value] of Object.entries(file)) {
            assert.ok(key in model, key);
            if (key.startsWith('partitions')) assert.ok(Number(model[key]) >= Number(value), key);
          }
        },
      );
      await fc.assert(property, { numRuns: scaleRuns(15), plugins: [fc.afterEach(cleanUp)] });
    });
  }

  it('adds the selected entries to the file again', async () => {
    const model = prune(Object.fromEntries(Array.from(domains, ([key, values]) => [key, values[1]])));
    const project = await Project.start(toContent(model));
    await project.edit({ topics: { a: {} }, schemas: { a: 'int.avsc' } });
    await project.merge(() => true);
    assert.deepEqual(await readModel(await startFrom(project.file)), model);
    assert.deepEqual(await project.merge(), { offers: [], notes: [] });
  });

  it('does not bring back a removed topic that an application has created again', async () => {
    const project = await Project.start({ topics: { a: {} } });
    await project.cluster.service.deleteTopics(['a']);
    await project.edit({});
    await project.cluster.service.createTopic({ name: 'a', partitions: 1, replicationFactor: 1 });
    assert.deepEqual([(await project.merge()).offers, project.file.content.topics], [['+topic a'], {}]);
  });

  it('keeps the partitions of a topic that an application has created again with fewer', async () => {
    const topics = { a: { partitions: 6, replicationFactor: 1 } };
    const project = await Project.start({ topics });
    await project.cluster.service.deleteTopics(['a']);
    await project.cluster.service.createTopic({ name: 'a', partitions: 1, replicationFactor: 1 });
    assert.deepEqual((await project.merge()).offers, ['-partitions of topic a']);
    assert.deepEqual(project.file.content.topics, topics);
    await project.merge(() => true);
    assert.equal(project.file.content.topics?.a?.partitions, 1);
  });

  it('finds no conflict in a value that Kafka only spells differently', async () => {
    const ratio = (value: string | number) => ({ configs: { 'min.cleanable.dirty.ratio': value } });
    const configs = { 'retention.ms': '+0100000', 'cleanup.policy': 'compact, delete', preallocate: 'TRUE' };
    const topics = { a: ratio('0.50'), b: ratio(0.0001), c: ratio(1), d: { configs } };
    assert.deepEqual(await (await Project.start({ topics })).merge(), { offers: [], notes: [] });
  });

  it('keeps a file that has returned to an older version, until the user selects the newer one', async () => {
    const project = await Project.start({ schemas: { a: ['int.avsc', 'long.avsc'] } });
    await project.edit({ schemas: { a: 'int.avsc' } });
    assert.deepEqual((await project.merge()).offers, ['+version 2 of subject a']);
    assert.deepEqual(project.file.content.schemas, { a: 'int.avsc' });
    await project.cluster.registry.register('a', { kind: 'AVRO', text: '"double"', references: [] });
    assert.deepEqual((await project.merge()).offers, ['+version 2 of subject a']);
    assert.deepEqual(project.file.content.schemas, { a: 'int.avsc' });
    await project.merge(() => true);
    assert.deepEqual(project.file.content.schemas, {
      a: ['int.avsc', '.eddy/schemas/a.v2/a.avsc', '.eddy/schemas/a.v3/a.avsc'],
    });
  });

  it('adds a version that only the registry has got, without a prompt', async () => {
    const project = await Project.start({ schemas: { a: 'int.avsc' } });
    await project.cluster.registry.register('a', { kind: 'AVRO', text: '"double"', references: [] });
    assert.deepEqual(await project.merge(), { offers: [], notes: [] });
    assert.deepEqual(project.file.content.schemas, { a: ['int.avsc', '.eddy/schemas/a.v2/a.avsc'] });
  });

  it("takes Apicurio's level NONE only if that is also the default", async () => {
    const project = await Project.start({
      schemas: { a: { compatibility: 'FULL', versions: ['int.avsc'] } },
    });
    const { registry } = project.cluster;
    Object.assign(registry, { url: `${registry.url}/apis/ccompat/v7` });
    const mergeLevel = async (subject: string | undefined) => {
      await registry.setLevel(subject, 'NONE');
      await project.merge();
      return expandEntry(project.file.content.schemas?.a ?? []).compatibility;
    };
    assert.deepEqual([await mergeLevel('a'), await mergeLevel(undefined)], ['FULL', 'NONE']);
  });

  it('keeps the replicas for which the cluster has too few brokers', async () => {
    const project = await Project.start({ topics: { a: { replicationFactor: 1 } } });
    await project.edit({ brokers: 3, topics: { a: { replicationFactor: 3 } } });
    assert.deepEqual(await project.merge(), { offers: [], notes: [] });
    assert.equal(project.file.content.topics?.a?.replicationFactor, 3);
  });

  it('offers no removal for an entry that it cannot read', async () => {
    const model = prune(Object.fromEntries(Array.from(domains, ([key, values]) => [key, values[1]])));
    const { cluster, file, baseline } = await Project.start(toContent(model));
    const { service, registry } = cluster;
    const listRemovals = async (readable: typeof registry | undefined) =>
      (await compareEntries({ service, registry: readable }, file, baseline)).filter(isRemoval);
    const metadata = await service.metadata();
    const topics = metadata.topics.filter(({ name }) => name !== 'a');
    service.metadata = async () => ({ ...metadata, topics, completeness: 'filtered' });
    const errors = new Map(names.map((name) => [name, new Error('Denied.')]));
    service.admin.describeTopicConfigs = async () => ({ values: new Map(), errors }) as never;
    assert.deepEqual(await listRemovals(undefined), []);
    registry.level = () => Promise.reject(new Error('Denied.'));
    assert.deepEqual(await listRemovals(registry), []);
    registry.subjects = () => Promise.reject(new Error('Denied.'));
    assert.deepEqual(await listRemovals(registry), []);
  });

  it('takes the default level of a registry that the file has not mentioned', async () => {
    const project = new Project(await start(), await write({}, []));
    await project.cluster.registry.setLevel(undefined, 'FULL');
    await project.merge();
    assert.deepEqual(project.file.content.schemaRegistry, { compatibility: 'FULL' });
  });

  describe('with subjects that refer to each other', () => {
    const record = (name: string, type: string) =>
      JSON.stringify({ type: 'record', name, fields: [{ name: 'value', type }] });
    const files = [
      ['Bill.avsc', record('Bill', 'Money')],
      ['Money.avsc', record('Money', 'int')],
    ] as const;
    const references = [{ name: 'Money', subject: 'money', version: 1 }];
    const schemas = { bills: { versions: [{ file: 'Bill.avsc', references }] }, money: 'Money.avsc' };

    it('does not add the import of a removed subject', async () => {
      const project = await Project.start({ schemas: { bills: 'Bill.avsc' } }, files);
      await project.edit({});
      assert.deepEqual((await project.merge()).offers, ['+subject Money', '+subject bills']);
      assert.equal(project.file.content.schemas, undefined);
    });

    it('rejects the removal of only the referenced subject', async () => {
      const project = await Project.start({ schemas }, files);
      for (const subject of ['bills', 'money'])
        await project.cluster.registry.delete(subject, undefined, 'soft');
      await assert.rejects(
        project.merge((offer) => offer === '-subject money'),
        /subject bills refers to money/,
      );
      await project.merge(() => true);
      assert.deepEqual(project.file.content.schemas, {});
    });

    it('names an unselected subject that a selected one needs', async () => {
      const project = await Project.start({ schemas }, files);
      await project.edit({});
      const { notes } = await project.merge((offer) => offer === '+subject bills');
      assert.deepEqual(notes, ['Added a version of money again, because another subject needs it.']);
      await startFrom(project.file);
    });
  });
});
