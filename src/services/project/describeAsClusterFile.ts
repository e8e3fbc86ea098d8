/**
 * Describes the topics and schemas of a running cluster as a cluster file. Broker configs, users and ACLs are
 * omitted: they depend on the cluster's environment, and passwords cannot be read.
 */

import { mapConcurrently } from '../../base/mapConcurrently.ts';
import { errorMessage } from '../../base/errors.ts';
import { englishLocalizer, type Localizer } from '../../base/localizer.ts';
import { addTo } from '../../base/multimap.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import type { ClusterFile, ClusterFileTopic } from './clusterFile.ts';
import { maxBrokers, maxPartitions } from './clusterFileRule.ts';
import { readSubjects, type SavedVersion } from './readSubjects.ts';
import { verifySchemas } from './verifySchemas.ts';

export interface DescribedCluster {
  readonly service: ClusterService;
  /** The key is required, so that a caller cannot omit the schemas by accident. */
  readonly registry: RegistryAdmin | undefined;
}

export interface ClusterDescription {
  readonly content: ClusterFile;
  /** The texts of the schema files that the caller must write, by path relative to the project's root. */
  readonly files: ReadonlyMap<string, string>;
  /** The parts of the cluster that were omitted or reduced. */
  readonly notes: readonly string[];
}

const maxSubjects = 1000;
const maxConcurrentRequests = 10;
const extensions = { AVRO: '.avsc', PROTOBUF: '.proto', JSON: '.json' } as const;
/** Matches the topics of a registry and of Confluent's components, which are not marked as internal. */
const infrastructureTopic = /^(?:__|_schemas$|_confluent)/;
/** Matches a relative path in which no segment starts with a dot. Reference names come from the registry. */
const safePath = /^[\w-][\w.-]*(?:\/[\w-][\w.-]*)*$/;

export async function describeAsClusterFile(
  { service, registry }: DescribedCluster,
  l10n: Localizer = englishLocalizer,
): Promise<ClusterDescription> {
  const notes: string[] = [];
  const content = await describeTopics(service, notes);
  if (registry === undefined) return { content, files: new Map(), notes };
  const omit = (description: string, error: unknown): undefined =>
    void notes.push(`${description} omitted: ${errorMessage(error)}`);
  const compatibility = await registry.level().catch((error) => omit('The compatibility level was', error));
  const schemaRegistry =
    compatibility === undefined || compatibility === 'BACKWARD' ? true : { compatibility };
  try {
    const { schemas, files } = await describeSchemas(registry, notes, l10n);
    // A login may be allowed to read the schemas, but not their configs.
    const levels = await readLevels(registry, Object.keys(schemas)).catch((error) =>
      omit("The subjects' compatibility levels were", error),
    );
    for (const [subject, level] of levels ?? [])
      if (level !== undefined && level !== (compatibility ?? 'BACKWARD'))
        notes.push(l10n.t('The compatibility level {1} of subject {0} was omitted.', subject, level));
    return await verifySchemas({ content: { ...content, schemaRegistry, schemas }, files, notes }, l10n);
  } catch (error) {
    omit('The schemas were', error);
    return { content: { ...content, schemaRegistry }, files: new Map(), notes };
  }
}

async function describeTopics(service: ClusterService, notes: string[]): Promise<ClusterFile> {
  const limit = (value: number, max: number, description: string): number => {
    if (value > max) notes.push(`${description} was reduced from ${value} to ${max}.`);
    return Math.min(value, max);
  };
  const metadata = await service.metadata();
  if (metadata.completeness === 'filtered')
    notes.push('Any topics for which you have no Describe permission were omitted.');
  const topics = metadata.topics
    .filter(({ name, internal }) => !internal && !infrastructureTopic.test(name))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  // The metadata omits brokers that are down, but the partitions still list them as replicas.
  const replicas = topics.flatMap(({ partitions }) => partitions.flatMap((partition) => partition.replicas));
  const brokerIds = new Set([...metadata.brokers.map(({ id }) => id), ...replicas]);
  const brokers = limit(brokerIds.size, maxBrokers, 'The number of brokers');
  const { values, errors } = await service.admin.describeTopicConfigs(topics.map(({ name }) => name));
  for (const [topic, { message }] of errors)
    notes.push(`The configs of topic ${topic} were omitted: ${message}`);
  const entries = topics.map(({ name, partitions }): [string, ClusterFileTopic] => {
    const overrides = (values.get(name) ?? []).flatMap(({ name: config, source, value }) =>
      source === 'dynamic-topic' && value !== undefined ? [[config, value] as const] : [],
    );
    const topic = {
      partitions: limit(partitions.length, maxPartitions, `The partition count of ${name}`),
      replicationFactor: limit(
        partitions[0]?.replicas.length ?? 1,
        brokers,
        `The replication factor of ${name}`,
      ),
      ...(overrides.length > 0 && { configs: Object.fromEntries(overrides) }),
    };
    return [name, topic];
  });
  return { brokers, topics: Object.fromEntries(entries) };
}

/** Each version has its own folder, which also holds its references. */
async function describeSchemas(registry: RegistryAdmin, notes: string[], l10n: Localizer) {
  const subjects = (await registry.subjects()).toSorted();
  if (subjects.length > maxSubjects)
    notes.push(`Only the first ${maxSubjects} of ${subjects.length} subjects were included.`);
  const saved = await readSubjects(registry, subjects.slice(0, maxSubjects));
  const usedNames = new Set<string>();
  // The folders are named in alphabetical order, so that a new reference does not rename them.
  const names = new Map(
    [...saved.keys()].sort().map((subject) => [subject, reserveFileName(subject, usedNames)]),
  );
  const paths = new Map<string, string[]>();
  const files = new Map<string, string>();
  for (const [subject, versions] of saved) {
    const fileName = names.get(subject) ?? '';
    for (const version of versions) {
      const isLatest = version === versions.at(-1);
      const { kind, dependencies } = version;
      // A JSON reference is relative to the file that contains it, so all files must be in one folder.
      const unsafe = dependencies.find(
        ({ name }) => !safePath.test(name) || (kind !== 'PROTOBUF' && name.includes('/')),
      );
      if (unsafe === undefined) {
        const folder = isLatest ? fileName : `${fileName}.v${version.version}`;
        addTo(paths, subject, addFiles(files, `.eddy/schemas/${folder}`, fileName, version));
        if (isLatest) notes.push(...describeConflicts(version, l10n));
      } else if (isLatest) {
        const problem = l10n.t('The name of its reference {0} is not a plain file name.', unsafe.name);
        notes.push(l10n.t('Subject {0} was omitted. {1}', subject, problem));
        // `verifySchemas` then omits the subjects that would give it an older schema.
        paths.set(subject, []);
      }
    }
  }
  return { schemas: Object.fromEntries(paths), files };
}

/** One folder can hold only one text for each reference name. */
function describeConflicts({ subject, dependencies }: SavedVersion, l10n: Localizer): string[] {
  const texts = new Map(dependencies.map(({ name, text }) => [name, text]));
  const conflicts = dependencies.filter(({ name, text }) => text !== texts.get(name));
  return [...new Set(conflicts.map(({ name }) => name))].map((name) =>
    l10n.t('Subject {0} refers to several versions of {1}. This file uses the newest for it.', subject, name),
  );
}

/** Adds a schema and its references, where `readSchemaFile` finds them. Returns the path of the schema. */
function addFiles(files: Map<string, string>, folder: string, name: string, schema: SavedVersion): string {
  // The main file must not overwrite a reference.
  const usedNames = new Set<string>();
  const newest = new Map<string, SavedVersion['dependencies'][number]>();
  for (const dependency of schema.dependencies) {
    const other = newest.get(dependency.name) ?? dependency;
    // The version numbers of different subjects are not comparable.
    const order = other.subject === dependency.subject ? 'version' : 'id';
    if (dependency[order] >= other[order]) newest.set(dependency.name, dependency);
  }
  for (const dependency of newest.values()) {
    const path = schema.kind === 'AVRO' ? `${dependency.name}.avsc` : dependency.name;
    usedNames.add(path.toLowerCase());
    files.set(`${folder}/${path}`, dependency.text);
  }
  const mainPath = `${folder}/${reserveFileName(name, usedNames, extensions[schema.kind])}`;
  files.set(mainPath, schema.text);
  return mainPath;
}

async function readLevels(registry: RegistryAdmin, subjects: readonly string[]) {
  const read = async (subject: string) => [subject, await registry.level(subject)] as const;
  return await mapConcurrently(subjects, maxConcurrentRequests, read);
}

/** Returns an unused name. Names are compared in lowercase, because many file systems ignore case. */
function reserveFileName(text: string, usedNames: Set<string>, extension = ''): string {
  const base = text.replace(/[^\w-]+/g, '-').slice(0, 100);
  let name = base + extension;
  for (let number = 2; usedNames.has(name.toLowerCase()); number += 1) name = `${base}-${number}${extension}`;
  usedNames.add(name.toLowerCase());
  return name;
}
